import type { JSX } from "preact";
import { networkModels, nodeModels, timingModels } from "../../model/index.ts";
import type { ParameterDefinition } from "../../tools/simulator/index.ts";
import { type ParameterValue, plainRequest, type RunRequest } from "../engine/run-request.ts";
import { Button, Check, Choice, Menu, NumberField, type StoreProps } from "./controls.tsx";

const dials = [
  ["network", "Network", networkModels],
  ["nodes", "Nodes", nodeModels],
  ["timing", "Timing", timingModels],
] as const;

interface ParameterProps {
  readonly label: string;
  readonly definition: ParameterDefinition;
  readonly value: ParameterValue;
  readonly onChange: (value: ParameterValue) => unknown;
}

const Parameter = ({ definition, value, ...field }: ParameterProps): JSX.Element => {
  if (definition.type === "choice") return <Choice {...field} options={definition.options} value={String(value)} />;
  if (definition.type === "boolean") return <Check {...field} value={value === true} />;
  const { min, max, type } = definition;
  return <NumberField {...field} min={min} max={max} step={type === "integer" ? 1 : "any"} value={Number(value)} />;
};

/** Which run of the scenario is shown: who orders its events, its system model and its parameters. */
export const Settings = ({ store }: StoreProps): JSX.Element | null => {
  const card = store.card.value;
  if (card === null) return null;
  const origin = store.summary.value?.origin;
  const { set, model = card.model, bug, seed } = store.request.value ?? plainRequest(card.id);
  // Edits and faults belong to one run: with other settings they would mean something else.
  const fresh: RunRequest = { ...plainRequest(card.id), set, model, bug, seed };
  const stepThrough = (request: RunRequest, label: string): Promise<void> =>
    store.attempt(async () =>
      store.start({ ...request, steps: await store.simulator.ask("firstStep", { request }) }, label),
    );
  const change = (part: Partial<RunRequest>, label: string): Promise<void> =>
    origin === "steps" ? stepThrough({ ...fresh, ...part }, label) : store.start({ ...fresh, ...part }, label);
  const showSeed = (other: number): Promise<void> => store.start({ ...fresh, seed: other }, `seed ${other}`);
  const attack = async (): Promise<void> =>
    store.start(await store.simulator.ask("adversary", { request: fresh }), "adversary");
  return (
    <div class="row settings">
      <div class="group">
        {card.stories.length > 0 && (
          <Button isPressed={origin === "story"} onClick={() => store.tell(0)}>
            Example
          </Button>
        )}
        <Button isPressed={origin === "seed"} onClick={() => showSeed(origin === "seed" ? seed + 1 : seed)}>
          Random run{origin === "seed" && " ↻"}
        </Button>
        <Button isPressed={origin === "steps"} onClick={() => stepThrough(fresh, "step by step")}>
          Step by step
        </Button>
        {card.hasAdversary && (
          <Button isPressed={origin === "adversary"} onClick={() => store.attempt(attack)}>
            Adversary
          </Button>
        )}
      </div>
      <Button class="primary" onClick={() => store.find(fresh)}>
        Search for a violation
      </Button>
      <div class="row dials">
        {dials.map(([dial, label, options]) => (
          <Choice<string>
            key={dial}
            label={label}
            options={options}
            value={model[dial]}
            onChange={(value) => change({ model: { ...model, [dial]: value } }, value)}
          />
        ))}
      </div>
      <Menu label="Parameters">
        <NumberField label="seed" min={0} max={2 ** 32 - 1} step={1} value={seed} onChange={showSeed} />
        {Object.entries(card.parameters).map(([name, definition]) => (
          <div key={name}>
            <Parameter
              label={name}
              definition={definition}
              value={set[name] ?? definition.default}
              onChange={(value) => change({ set: { ...set, [name]: value } }, `${name} = ${value}`)}
            />
            <small>{definition.text}</small>
          </div>
        ))}
        <Button onClick={() => store.start(plainRequest(card.id), "defaults")}>Reset model and parameters</Button>
      </Menu>
    </div>
  );
};
