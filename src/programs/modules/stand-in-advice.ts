// Finds the import that a stand-in should replace, if a package uses something that is not simulated.
import { installedPackageOf, manifestOf } from "../../tools/user-files/package-sources.ts";
import type { HostStandIns } from "../process/machine-site.ts";
import { outside, perProcess, running } from "../process/simulated-process.ts";

/** An `import` or `require` of a package by its name. */
interface PackageImport {
  readonly specifier: string;
  readonly importer: string;
  readonly path: string;
}

const noted = perProcess(() => new Map<string, PackageImport>());

export const noteImport = (specifier: string, importer: string, path: string): void => {
  if (specifier.startsWith(".") || specifier.startsWith("/") || !path.startsWith("/")) return;
  noted().set(`${specifier}\0${importer}`, { specifier, importer, path });
};

/**
 * Whether the importing package also works without the other, as Next does without sharp. A build for one platform
 * counts as a part of its importer.
 */
const isOptional = ({ importer, path }: PackageImport): boolean => {
  const { name, os } = manifestOf(installedPackageOf(path)!);
  const { optionalDependencies, peerDependenciesMeta } = manifestOf(installedPackageOf(importer)!);
  return os === undefined && Object.hasOwn({ ...optionalDependencies, ...peerDependenciesMeta }, String(name));
};

/** Follows the imports back from a package, to the application's own import or else to an optional one. */
const importToReplace = (imports: readonly PackageImport[], folder: string): PackageImport | undefined => {
  const folders = new Set([folder]);
  let outermost: PackageImport | undefined;
  for (const imported of folders) {
    const entering = imports.filter(
      ({ importer, path }) => installedPackageOf(path) === imported && installedPackageOf(importer) !== imported,
    );
    const direct = entering.find(({ importer }) => installedPackageOf(importer) === undefined);
    if (direct !== undefined) return direct;
    outermost = entering[0] ?? outermost;
    for (const one of entering) if (!isOptional(one)) folders.add(installedPackageOf(one.importer)!);
  }
  return outermost;
};

const lineFor = (specifier: string): string => {
  const name = specifier.replace(/^\W+/, "").replace(/\W+/g, "-");
  return `standIns: { ${JSON.stringify(specifier)}: "./fake-${name}.cjs" }`;
};

const owners = { program: "the host", test: "the system", unread: "the system" } as const;

const loadLater =
  ". Stand-ins don't apply to the top-level imports of the system's file, so load the application with await import(...) inside the test";

const adviceOn = (specifier: string, { kind, bySpecifier }: HostStandIns): string => {
  if (bySpecifier.has(specifier))
    return `The stand-in for ${specifier} loads the real package: make it do without that part`;
  const advice = `To replace the package ${specifier} with a file that you write, add ${lineFor(specifier)} to ${owners[kind]}`;
  return kind === "unread" ? advice + loadLater : advice;
};

/** Appends to a refusal how to replace the package that `file` belongs to, if there is one. */
export type Adviser = (refusal: string, file: string) => string;

/** The adviser of the running process. It also works once another process is running. */
export const standInAdviser = (): Adviser => {
  const imports = noted();
  const { standIns } = running().command;
  return (refusal, file) => {
    const folder = installedPackageOf(file);
    if (folder === undefined || standIns === undefined) return refusal;
    const all = [...imports.values()];
    const found = outside(() => importToReplace(all, folder));
    if (found === undefined) return refusal;
    const inner = all.find(({ path }) => outside(() => installedPackageOf(path)) === folder)!;
    const isNested = outside(() => installedPackageOf(found.path)) !== folder && !file.endsWith(".node");
    const other = isNested ? `. Or replace only ${inner.specifier}, the dependency that makes this call` : "";
    return `${refusal}. ${adviceOn(found.specifier, standIns)}${other}`;
  };
};
