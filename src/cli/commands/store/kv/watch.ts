import type { Command } from "commander";
import type { WatchEvent } from "../../../../service/client/index.ts";
import { bytesJson, entryJson } from "../../../../service/client/kv/entry-json.ts";
import { exitInterrupted } from "../../../../tools/errors/exit-code.ts";
import { clientCommand, positiveOption } from "../../../options/cluster-options.ts";
import type { Finish } from "../../../options/common-options.ts";
import { standardOutput } from "../../../options/new-file.ts";
import { quotedBytes } from "../quoted-bytes.ts";
import { untilStopped } from "../until-stopped.ts";
import type { KeyValueFlags } from "../with-client.ts";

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
const watch = (key: string, flags: WatchFlags): Promise<number> =>
  untilStopped(flags, async (client, signal) => {
    const { from, previous = false, prefix = false, json = false, limit } = flags;
    const options = { signal, previous, ...(from === undefined ? {} : { fromRevision: from }) };
    let count = 0;
    for await (const event of client.watch(prefix ? { prefix: key } : key, options)) {
      await standardOutput.write(`${json ? eventJson(event) : eventText(event)}\n`);
      count++;
      if (count === limit) return 0;
    }
    return exitInterrupted;
  });

export const declareWatch = (kv: Command, finish: Finish): void => {
  clientCommand(kv, "watch", "print the changes of a key")
    .description("Prints each change once and in order, one per line, until Ctrl-C. Resumes by itself after failures.")
    .argument("<KEY>")
    .option("--prefix", "watch all keys that begin with KEY")
    .option("--from <REVISION>", "begin at this revision, instead of now", positiveOption)
    .option("--previous", "also print the value before the change")
    .option("--limit <N>", "exit after N changes", positiveOption)
    .action(async (key, flags) => finish(await watch(key, flags)));
};
