import { describe, expect, it } from "vitest";
import { refusalOf, type Signed } from "../../../src/model/index.ts";
import type { ReplicaMessage } from "../../../src/service/consensus/pbft/index.ts";
import { bytesOfOperation } from "../../../src/service/wire/pbft/operation.ts";
import { digestOf } from "../../../src/service/wire/pbft/request-proof.ts";
import { malformed } from "../../conformance/malformed.ts";
import { type Below, drawing } from "../../support/drawing.ts";
import { PbftGroup } from "../../support/pbft-group.ts";
import { firstSeed, runsOf } from "../../support/scale.ts";

const traitor = 3;
const correct = [0, 1, 2];
const putEvery = 250;
/** Lies are derived from recent messages, so that many are still relevant. */
const recentMax = 600;

const isSigned = (value: unknown): value is Signed<unknown> =>
  typeof value === "object" && value !== null && "signer" in value && "body" in value;

/** Re-signs every statement in a message with the Byzantine replica's real key. */
const signedAgain = (group: PbftGroup, value: unknown): unknown => {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return value.map((one) => signedAgain(group, one));
  const fields = Object.fromEntries(Object.entries(value).map(([name, one]) => [name, signedAgain(group, one)]));
  const isStatement = isSigned(fields) && typeof fields.body === "object" && fields.body !== null;
  return isStatement ? group.authenticators[traitor]!.sign(fields.body) : fields;
};

/** Inflates a message: strings are repeated 1,000 times, and lists get 1,000 items. */
const oversized = (value: unknown): unknown => {
  if (typeof value === "string") return value.repeat(1_000);
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return value;
  if (Array.isArray(value)) return Array.from({ length: 1_000 }, (_, at) => value[at % value.length]);
  return Object.fromEntries(Object.entries(value).map(([name, one]) => [name, isSigned(one) ? one : oversized(one)]));
};

/**
 * The messages needed to execute a put that no client sent: a pre-prepare and prepares with signatures copied from
 * another message, and the Byzantine replica's own commit.
 */
const forged = (sent: PbftGroup["sent"]): readonly unknown[] => {
  const bodies = sent.map(({ body }) => body as ReplicaMessage<Uint8Array>);
  const last = bodies.findLast((body) => body.kind === "pre-prepare" && body.batch.length > 0);
  if (last?.kind !== "pre-prepare") return [];
  const { view, sequence } = last.order.body;
  const operation = bytesOfOperation({ commands: [{ kind: "put", key: "key", value: "forged" }], queries: [] });
  const batch = last.batch.map((request) => {
    const timestamp = request.body.timestamp + 1;
    return { ...request, body: { ...request.body, timestamp, operation } };
  });
  const ordered = { view, sequence: sequence + 1, digest: digestOf(batch) };
  return [
    { kind: "pre-prepare", order: { ...last.order, body: { phase: "pre-prepare", ...ordered } }, batch },
    ...correct.map((signer) => ({
      kind: "prepare",
      order: { ...last.order, signer, body: { phase: "prepare", ...ordered } },
    })),
    { kind: "commit", ...ordered },
  ];
};

const kinds = ["malformed", "signed by the traitor", "replayed", "oversized", "forged"] as const;

const liesOf = (group: PbftGroup, below: Below): readonly unknown[] => {
  const recent = group.sent.slice(-recentMax);
  const { body } = recent[below(recent.length)]!;
  const kind = kinds[below(kinds.length)]!;
  if (kind === "replayed") return [body];
  if (kind === "oversized") return [oversized(body)];
  if (kind === "forged") return forged(recent);
  const changed = malformed(below, body);
  return [kind === "malformed" || refusalOf(changed, "body") !== undefined ? changed : signedAgain(group, changed)];
};

describe("messages from a Byzantine replica", () => {
  it("a Byzantine replica's messages make no replica throw, and change no answer", async () => {
    const group = await PbftGroup.make();
    const below = drawing(firstSeed);
    const first = group.put("key", "first");
    let puts = 0;
    const count = runsOf(2_000, 100_000);
    for (let lied = 1; lied <= count; lied++) {
      for (const lie of liesOf(group, below))
        if (refusalOf(lie, "message") === undefined) for (const to of correct) group.deliver(traitor, to, lie);
      if (below(100) === 0) group.pass();
      if (lied % putEvery === 0) expect(group.put("key", String(lied))).toBe(first + ++puts);
      if (group.sent.length > 10 * recentMax) group.sent.splice(0, 9 * recentMax);
    }
    // Let lagging replicas catch up by state transfer.
    for (let round = 0; round < 20; round++) group.pass();
    expect(new Set(correct.map((id) => group.stateHashes[id])).size).toBe(1);
  });
});
