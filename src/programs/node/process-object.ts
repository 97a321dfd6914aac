// The `process` and the `console` of a program.

import type { Buffer } from "node:buffer";
import { Console } from "node:console";
import { constants } from "node:os";
import { resolve } from "node:path";
import { Readable, Writable } from "node:stream";
import { StringDecoder } from "node:string_decoder";
import { types } from "node:util";
import { fail } from "../disk/inode.ts";
import { sourceMaps } from "../modules/stack-traces.ts";
import { perProcess, running, type SimulatedProcess } from "../process/simulated-process.ts";
import { isZoneInForce } from "../time-zone.ts";
import { systemCall } from "./fs/descriptors.ts";
import { memoryBytes, usedMemoryBytes } from "./os.ts";
import { errnoOf, functionsOf, itself, patchAll, patchProperty, refuse, refusing, wrongType } from "./patch.ts";

const real = process;

/** What a program may see of the real process. */
const shared = [
  ...["version", "versions", "arch", "platform", "release", "config", "features", "execPath"],
  ...["allowedNodeEnvironmentFlags", "nextTick", "hrtime", "uptime", "cwd"],
];

/** As pipes, the standard streams have these methods. They keep no process alive. */
const unreferenced = { ref: itself, unref: itself };

const outputStream = (process: SimulatedProcess, fd: number): Writable => {
  const decoder = new StringDecoder();
  const write = (chunk: Buffer, _: unknown, done: () => void): void => {
    if (process.isAlive) process.machine.print(decoder.write(chunk));
    done();
  };
  return Object.assign(new Writable({ write }), { fd, ...unreferenced });
};

const stdout = perProcess((process) => outputStream(process, 1));
const stderr = perProcess((process) => outputStream(process, 2));
/** Like /dev/null. */
const stdin = perProcess(() => Object.assign(Readable.from([], { objectMode: false }), { fd: 0, ...unreferenced }));

export const consoleOf: () => unknown = perProcess(() =>
  Object.assign(new Console({ stdout: stdout(), stderr: stderr(), colorMode: false }), { Console }),
);

const parentPid = 1;

const kill = (pid: number, signal: string | number = "SIGTERM"): true => {
  const process = running();
  if (Number(pid) === parentPid) return signal === 0 || refuse("a signal to the parent process");
  // The process is alone in its group, which 0 names.
  if (Number(pid) !== process.command.pid && Number(pid) !== 0)
    throw Object.assign(new Error("kill ESRCH"), { errno: errnoOf("ESRCH"), code: "ESRCH", syscall: "kill" });
  const name = Object.entries(constants.signals).find((entry) => entry.includes(signal))?.[0];
  if (name !== undefined) process.signal(name);
  else if (signal !== 0)
    throw Object.assign(new TypeError(`Unknown signal: ${signal}`), { code: "ERR_UNKNOWN_SIGNAL" });
  process.assertAlive();
  return true;
};

const chdir = (path: string): void => {
  const process = running();
  process.folder = systemCall("chdir", process.folder, path, () => {
    const found = process.files.find(resolve(process.folder, path), true);
    return found.inode?.kind === "directory" ? found.path : fail(found.inode === undefined ? "ENOENT" : "ENOTDIR");
  });
};

const emitWarning = (warning: string | Error, options?: string | { readonly type?: string }, code?: unknown): void => {
  const { events } = running();
  const { type = "Warning", ...details } = typeof options === "object" ? options : { type: options };
  const fields = { name: type, ...(typeof code === "string" && { code }), ...details };
  const error = typeof warning === "string" ? Object.assign(new Error(warning), fields) : warning;
  real.nextTick(() => events.emit("warning", error));
};

const printWarning = ({ name, message }: Error): void =>
  void stderr().write(`(node:${running().command.pid}) ${name}: ${message}\n`);

const checkListener = (event: unknown): void => {
  if (event === "SIGKILL" || event === "SIGSTOP")
    throw Object.assign(new Error("uv_signal_start EINVAL"), { errno: errnoOf("EINVAL"), code: "EINVAL" });
};

const umask = (mask?: number | string): number => {
  const process = running();
  const before = process.umask;
  process.umask = (typeof mask === "string" ? Number.parseInt(mask, 8) : (mask ?? before)) & 0o777;
  return before;
};

const exitCodeProperty = (): PropertyDescriptor => {
  let exitCode: number | undefined;
  const set = (given: unknown): void => {
    const code = typeof given === "string" && given !== "" && !Number.isNaN(Number(given)) ? Number(given) : given;
    if (code !== undefined && code !== null && typeof code !== "number") throw wrongType("code", "number");
    if (!Number.isInteger(code ?? 0))
      throw Object.assign(new RangeError('The value of "code" must be an integer'), { code: "ERR_OUT_OF_RANGE" });
    exitCode = code ?? undefined;
  };
  return { get: () => exitCode, set, enumerable: true };
};

