import type { Page, PageMaker } from "../../../admin/admin-listener.ts";
import type { Check, Probes } from "../services/probes.ts";
import { textType as type } from "./exchange.ts";

const healthPage = async (probes: Probes, query: URLSearchParams): Promise<Page> => {
  const reason = await probes.whyUnhealthy(query.getAll("exclude"), query.get("serializable") === "true");
  const text = JSON.stringify({ health: String(reason === ""), reason });
  return reason === "" ? { status: 200, type, text } : { status: 503, type, text: `${text}\n` };
};

const checksPage = async (checks: readonly (readonly [string, Check])[], query: URLSearchParams): Promise<Page> => {
  const chosen = checks.filter(([name]) => !query.getAll("exclude").includes(name));
  const failures = await Promise.all(chosen.map(([, check]) => check()));
  const lines = chosen
    .map(([name], at) => (failures[at] === null ? `[+]${name} ok\n` : `[-]${name} failed: ${failures[at]}\n`))
    .join("");
  if (failures.some((failure) => failure !== null)) return { status: 503, type, text: `${lines}\n` };
  return { status: 200, type, text: `${query.has("verbose") ? lines : ""}ok\n` };
};

/** etcd's probe at a path, for the etcd address and the admin address. Undefined if there is no such probe. */
export const probeAt = (probes: Probes, path: string): PageMaker | undefined => {
  if (path === "/health") return (query) => healthPage(probes, query);
  // etcd's only liveness check has this name.
  if (path === "/livez/serializable_read") return probeAt(probes, "/livez");
  const [, group, only] = /^\/(livez|readyz)(?:\/(\w+))?$/.exec(path) ?? [];
  if (group !== "livez" && group !== "readyz") return undefined;
  const checks = Object.entries(probes[group]).filter(([name]) => only === undefined || name === only);
  return checks.length === 0 ? undefined : (query) => checksPage(checks, query);
};
