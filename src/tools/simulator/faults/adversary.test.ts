import { describe, expect, it } from "vitest";
import { ChannelTable, type Choices, harmless, type Signed } from "../../../model/index.ts";
import { Adversary, signSymbolically, verifySymbolically, type Word, wordsOf } from "./adversary.ts";

const message = (body: unknown): Word => ({ channel: 0, keys: null, body });
const traitor = 2;
const correct = 0;

/** Always picks alternative number `value`, or the last one if there are fewer. */
const choosing = (value: number): Choices => ({
  ...harmless,
  below: (_name, _which, _count, alternatives) => Math.min(value, alternatives - 1),
});

/**
 * Every list of messages that a Byzantine node with the `arbitrary` behaviour can send to one node instead of `own`.
 */
const possibleSends = (words: readonly Word[], seen: readonly Word[], own: readonly Word[]): readonly Word[][] =>
  Array.from({ length: own.length + 1 + words.length }, (_, choice) => {
    const adversary = new Adversary(choosing(choice), new Set([traitor]), words);
    for (const each of seen) adversary.sees(each);
    return [...adversary.says(traitor, "arbitrary", 1, own)];
  });

describe("a Byzantine node with the arbitrary behaviour", () => {
  const attack = message("attack");
  const retreat = message("retreat");
  const mine = message("mine");

  it("a Byzantine node may send its own message, nothing, or any message of the vocabulary", () => {
    expect(possibleSends([attack, retreat], [], [mine]).map((said) => said.map(({ body }) => body))).toEqual([
      ["mine"],
      [],
      ["attack"],
      ["retreat"],
    ]);
  });

  it("a Byzantine node may send a message when its protocol sends none", () => {
    expect(possibleSends([attack, retreat], [], []).map((said) => said.map(({ body }) => body))).toEqual([
      [],
      ["attack"],
      ["retreat"],
    ]);
  });

  it("a Byzantine node may replace each of several messages", () => {
    const said = new Adversary(choosing(2), new Set([traitor]), [attack]).says(traitor, "arbitrary", 1, [mine, mine]);
    expect(said.map(({ body }) => body)).toEqual(["attack", "attack"]);
  });
});

describe("a symbolic signature (AL3)", () => {
  const signed = (signer: number, body: unknown): Signed<unknown> => ({ signer, body, proof: new Uint8Array() });
  const sentByAdversary = (signature: Signed<unknown>, seen: readonly Word[] = []): Signed<unknown> =>
    possibleSends([message(signature)], seen, [])[1]![0]!.body as Signed<unknown>;

  it("a correct node's signature cannot be forged", () => {
    expect(verifySymbolically(sentByAdversary(signed(correct, "attack")))).toBe(false);
  });

  it("a Byzantine node's signature can be created for any body", () => {
    expect(verifySymbolically(sentByAdversary(signed(traitor, "attack")))).toBe(true);
  });

  it("a correct node's signature can be replayed once observed, even inside another message", () => {
    const seen = [message({ forwarded: [signSymbolically(correct, "attack")] })];
    expect(verifySymbolically(sentByAdversary(signed(correct, "attack"), seen))).toBe(true);
  });

  it("a signature cannot be moved to another body", () => {
    const seen = [message(signSymbolically(correct, "attack"))];
    expect(verifySymbolically(sentByAdversary(signed(correct, "retreat"), seen))).toBe(false);
  });

  it("a signature stays invalid if the adversary observed only a forged copy", () => {
    const seen = [message(signed(correct, "attack"))];
    expect(verifySymbolically(sentByAdversary(signed(correct, "attack"), seen))).toBe(false);
  });

  it("if a Byzantine node signs a forged signature, the outer signature is valid and the inner one is not", () => {
    const outer = sentByAdversary(signed(traitor, signed(correct, "attack")));
    expect(verifySymbolically(outer)).toBe(true);
    expect(verifySymbolically(outer.body as Signed<unknown>)).toBe(false);
  });
});

it("a Byzantine node can't forge the signatures in a field that is named proof", () => {
  const vote = signSymbolically(correct, "yes");
  const verifies = (seen: readonly Word[]) => {
    const { body } = possibleSends([message({ proof: [vote] })], seen, [])[1]![0]!;
    return verifySymbolically((body as { proof: Signed<unknown>[] }).proof[0]!);
  };
  expect([verifies([]), verifies([message(vote)])]).toEqual([false, true]);
});

it("a signature in a vocabulary needs no proof, and is valid only if the traitors can obtain it", () => {
  const vote = (signer: number, body: string) => ({ channel: "links", body: { vote: { signer, body } } });
  const vocabulary = [vote(traitor, "own"), vote(correct, "seen"), vote(correct, "unseen")];
  const words = wordsOf({ processes: [], workload: () => [], properties: [], vocabulary }, new ChannelTable());
  const adversary = new Adversary(harmless, new Set([traitor]), words);
  adversary.sees(message(signSymbolically(correct, "seen")));
  const votes = adversary.words.map(({ body }) => (body as { vote: Signed<string> }).vote);
  expect(votes.map(verifySymbolically)).toEqual([true, true, false]);
});
