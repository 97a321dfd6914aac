import { createReadStream, readFileSync } from "node:fs";
import { createServer, type IncomingMessage, type Server, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import { basename } from "node:path";
import { pipeline } from "node:stream";
import { errorText } from "../../../../service/host/error-text.ts";
import { builtFile } from "../../../../tools/package/built-files.ts";
import { exerciseFiles } from "./exercise-files.ts";
import type { OwnCourse } from "./own-lessons.ts";
import { framePath, framePolicy } from "./sandbox-frame.ts";
import { ServedFile } from "./served-file.ts";
import { ownLessonsPath } from "./site-files.ts";
import type { CompiledFile } from "./studio-modules.ts";

const types = {
  html: "text/html",
  js: "text/javascript",
  css: "text/css",
  json: "application/json",
  txt: "text/plain",
} as const;

/** The page loads its own modules only. */
const pagePolicy =
  "default-src 'none'; script-src 'self'; worker-src 'self'; frame-src 'self'; style-src 'self' 'unsafe-inline'; connect-src 'self'; img-src data: blob:; font-src data:; frame-ancestors 'none'";

/**
 * The content security policy of the worker, which is the policy sent with its script. The worker may run code from a
 * user's file, so it may neither open connections nor start further workers.
 */
const workerPolicy = "default-src 'none'; script-src 'self'; worker-src 'none'";

/** The compiler of the exercises is WebAssembly. It runs no code of the user's. */
const compilerPolicy = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; worker-src 'none'";

const headersOf = (
  type: keyof typeof types,
  policy = type === "html" ? pagePolicy : workerPolicy,
): { readonly [name: string]: string } => ({
  "Content-Type": `${types[type]}; charset=utf-8`,
  "Content-Security-Policy": policy,
  "Cross-Origin-Resource-Policy": "same-origin",
  "X-Content-Type-Options": "nosniff",
  "Cache-Control": "no-store",
});

/** Files of the build, by their paths in it. */
const served = /^\/(?:studio|chunks|entries)\/(?:[\w-]+\/)*[\w.-]+\.(js|css|json)$/;

/**
 * Only requests for a local host name are answered, since another site could point its own name at this address (DNS
 * rebinding).
 */
const isLocal = ({ headers: { host = "" } }: IncomingMessage): boolean =>
  /^(?:localhost|127\.0\.0\.1|\[::1\])(?::\d+)?$/.test(host);

/** A trace that is in no file. */
export interface TraceText {
  readonly name: string;
  readonly text: string;
}

/** What the user named on the command line. */
export interface UserFiles {
  readonly course?: OwnCourse;
  /** A trace, or the path of its file. */
  readonly trace?: string | TraceText;
  /** Compiles a scenario file as it is now. */
  readonly scenario?: () => Promise<CompiledFile>;
}

interface Content {
  readonly status?: number;
  readonly type: keyof typeof types;
  readonly body: string | Buffer;
  readonly policy?: string;
}

const refusal = (status: number, text: string): Content => ({ status, type: "txt", body: `${text}\n` });
const notFound = refusal(404, "There is no such file.");

const builtContent = (path: string): Content => {
  const type = path === "/" ? "html" : (served.exec(path)?.[1] as "js" | "css" | "json" | undefined);
  if (type === undefined) return notFound;
  try {
    const body = readFileSync(builtFile(path === "/" ? "studio/index.html" : path.slice(1)));
    return { type, body, ...(path === "/studio/editor/compiler-worker.js" && { policy: compilerPolicy }) };
  } catch {
    return notFound;
  }
};

const answering = ({
  trace,
  scenario,
  course,
}: UserFiles): ((request: IncomingMessage, response: ServerResponse) => void) => {
  const file = scenario === undefined ? undefined : new ServedFile(scenario);
  const ofExercises = exerciseFiles(course?.exercises ?? [], course?.lessons ?? []);
  const made = new Map<string, Promise<string>>();
  const contentOf = async (path: string): Promise<Content> => {
    const make = ofExercises.get(path.slice(1));
    if (make !== undefined) {
      const body = await made.getOrInsertComputed(path, make);
      if (path === `/${framePath}`) return { type: "html", body, policy: `${framePolicy}; frame-ancestors 'self'` };
      return { type: path.endsWith(".js") ? "js" : "json", body };
    }
    if (path === `/${ownLessonsPath}`) return { type: "json", body: JSON.stringify(course?.lessons ?? []) };
    const code = file?.codeAt(path) ?? course?.modules.get(path.slice(1));
    if (code !== undefined) return { type: "js", body: code };
    if (file === undefined || (path !== "/file" && path !== "/file-version")) return builtContent(path);
    const state = await file.current();
    if (path === "/file-version") return { type: "txt", body: state.version };
    return state.kind === "broken"
      ? refusal(422, state.sentence)
      : { type: "json", body: JSON.stringify(state.file.description) };
  };
  return (request, response) => {
    const send = ({ status = 200, type, body, policy }: Content): void =>
      void response.writeHead(status, headersOf(type, policy)).end(body);
    const path = (request.url ?? "/").split("?")[0]!;
    if (!isLocal(request))
      return send(refusal(421, "The studio only answers on this machine: open it as http://localhost."));
    if (request.method !== "GET" && request.method !== "HEAD") return send(refusal(405, "Only GET is possible."));
    if (path !== "/trace" || trace === undefined)
      return void contentOf(path).then(send, (thrown) => send(refusal(500, errorText(thrown))));
    const name = typeof trace === "string" ? basename(trace) : trace.name;
    response.writeHead(200, { ...headersOf("txt"), "File-Name": encodeURIComponent(name) });
    if (typeof trace !== "string") return void response.end(trace.text);
    // A failed read ends the connection, which the page reports.
    pipeline(createReadStream(trace), response, () => undefined);
  };
};

const listen = (server: Server, port: number): Promise<void> =>
  new Promise((resolve, reject) => {
    server.once("error", reject);
    server.listen(port, "127.0.0.1", () => {
      server.off("error", reject);
      resolve();
    });
  });

/** Serves the studio on this machine. */
export const startStudio = async (
  port: number,
  files: UserFiles = {},
): Promise<{ readonly url: string; readonly server: Server }> => {
  const server = createServer(answering(files));
  await listen(server, port);
  return { url: `http://localhost:${(server.address() as AddressInfo).port}/`, server };
};
