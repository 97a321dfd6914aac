import { inspect } from "node:util";
import { Dice } from "../../../src/tools/simulator/faults/traitors/dice.ts";
import { CatchUp } from "./catch-up.ts";
import { Checkpoints } from "./checkpoints.ts";
import { Environment } from "./environment.ts";
import { Requests } from "./requests.ts";
import { Rounds } from "./rounds.ts";
import { drawConfig, type Input, Subject } from "./subject.ts";
import { Views } from "./views.ts";

/** Feeds one replica with random inputs, and throws at the first broken rule. Adds the rules that applied to `exercised`. */
export const checkReplica = (seed: number, steps: number, exercised: Set<string>): void => {
  const dice = new Dice(seed);
  const config = drawConfig(dice);
  const subject = new Subject(config);
  const environment = new Environment(config, dice, subject);
  const inputs: Input[] = [];
  const must = (text: string, holds: boolean): void => {
    exercised.add(text);
    if (holds) return;
    const details = inspect({ config, input: inputs.at(-1), after: subject.standing }, { depth: 6, breakLength: 120 });
    throw new Error(`seed ${seed}, step ${inputs.length} breaks the rule: ${text}\n${details}`);
  };
  const context = { config, environment, must };
  const requests = new Requests(context);
  const rounds = new Rounds(context, requests);
  const checkpoints = new Checkpoints(context);
  const rules = [
    requests,
    rounds,
    checkpoints,
    new Views(context, requests, rounds),
    new CatchUp(context, rounds, checkpoints),
  ];
  must("a new replica is in the first view", subject.standing.view === 0);
  while (inputs.length < steps) {
    inputs.push(environment.next());
    const step = subject.step(inputs.at(-1)!);
    environment.observe(step);
    for (const rule of rules) rule.check(step);
  }
};
