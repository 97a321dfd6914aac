import { Session } from "node:inspector";
import { SourceMap, type SourceMapPayload } from "node:module";
import { sourceLineOf } from "../../model/text/source-line.ts";
import { builtFile } from "../package/built-files.ts";
import { handInScript } from "./hand-in-script.ts";

/** Milliseconds that a worker gets to report its position. It first lists all its scripts, which can take seconds. */
const answerMsMax = 15_000;

interface Script {
  readonly scriptId: string;
  readonly url: string;
  readonly sourceMapURL?: string;
}

interface Frame {
  readonly location: { readonly scriptId: string; readonly lineNumber: number; readonly columnNumber: number };
}

type Said =
  | { readonly method: "Debugger.scriptParsed"; readonly params: Script }
  | { readonly method: "Debugger.paused"; readonly params: { readonly callFrames: readonly Frame[] } };

const inline = /^data:application\/json[^,]*;base64,/;

/** A frame as a line of a stack trace, in the terms of the source file. */
const traceLine = ({ location }: Frame, scripts: ReadonlyMap<string, Script>): string => {
  const { lineNumber, columnNumber, scriptId } = location;
  const { url = "", sourceMapURL = "" } = scripts.get(scriptId) ?? {};
  // `sourceLineOf` knows this package by a path from a stack trace, which may be spelt differently from the URL.
  if (url.startsWith(builtFile("").href)) return "";
  if (!inline.test(sourceMapURL)) return `at (${url}:${lineNumber + 1}:1)`;
  const payload = Buffer.from(sourceMapURL.replace(inline, ""), "base64").toString();
  const entry = new SourceMap(JSON.parse(payload) as SourceMapPayload).findEntry(lineNumber, columnNumber);
  if (!("originalLine" in entry)) return "";
  return `at (${decodeURIComponent(entry.originalSource)}:${entry.originalLine + 1}:1)`;
};

/** If a hand-in is on the stack, the loop is in the student's code, whatever that code has called. */
const placeOf = (frames: readonly Frame[], scripts: ReadonlyMap<string, Script>): string => {
  const ofHandIn = frames.filter(({ location }) => scripts.get(location.scriptId)?.url === handInScript);
  return sourceLineOf((ofHandIn.length > 0 ? ofHandIn : frames).map((frame) => traceLine(frame, scripts)).join("\n"));
};

/**
 * The line of the author's code that runs in a worker which does not respond, as `file.ts:12`. The debugger pauses the
 * worker for this. Undefined if the line can't be determined.
 */
export const whereItLoops = async (threadId: number): Promise<string | undefined> => {
  const session = new Session();
  const scripts = new Map<string, Script>();
  let timer: NodeJS.Timeout | undefined;
  try {
    session.connect();
    return await new Promise<string | undefined>((resolve) => {
      timer = setTimeout(resolve, answerMsMax, undefined);
      const tell = (sessionId: string, method: string): void => {
        const message = JSON.stringify({ id: 1, method });
        session.post("NodeWorker.sendMessageToWorker", { sessionId, message });
      };
      session.on("NodeWorker.attachedToWorker", ({ params: { sessionId, workerInfo } }) => {
        // Leave all other threads alone. An idle one, such as esbuild's, would pause only at its next
        // statement, when nobody is left to resume it.
        if (Number(/worker (\d+)/i.exec(workerInfo.title)?.[1]) !== threadId) return;
        tell(sessionId, "Debugger.enable");
        tell(sessionId, "Debugger.pause");
      });
      session.on("NodeWorker.receivedMessageFromWorker", ({ params: { sessionId, message } }) => {
        const said = JSON.parse(message) as Said;
        if (said.method === "Debugger.scriptParsed") scripts.set(said.params.scriptId, said.params);
        if (said.method !== "Debugger.paused") return;
        const place = placeOf(said.params.callFrames, scripts);
        // A worker can't be ended while the debugger pauses it.
        tell(sessionId, "Debugger.disable");
        resolve(place === "" ? undefined : place);
      });
      session.post("NodeWorker.enable", { waitForDebuggerOnStart: false });
    });
  } catch {
    return undefined;
  } finally {
    clearTimeout(timer);
    session.disconnect();
  }
};
