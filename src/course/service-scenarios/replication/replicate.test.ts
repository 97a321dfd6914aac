import { expect, it, vi } from "vitest";
import { prepare, runCampaign } from "../../../tools/simulator/index.ts";
import { additionsAndQueries, counterMachine } from "./counter.ts";
import { replicate } from "./replicate.ts";
import { upgradeScenario } from "./upgrade/upgrade.scenario.ts";

const about = { id: "test/counter", title: "A counter", calls: additionsAndQueries };

it.each([
  [{}, 2 ** 30],
  [{ memoryBytes: 2_000 }, 2_000],
])("a simulated replica knows its memory when it proposes a policy: %j", (replica, memoryBytes) => {
  const propose = vi.fn();
  prepare(replicate({ ...counterMachine, policy: { propose, adopt: () => undefined } }, { replica }).scenario(about));
  expect(propose).toHaveBeenLastCalledWith({ hasFiles: false, memoryBytes });
});

it.each(["afterRestore", "enable", "size"])("a verdict says that %s was not tried, if the machine has it", (member) => {
  const without = replicate(counterMachine).scenario(about);
  const having = replicate({ ...counterMachine, [member]: () => undefined }).scenario(about);
  const saysSo = [without, having].map((scenario) =>
    runCampaign(prepare(scenario), { runs: 1 }).verdicts.some(({ notTried }) =>
      notTried?.includes(`${member}, because`),
    ),
  );
  expect(saysSo).toEqual([false, true]);
  expect(prepare(upgradeScenario(without, having)).setup.notTried).toContain(member);
});
