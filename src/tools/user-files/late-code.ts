// The hash of a user's file is computed before the search, so it can't cover code that is loaded later. Workers
// announce such code at once, because a worker may end without a report.
import { BroadcastChannel, type MessagePort, receiveMessageOnPort } from "node:worker_threads";

/** A module that a worker required after the user's file had run. */
export interface LoadedCode {
  readonly name: string;
  readonly hash: string;
}

const channelName = "quorate-loaded-code";

/** Deno cannot poll a BroadcastChannel. */
const canWatch = !("deno" in process.versions);

/** Notifies `watchLoadedCode` in any thread. */
export const announceCode = (code: LoadedCode): void => {
  const channel = new BroadcastChannel(channelName);
  channel.postMessage(code);
  channel.close();
};

/** Runs a search, and adds the code that its workers loaded to its result. */
export const watchLoadedCode = async <Result extends object>(
  search: () => Promise<Result>,
): Promise<Result & { readonly loaded: readonly LoadedCode[] }> => {
  const loaded: LoadedCode[] = [];
  const channel = new BroadcastChannel(channelName);
  channel.onmessage = (event) => loaded.push((event as { readonly data: LoadedCode }).data);
  const poll = () => (canWatch ? receiveMessageOnPort(channel as unknown as MessagePort) : undefined);
  try {
    const result = await search();
    for (let next = poll(); next !== undefined; next = poll()) loaded.push(next.message);
    return { ...result, loaded };
  } finally {
    channel.close();
  }
};
