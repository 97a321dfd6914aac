import { spawnSync } from "node:child_process";
import type { SourceMapPayload } from "node:module";
import { fileURLToPath } from "node:url";
import { isError } from "../../model/plain/realm.ts";
import { builtFile } from "../built-files.ts";
import { CliError, missing, usage } from "../cli-error.ts";

/** What to bundle, and where it will run. */
export interface BundleRequest {
  /** A path or the name of a package, as in an import. */
  readonly specifier: string;
  /** The folder from which it is resolved. */
  readonly folder: string;
  readonly platform: "node" | "browser";
}

/** A user's file and its imports as one ES module. */
export interface Bundle {
  readonly code: string;
  /** Its sources are absolute URLs. */
  readonly map: SourceMapPayload;
  /** The real path of the file, then those of everything that it imports in Node, except this package. */
  readonly paths: readonly string[];
  readonly hash: string;
  /** If so, `module.exports` is the default export. */
  readonly isCommonJs: boolean;
}

/** The last line that the bundler's process prints. */
export type BundleReply =
  | { readonly kind: "bundle"; readonly bundle: Bundle }
  | { readonly kind: "invalid" | "unavailable"; readonly reason: string };

/** The key, in the symbol registry, of the global function from which bundled modules get their context. */
export const moduleContextKey = "quorate.moduleContext";

const bundleBytesMax = 256 * 2 ** 20;
const bundleMsMax = 120_000;

/**
 * Bundles a user's file without running it. The bundler gets its own process: it needs the globals that a simulation's
 * thread forbids, and its memory should not stay with a replica. Throws a usage error if the file does not compile.
 */
export const bundleUserFile = (request: BundleRequest): Bundle => {
  const script = fileURLToPath(builtFile("cli/user-files/bundler-process.js"));
  const { status, signal, stdout, stderr, error } = spawnSync(process.execPath, [script, JSON.stringify(request)], {
    encoding: "utf8",
    maxBuffer: bundleBytesMax,
    timeout: bundleMsMax,
    windowsHide: true,
  });
  if (status !== 0) throw missing(`the bundler's process failed: ${error?.message ?? signal ?? stderr}`);
  // A module that NODE_OPTIONS preloads may print before the reply.
  const reply = JSON.parse(stdout.slice(stdout.lastIndexOf("\n") + 1)) as BundleReply;
  if (reply.kind === "bundle") return reply.bundle;
  if (reply.kind === "invalid") throw usage(reply.reason);
  throw missing(
    `esbuild does not run: ${reply.reason} Install quorate on this machine, with its optional dependencies.`,
  );
};

/** The error for a file that does not compile, or that throws while it is loaded. */
export const loadError = (shown: string, thrown: unknown): CliError => {
  const reason = (isError(thrown) ? thrown.message : String(thrown)).split("\n").slice(0, 6).join(" ").trim();
  // Node names the importing module by its URL, which holds the whole bundle.
  const message = `${shown} cannot be loaded: ${reason.replaceAll(/data:text\/javascript;base64,[\w+/=]*/g, () => shown)}`;
  return thrown instanceof CliError ? new CliError(thrown.exitCode, message) : usage(message);
};
