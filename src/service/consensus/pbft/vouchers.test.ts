import { describe, expect, it } from "vitest";
import { codes, correct, PbftScript, signed } from "../../../../test/support/pbft-script.ts";

const transferable = signed(8, { client: 8, timestamp: 1, operation: "x" });
const local = { ...transferable, proof: codes };

/** A request has reached some backups. The primary can't verify it. */
const sentTo = (backups: readonly number[], request: typeof transferable = local): PbftScript => {
  const script = new PbftScript();
  script.distrusting.add(0);
  for (const backup of backups) script.request(backup, request);
  return script;
};

const suspecting = (script: PbftScript): readonly number[] => {
  script.fire("suspect");
  return script.seen("view-change").map(({ change }) => change.signer);
};

describe("a request that the primary can't verify", () => {
  it.each([local, transferable])(
    "if f + 1 backups vouch for a request, it is executed even though the primary can't verify it (%#)",
    (request) => {
      const script = sentTo([1, 2], request);
      script.passAll();
      expect(script.executed).toEqual(correct.map(() => ["1:x"]));
      expect(suspecting(script)).toEqual([]);
    },
  );

  it("once f + 1 backups have vouched for a request, it is executed even if they stop trusting its client", () => {
    const script = sentTo([1, 2]);
    script.distrusted.add(local.signer);
    script.passAll();
    expect(script.executed).toEqual(correct.map(() => ["1:x"]));
  });

  it("if only f backups vouch for a request, no replica starts a timer to suspect the primary", () => {
    const script = sentTo([1]);
    script.passAll();
    expect(suspecting(script)).toEqual([]);
  });

  it("if f + 1 backups vouch for a request and the primary does not order it, they suspect the primary", () => {
    const script = sentTo([1, 2]);
    script.passAll(({ to }) => to !== 0);
    expect(suspecting(script)).toEqual([1, 2]);
  });

  it.each([
    ["operation", { ...local, body: { ...local.body, operation: "forged" } }],
    ["proof", transferable],
  ])(
    "if only f backups vouch for a request, a liar cannot get it ordered by resending it with another %s",
    (_part, request) => {
      const script = sentTo([1]);
      script.passAll();
      for (let count = 0; count < 3; count++) script.lie(0, { kind: "request", request });
      expect(script.seen("pre-prepare")).toEqual([]);
    },
  );
});
