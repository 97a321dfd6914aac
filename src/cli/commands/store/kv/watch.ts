import type { WatchEvent } from "../../../../client/index.ts";
import { bytesJson, entryJson } from "../../../../client/kv/entry-json.ts";
import { exitInterrupted } from "../../../../runners/exit-code.ts";
import { standardOutput } from "../../../options/new-file.ts";
import { print, printJson } from "../../../terminal/terminal.ts";
import { quotedBytes } from "../quoted-bytes.ts";
import { untilStopped } from "../until-stopped.ts";
import { type KeyValueFlags, withClient } from "./kv.ts";

/** Options of `quorate kv watch`. */
export interface WatchFlags extends KeyValueFlags {
  readonly from?: number;
  readonly previous?: boolean;
}

const eventJson = ({ revision, kind, key, entry, previous }: WatchEvent): string =>
  JSON.stringify({
    revision,
    kind,
    ...(entry === null ? bytesJson("key", key) : entryJson(entry)),
    previous: previous && entryJson(previous),
  });

const eventText = ({ revision, kind, key, entry, previous }: WatchEvent): string =>
  [
    revision,
    kind,
    quotedBytes(key),
    entry && quotedBytes(entry.value),
    previous && `was ${quotedBytes(previous.value)}`,
  ]
    .filter(Boolean)
    .join(" ");

/** `quorate kv watch KEY`: one line for each change. */
export const watch = (key: string, flags: WatchFlags): Promise<number> =>
  untilStopped(flags, async (client, signal) => {
    const { from, previous = false, prefix = false, json = false, limit } = flags;
    const options = { signal, previous, ...(from === undefined ? {} : { fromRevision: from }) };
    let count = 0;
    for await (const event of client.watch(prefix ? { prefix: key } : key, options)) {
      await standardOutput.write(`${json ? eventJson(event) : eventText(event)}\n`);
      if (++count === limit) return 0;
    }
    return exitInterrupted;
  });

/** `quorate compact REVISION`. */
export const compact = (revision: number, flags: KeyValueFlags): Promise<number> =>
  withClient(flags, async (client) => {
    await client.compact(revision);
    if (flags.json === true) printJson({ oldestRevision: revision });
    else print(`the history now begins at revision ${revision}`);
    return 0;
  });
