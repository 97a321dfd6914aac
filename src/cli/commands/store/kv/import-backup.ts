import { Writer } from "../../../../service/client/backup/backup-writer.ts";
import type { Backup } from "../../../../service/client/backup/open-backup.ts";
import { type KeyValueClient, KeyValueError } from "../../../../service/client/index.ts";
import { refusedText } from "../../../../service/client/kv/store-errors.ts";
import { CliError } from "../../../../tools/errors/cli-error.ts";
import { asSentence, commandFailureOf } from "../../../terminal/say-failure.ts";

/**
 * Writes the keys of a backup in order, and returns their number. Leased keys are skipped: a restored lock would never
 * expire.
 *
 * @throws CliError that says how many keys were written, and suggests a retry with the options in `again`.
 */
export const importBackup = async (
  { count, entries }: Backup,
  client: KeyValueClient,
  again = "--overwrite",
): Promise<number> => {
  const writer = new Writer(client);
  try {
    for await (const entry of entries) if (!entry.lease) await writer.add(entry);
    await writer.finish();
    return writer.written;
  } catch (error) {
    const { exitCode, message } = commandFailureOf(error);
    const how = `stopped after the first ${writer.written} of ${count} keys; some later ones may have been written too`;
    // A refusal's own message says that nothing was changed, which is true of the batch, but not of the whole import.
    // A retry would be refused too, so tell the user to correct the cause first.
    const why = asSentence(error instanceof KeyValueError ? refusedText(error.why) : message);
    const next = error instanceof KeyValueError ? "correct that, then import again" : "import again";
    throw new CliError(exitCode, `${how}. ${why} To write all of them, ${next} with ${again}.`, { cause: error });
  }
};
