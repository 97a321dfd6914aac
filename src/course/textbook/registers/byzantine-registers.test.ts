import { expect, it } from "vitest";
import { manualHost } from "../../../../test/support/manual-host.ts";
import { prepare } from "../../../tools/simulator/index.ts";
import { maskingRegisterScenario, signedRegisterScenario } from "./byzantine.scenario.ts";

const pair = { ts: 1, value: "v" };
const call = { incarnation: 0, number: 1 };

it.each([
  ["masking", maskingRegisterScenario, pair],
  ["signed", signedRegisterScenario, { signer: 0, body: pair }],
])("a read of the %s register survives a malformed reply", (_name, scenario, answer) => {
  const { stack } = prepare(scenario).setup.processes[1]!;
  for (const junk of [null, 7, { call: null }, { ts: "9", value: "x" }, { signer: 0, body: null }]) {
    const reader = manualHost(stack, { self: 1, nodes: [0, 1, 2, 3, 4] });
    reader.machine.boot();
    reader.machine.request("read", []);
    for (const channel of reader.channels.names) reader.deliver(channel, 4, junk);
    reader.deliver("consult.links", 4, { call, answer: junk });
    for (const from of [0, 1, 2]) reader.deliver("consult.links", from, { call, answer });
    expect(reader.answers.map(({ args }) => args)).toEqual([["v"]]);
  }
});
