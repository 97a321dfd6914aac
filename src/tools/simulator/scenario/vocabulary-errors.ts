import { ChannelTable, describe, programOf } from "../../../model/index.ts";
import { isUnsigned, placesOf, signedTypoIn } from "../faults/traitors/message-parts.ts";
import type { Setup } from "./scenario.ts";

const channelsOf = ({ processes }: Setup): readonly string[] => {
  const table = new ChannelTable();
  for (const one of new Set(processes.map(({ stack }) => stack))) programOf(one, table);
  return table.names;
};

const signersIn = (body: unknown): readonly unknown[] =>
  placesOf(body).flatMap((parts) => parts.flatMap(({ value }) => (isUnsigned(value) ? [value["signer"]] : [])));

/** Finds entries of a vocabulary that could never be delivered or signed. Returns one message per error. */
export const vocabularyErrors = (setup: Setup): readonly string[] => {
  const { vocabulary = [], processes } = setup;
  const channels = vocabulary.length === 0 ? [] : channelsOf(setup);
  const known = channels.map((name) => `"${name}"`).join(", ") || "none";
  return vocabulary.flatMap(({ channel, body }, at) => [
    ...(channel === undefined || channels.includes(channel)
      ? []
      : [`item ${at} of \`vocabulary\` has the unknown channel ${describe(channel)}; the stacks have ${known}`]),
    ...[signedTypoIn(body) ?? []].flat().map((typo) => `a signed part in item ${at} of \`vocabulary\` ${typo}`),
    ...signersIn(body)
      // A protocol may have plain fields of these names, so only the name of a process is certainly a mistake.
      .filter((signer) => processes.some(({ name }) => name === signer))
      .map(
        (signer) =>
          `item ${at} of \`vocabulary\` has the signer ${describe(signer)}; write the id of a process, from 0 to ${processes.length - 1}`,
      ),
  ]);
};