const memoryUsage = () => ({
  rss: usedMemoryBytes,
  heapTotal: usedMemoryBytes,
  heapUsed: usedMemoryBytes,
  external: 0,
  arrayBuffers: 0,
});
const noCpu = () => ({ user: 0, system: 0 });
const noResources = Object.fromEntries(Object.keys(real.resourceUsage()).map((name) => [name, 0]));
const root = (): number => 0;

const methods = {
  exit: (code?: number) => running().exit(code),
  reallyExit(code: number) {
    running().end({ code, signal: null });
    running().assertAlive();
  },
  abort: () => kill(running().command.pid, "SIGABRT"),
  kill,
  chdir,
  emitWarning,
  umask,
  memoryUsage: Object.assign(memoryUsage, { rss: () => usedMemoryBytes }),
  constrainedMemory: () => memoryBytes,
  availableMemory: () => memoryBytes - usedMemoryBytes,
  cpuUsage: noCpu,
  threadCpuUsage: noCpu,
  resourceUsage: () => ({ ...noResources, maxRSS: usedMemoryBytes / 1_024 }),
  // Like the memory and the CPU time, these only feed metrics.
  getActiveResourcesInfo: () => [],
  _getActiveHandles: () => [],
  _getActiveRequests: () => [],
  getuid: root,
  geteuid: root,
  getgid: root,
  getegid: root,
  getgroups: () => [0],
  setSourceMapsEnabled(isEnabled: unknown) {
    if (typeof isEnabled !== "boolean") throw wrongType("enabled", "boolean");
    sourceMaps().isEnabled = isEnabled;
  },
  hasUncaughtExceptionCaptureCallback: () => false,
  // lodash asks for the tests of types.
  binding: (name: unknown) => (name === "util" ? { ...types } : refuse("process.binding")),
  loadEnvFile: refusing("process.loadEnvFile", "set env for the host"),
};

/** Packages with native addons ask it for the C library. The simulated machine has glibc. */
const newReport = (): object => ({
  getReport: () => ({ header: { glibcVersionRuntime: "2.36" }, sharedObjects: [] }),
  writeReport: refusing("process.report.writeReport"),
});

/** As in Node, every value becomes a string. */
const setVariable = (env: object, name: string | symbol, value: unknown): boolean => {
  const text = `${value}`;
  if (name === "TZ" && text !== real.env["TZ"] && !isZoneInForce(text))
    refuse("a change of process.env.TZ", `start quorate with TZ=${text}, which then applies to all hosts`);
  return Reflect.set(env, name, text);
};

const environmentOf = (env: object): object => new Proxy({ ...env }, { set: setVariable });

const sourceMapsEnabled = (): boolean => sourceMaps().isEnabled ?? true;

const getters: PropertyDescriptorMap = Object.fromEntries(
  Object.entries({ stdout, stderr, stdin, sourceMapsEnabled }).map(([name, get]) => [
    name,
    { get, enumerable: true, configurable: true },
  ]),
);

/** Returns the function that gives the running program its `process`. Call it once Node's functions are replaced. */
export const simulateProcess = (getBuiltinModule: (name: string) => unknown): (() => object) => {
  // Node warns only once in a thread, so the first run would differ from the others.
  patchAll(real, { cwd: () => running().folder, emitWarning: () => undefined });
  // Node's streams compare with these, so that a pipe doesn't end them.
  patchProperty(real, "stdout", stdout);
  patchProperty(real, "stderr", stderr);
  const common = {
    ...Object.fromEntries(functionsOf(real).map((name) => [name, refusing(`process.${name}`)])),
    ...Object.fromEntries(shared.map((name) => [name, Reflect.get(real, name)])),
    ...methods,
    getBuiltinModule,
    title: "node",
    argv0: "node",
    ppid: parentPid,
    [Symbol.toStringTag]: "process",
  };
  return perProcess(({ events, command: { file, args, env, startup, pid } }) => {
    const execArgv = [...(startup?.execArgv ?? [])];
    const own = { argv: [real.execPath, file, ...args], execArgv, env: environmentOf(env), pid, report: newReport() };
    events.on("warning", printWarning).on("newListener", checkListener);
    return Object.defineProperties(Object.assign(events, common, own), { ...getters, exitCode: exitCodeProperty() });
  });
};
