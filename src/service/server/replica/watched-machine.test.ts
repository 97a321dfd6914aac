import { expect, it } from "vitest";
import type { StateMachine } from "../../replication/index.ts";
import { keyValueMachine } from "../../store/index.ts";
import { watchedMachine } from "./watched-machine.ts";

it("the watching wrapper exposes every member of the original state machine", () => {
  const machine: Required<StateMachine<unknown, unknown, unknown, unknown, unknown>> = {
    ...(keyValueMachine() as Required<StateMachine<unknown, unknown, unknown, unknown, unknown>>),
  };
  const watched = watchedMachine(machine, () => undefined);
  expect(Object.keys(watched).sort()).toEqual(Object.keys(machine).sort());
  const values = ({ name, version, keepsNoBytes, setting, answersArePlain }: typeof watched) => [
    name,
    version,
    keepsNoBytes,
    setting,
    answersArePlain,
  ];
  expect(values(watched)).toEqual(values(machine));
});
