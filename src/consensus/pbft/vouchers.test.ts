import { describe, expect, it } from "vitest";
import { codes, correct, PbftScript, signed } from "../../../test/support/pbft-script.ts";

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
    "a request that the primary can't verify is executed if f + 1 backups vouch for it (%#)",
    (request) => {
      const script = sentTo([1, 2], request);
      script.passAll();
      expect(script.executed).toEqual(correct.map(() => ["1:x"]));
      expect(suspecting(script)).toEqual([]);
    },
  );

  it("a vouched request is executed even if the backups no longer trust its client", () => {
    const script = sentTo([1, 2]);
    script.distrusted.add(local.signer);
    script.passAll();
    expect(script.executed).toEqual(correct.map(() => ["1:x"]));
  });

  it("a request for which only f backups vouch starts no suspicion timer", () => {
    const script = sentTo([1]);
    script.passAll();
    expect(suspecting(script)).toEqual([]);
  });

  it("f + 1 backups that vouch for a request suspect a primary that does not order it", () => {
    const script = sentTo([1, 2]);
    script.passAll(({ to }) => to !== 0);
    expect(suspecting(script)).toEqual([1, 2]);
  });

  it.each([
    ["operation", { ...local, body: { ...local.body, operation: "forged" } }],
    ["proof", transferable],
  ])("a request with f vouchers is not ordered if a liar resends it with another %s", (_part, request) => {
    const script = sentTo([1]);
    script.passAll();
    for (let count = 0; count < 3; count++) script.lie(0, { kind: "request", request });
    expect(script.seen("pre-prepare")).toEqual([]);
  });
});
