// The process that `bundleUserFile` starts.
import { isBuiltin } from "node:module";
import type { BuildFailure, Message } from "esbuild";
import type { BundleReply, BundleRequest } from "./bundle.ts";
import { nodeOnlyText } from "./library-imports.ts";

const messageText = ({ location, text }: Message): string => {
  const place = location === null ? "" : ` (${location.file}:${location.line})`;
  const specifier = /^Could not resolve "(.*)"$/.exec(text)?.[1];
  if (specifier === undefined) return text + place;
  if (isBuiltin(specifier)) return nodeOnlyText(specifier) + place;
  const remedy = /^[./]/.test(specifier)
    ? "there is no such file"
    : 'install the package, or check "paths" in tsconfig.json';
  return `Cannot find module "${specifier}"${place}: ${remedy}`;
};

const replyTo = async (request: BundleRequest): Promise<BundleReply> => {
  try {
    // Imported here, so that a broken installation gets a reply too.
    const { buildBundle } = await import("./build-bundle.ts");
    return { kind: "bundle", bundle: await buildBundle(request) };
  } catch (thrown) {
    const { errors: [first] = [], message = "" } = thrown as Partial<BuildFailure>;
    if (first !== undefined) return { kind: "invalid", reason: messageText(first) };
    return { kind: "unavailable", reason: message.trim().split("\n")[0]!.replace(/\.?$/, ".") };
  }
};

process.stdout.write(`\n${JSON.stringify(await replyTo(JSON.parse(process.argv[2]!)))}`);
