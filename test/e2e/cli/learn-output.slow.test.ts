import { expect, it } from "vitest";
import { quorateHere } from "./command.ts";

const outputOf = async (commands: readonly string[]): Promise<string> => {
  let text = "";
  for (const command of commands) {
    const { status, stdout } = await quorateHere(command.split(" "), {
      env: { NO_COLOR: "1", FORCE_COLOR: "0", TERM: "xterm" },
    });
    text += `$ quorate ${command} (exit ${status})\n${stdout}\n`;
  }
  return text;
};

it.each([
  [
    "measure",
    [
      "measure",
      "measure gossip --set n=30 --set runs=4 --set fanOut=2",
      "measure rumour-mongering --set n=20 --set runs=3 --set k=2",
      "measure gossip-residue --set n=20 --set runs=2",
      "measure two-generals --set messengers=3 --set loss=0.2",
      "measure last-messenger",
      "measure no-reply",
      "measure sharding --set groups=2 --set replicas=1 --set costMs=100",
      "measure rebalancing --set groups=4 --set shards=60",
      "measure throughput --set bandwidth=100",
      "measure packets --set runs=5 --set loss=0.1",
      "measure regions",
    ],
  ],
  ["lab", ["lab commit/two-phase", "lab two generals", "lab vector clock zzzq"]],
  ["exercise", ["exercise list"]],
  ["bounds", ["bounds --hexagon"]],
])("quorate %s prints the stored text", async (name, commands) => {
  await expect(await outputOf(commands)).toMatchFileSnapshot(`golden/${name}.golden.txt`);
});
