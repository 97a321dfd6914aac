// Every host is the same kind of machine, so that a run doesn't depend on the real one.
import { running } from "../process/simulated-process.ts";
import { builtin } from "./node-internals.ts";
import { patchAll, patchProperty, patchWhole } from "./patch.ts";

export const memoryBytes: number = 2 ** 32;
export const usedMemoryBytes: number = 2 ** 26;
const cores = 2;

const interfaceOf = (address: string, bits: 8 | 24) => ({
  address,
  netmask: bits === 8 ? "255.0.0.0" : "255.255.255.0",
  family: "IPv4",
  mac: "00:00:00:00:00:00",
  internal: bits === 8,
  cidr: `${address}/${bits}`,
});

const networkInterfaces = () => {
  const { addresses, node } = running().machine;
  return { lo: [interfaceOf("127.0.0.1", 8)], eth0: [interfaceOf(addresses.of(node), 24)] };
};

const core = () => ({ model: "simulated", speed: 2_000, times: { user: 0, nice: 0, sys: 0, idle: 0, irq: 0 } });

const tmpdir = (): string => {
  const { TMPDIR, TMP, TEMP } = process.env;
  return (TMPDIR || TMP || TEMP || "/tmp").replace(/(?<=.)\/$/, "");
};

export const simulateOs = (): void => {
  const simulated = {
    hostname: () => running().machine.name,
    networkInterfaces,
    tmpdir,
    homedir: () => process.env["HOME"] ?? "/root",
    userInfo: () => ({ uid: 0, gid: 0, username: "root", homedir: "/root", shell: "/bin/sh" }),
    cpus: () => Array.from({ length: cores }, core),
    availableParallelism: () => cores,
    totalmem: () => memoryBytes,
    freemem: () => memoryBytes - usedMemoryBytes,
    loadavg: () => [0, 0, 0],
    uptime: () => running().loop.nowUs / 1e6,
    release: () => "6.0.0",
    version: () => "simulated",
    getPriority: () => 0,
  };
  patchWhole("os", builtin("os"), simulated, ["arch", "platform", "type", "machine", "endianness"]);
  patchAll(builtin("tty"), { isatty: () => false });
  if ("navigator" in globalThis)
    patchProperty(Object.getPrototypeOf(Reflect.get(globalThis, "navigator")), "hardwareConcurrency", () => cores);
};
