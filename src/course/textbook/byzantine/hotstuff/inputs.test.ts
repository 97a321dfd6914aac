// What no run can show: strangers, every way in which a message can be malformed, the limits and the options.
import { expect, it } from "vitest";
import { type ManualHost, manualHost } from "../../../../../test/support/manual-host.ts";
import { expectBoundedPending } from "../../../../../test/support/pending-commands.ts";
import { simulatedDigest } from "../simulated-digest.ts";
import { genesisQC } from "./blocks.ts";
import { hotStuffLog } from "./hotstuff.setup.ts";
import type { HotStuffMessage, HotStuffSpec } from "./hotstuff-types.ts";

const block = { view: 1, command: "a", parent: genesisQC.block };
const subject = { view: 1, block: simulatedDigest(block) };
const votes = [1, 2, 3].map((signer) => ({ signer, body: subject, proof: new Uint8Array([1]) }));
const qc = { ...subject, votes };
const messages: readonly HotStuffMessage<string>[] = [
  { kind: "new-view", view: 2, qc },
  { kind: "proposal", block, qc: genesisQC },
  { kind: "vote", vote: votes[0]! },
  { kind: "certified", qc },
  { kind: "fetch", afterView: 0, qc },
  { kind: "branch", blocks: [block], qc },
];

const replica = (): ManualHost => {
  const host = manualHost(hotStuffLog(), { nodes: [0, 1, 2, 3] });
  host.machine.boot();
  return host;
};

const isRefused = (from: number, m: unknown): boolean => {
  const host = replica();
  host.deliver("blocks", from, m);
  return host.notes.some((note) => note.includes("malformed"));
};

/** Each copy of a value in which one part is missing, or is not plain data. */
const damaged = (value: unknown): readonly unknown[] => {
  const wrong = [undefined, () => value];
  if (typeof value !== "object" || value === null) return wrong;
  if (Array.isArray(value))
    return [...wrong, ...value.flatMap((item, at) => damaged(item).map((one) => value.with(at, one)))];
  const fields = Object.entries(value).filter(([name]) => name !== "proof");
  return [...wrong, ...fields.flatMap(([name, part]) => damaged(part).map((one) => ({ ...value, [name]: one })))];
};

it.each(messages)("a replica refuses a $kind message from a stranger, or with any part damaged", (m) => {
  expect([isRefused(1, m), isRefused(4, m)]).toEqual([false, true]);
  expect(damaged(m).filter((one) => !isRefused(1, one))).toEqual([]);
});

it.each(messages)("a replica writes nothing when a $kind message arrives again", (m) => {
  const host = replica();
  host.deliver("blocks", 1, m);
  const { length } = host.frames;
  host.deliver("blocks", 1, m);
  expect(host.frames).toHaveLength(length);
});

it("a replica that is cut off keeps each command once, up to the limit", () => {
  const host = replica();
  expectBoundedPending(host, () => (host.machine.at("")!.state as HotStuffSpec<number>["state"]).pending);
});

it.each([
  ["a command arrives", "a"],
  ["`idleMs` has passed", null],
])("a leader without commands proposes nothing until %s", (_event, command) => {
  const host = manualHost(hotStuffLog({ idleMs: 7 }), { self: 1, nodes: [0, 1, 2, 3] });
  const proposed = (): readonly (string | null)[] => {
    host.gate.advance(host.frames.at(-1)?.position ?? 0);
    const sent = host.messages.map(({ body }) => body as HotStuffMessage<string>);
    return sent.flatMap((m) => (m.kind === "proposal" ? [m.block.command] : []));
  };
  host.machine.boot();
  expect(proposed()).toEqual([]);
  if (command === null) host.machine.fire(host.armed.find(({ due }) => due === 7)!);
  else host.machine.request("propose", [command]);
  expect(proposed()).toEqual([command, command, command]);
});
