// The only native addons that run: bcrypt and argon2. Both take their salt from `node:crypto` and touch no file, so
// their results depend only on their arguments.
import { Buffer } from "node:buffer";
import { existsSync } from "node:fs";
import { isUint8Array } from "node:util/types";
import { installedPackageOf, manifestOf } from "../../tools/user-files/package-sources.ts";
import { type NodeFunction, refuse } from "../node/patch.ts";
import { outside, running } from "../process/simulated-process.ts";
import { type AddonAnswer, type AddonExport, type AddonRequest, addonSecondsMax, askAddon } from "./addon-thread.ts";
import { remembered } from "./remembered.ts";

const packageNames: readonly unknown[] = ["bcrypt", "argon2"];

/** A hash takes long, and so leaves room for races. */
const hashUsMax = 100_000;

/** Call it outside of any process. */
export const isHashingAddon: (path: string) => boolean = remembered((path: string) => {
  const folder = installedPackageOf(path);
  return folder !== undefined && packageNames.includes(manifestOf(folder)["name"]);
});

/** The package has chosen its build by the simulated disk, which never looks like Alpine's. */
const realBuildOf = remembered((path: string) =>
  existsSync("/etc/alpine-release") ? path.replace(/\.glibc\.node$/, ".musl.node") : path,
);

const ask = (request: AddonRequest): AddonAnswer =>
  outside(() => askAddon({ ...request, path: realBuildOf(request.path) })) ??
  refuse(`a hash that takes more than ${addonSecondsMax} seconds`, "lower its cost", request.path);

const resultOf = (answer: AddonAnswer): unknown => {
  if (answer.kind === "error") throw answer.isTypeError ? new TypeError(answer.message) : new Error(answer.message);
  return isUint8Array(answer.value) ? Buffer.from(answer.value) : answer.value;
};

const callBack = (answer: AddonAnswer, done: NodeFunction): unknown =>
  answer.kind === "error" ? done(new Error(answer.message)) : done(undefined, resultOf(answer));

const functionOf =
  (path: string, name: string): NodeFunction =>
  (...args) => {
    const done: NodeFunction | undefined = typeof args.at(-1) === "function" ? args.pop() : undefined;
    const answer = ask({ kind: "call", path, name, args, hasCallback: done !== undefined });
    if (!answer.isAsync) return resultOf(answer);
    if (done !== undefined) return running().pooled(() => callBack(answer, done), hashUsMax);
    return new Promise<void>((resolve) => running().pooled(resolve, hashUsMax)).then(() => resultOf(answer));
  };

/** New exports of the addon, for the running process. */
export const hashingAddonAt = (path: string): object => {
  const answer = ask({ kind: "load", path });
  if (answer.kind === "error")
    return refuse(
      "a native addon that fails to load",
      `build it for this Node with npm rebuild (${answer.message})`,
      path,
    );
  return Object.fromEntries(
    (answer.value as readonly AddonExport[]).map((one) => [
      one.name,
      one.kind === "constant" ? one.value : functionOf(path, one.name),
    ]),
  );
};
