import { realpathSync } from "node:fs";
import { basename, dirname } from "node:path";
import { usage } from "../tools/errors/cli-error.ts";
import type { Loaded } from "../tools/searches/loaded.ts";
import { type Scenario, UsageError } from "../tools/simulator/index.ts";
import { registerLoader } from "../tools/user-files/import-user-file.ts";
import { project } from "../tools/user-files/module-hooks.ts";
import { hashOfProgram } from "../tools/user-files/program-hash.ts";
import { checkSystem } from "./check-system.ts";
import { initProgramsOf } from "./databases/init-program.ts";
import { prepareDatabases } from "./databases/prepare-database.ts";
import type { Namespace } from "./modules/namespaces.ts";
import { loadSharedModules } from "./modules/shared-modules.ts";
import { installSimulation } from "./node/install.ts";
import { codeFilesOf, hostsOf, readerOf } from "./run/hosts.ts";
import { isSystem, type System } from "./system.ts";
import { runCalmly, systemScenario } from "./system-scenario.ts";
import { enclosureOf, inNewTurn } from "./system-tasks.ts";

/** The exports of a file. Those of CommonJS may be one level down. */
const systemsIn = (exports: Namespace): ReadonlyMap<string, System> => {
  const all = { ...exports, ...(isSystem(exports["default"]) ? {} : Object(exports["default"])) };
  return new Map(Object.entries(all).filter(([, value]) => isSystem(value)) as [string, System][]);
};

const chooseName = (names: readonly string[], wanted: string | undefined): string => {
  const chosen = wanted ?? (names.length === 1 ? names[0] : names.find((name) => name === "default"));
  if (chosen !== undefined && names.includes(chosen)) return chosen;
  if (names.length === 0) throw new UsageError("it exports no system: write `export default system({ hosts, test })`");
  const fault = wanted === undefined ? "exports several systems" : `has no system "${wanted}"`;
  throw new UsageError(`it ${fault}: add #NAME to the path, one of ${names.join(", ")}`);
};

/** Evaluates the file in a run without any other host. */
const readSystems = (file: string): ReadonlyMap<string, System> => {
  let systems: ReadonlyMap<string, System> | undefined;
  const testOf = (exports: Namespace) => () => {
    systems = systemsIn(exports);
  };
  const { run, clause } = runCalmly({ hosts: [readerOf(file)], testOf }, 1);
  if (systems === undefined || clause !== undefined) throw new UsageError(run.testError ?? clause!);
  return systems;
};

const describeSystem = (file: string, wanted: string | undefined) => {
  const systems = readSystems(file);
  const name = chooseName([...systems.keys()], wanted);
  const system = systems.get(name)!;
  checkSystem(system);
  const testOf =
    (exports: Namespace): System["test"] =>
    (sim) =>
      systemsIn(exports).get(name)!.test(sim);
  const inits = initProgramsOf(file, system);
  return { name, system, inits, plan: { ...system, hosts: hostsOf(file, system), testOf } };
};

/** Loads a file that exports a system. From then on, this thread can simulate programs. */
export const loadSystem = async (path: string, wanted: string | undefined): Promise<Loaded> => {
  const file = realpathSync(path);
  await loadSharedModules();
  registerLoader();
  installSimulation();
  const { name, system, inits, plan } = await inNewTurn(() => describeSystem(file, wanted)).catch((thrown: unknown) => {
    throw thrown instanceof UsageError ? usage(`${path} cannot be loaded: ${thrown.message}`) : thrown;
  });
  const programs = [...plan.hosts, ...[...inits.values()].map(({ host }) => host)];
  const hash = hashOfProgram(file, programs.flatMap(codeFilesOf), project);
  const databases = await prepareDatabases(system.hosts, dirname(file), inits);
  const hosts = plan.hosts.map((host) => ({ ...host, database: databases.get(host.name) }));
  const id = name === "default" ? basename(path) : `${basename(path)}#${name}`;
  // Node's own HTTP code runs inside, so another version of Node may give another run.
  const node = `node${Number.parseInt(process.versions.node, 10)}`;
  const replayId = [`file:${hash}`, node, ...[...databases.values()].map((database) => database.id)].join("-");
  return { scenario: systemScenario(id, { ...plan, hosts }) as unknown as Scenario, replayId, file: path, enclosureOf };
};
