import type { Message, NodeId } from "../../../../model/index.ts";
import type { SimulatedNode } from "../../engine/simulated-node.ts";
import type { World } from "../../engine/world.ts";
import { Adversary, type Word, wordsOf } from "../adversary.ts";
import type { Fault } from "../fault.ts";
import { traitorName } from "../fault-names.ts";
import { traitorsIn } from "../fault-plan.ts";
import { type Addressed, Fabricator } from "./fabricator.ts";
import { Knowledge } from "./knowledge.ts";
import { Twins, type TwinsSite } from "./twins.ts";

/**
 * In a random run, an `arbitrary` traitor sends unprompted messages only during this many steps. Each reply to such a
 * message causes another step, so the exchange would never end.
 */
const stepsOutOfTurnMax = 150;

/** Decides what each traitor (Byzantine node) of a run sends, according to its behaviour. The traitors collude. */
export class Traitors {
  /** Picks among complete messages, for a Byzantine network and for all behaviours but `fabricate` and `twins`. */
  readonly adversary: Adversary;
  readonly #world: World;
  readonly #knowledge: Knowledge;
  readonly #fabricators = new Map<NodeId, Fabricator>();
  readonly #steps = new Map<NodeId, number>();
  /** The message that a traitor is handling in this step. */
  #received: Word | null = null;

  constructor(world: World, faults: readonly Extract<Fault, { readonly kind: "byzantine" }>[]) {
    const { choices, setup } = world.input;
    const traitors = traitorsIn(faults);
    this.#world = world;
    this.adversary = new Adversary(choices, new Set(traitors), wordsOf(setup, world.channels));
    this.#knowledge = new Knowledge(setup.faults?.outsider === true ? [...traitors, world.nodes.length] : traitors);
    for (const { node, behaviour } of faults) world.nodes[node]!.behaviour = behaviour;
    for (const node of traitors) this.#corrupt(world.nodes[node]!);
    if (this.#fabricators.size > 0) for (const word of this.adversary.words) this.#knowledge.learn(word);
  }

  /** Adds a message that one traitor received to the knowledge of all traitors. */
  sees(message: Message): void {
    if (this.#usesAdversary) this.adversary.sees(message);
    if (this.#fabricators.size === 0) return;
    this.#knowledge.learn(message);
    this.#received = { channel: message.channel, keys: message.keys, body: message.body };
  }

  /** The messages that a traitor really sends in one step, given those that its protocol `intended` to send. */
  says(node: SimulatedNode, intended: readonly Message[]): readonly Addressed[] {
    const { recorder, input, rounds } = this.#world;
    const speaksOutOfTurn = input.setup.faults?.traitorsSpeak !== "in turn";
    const received = this.#received;
    this.#received = null;
    if (node.behaviour !== "fabricate" && node.behaviour !== "twins")
      return this.#choose(node, intended, speaksOutOfTurn);
    const fabricator = this.#fabricators.get(node.id);
    const isExposed = (message?: Message): boolean => rounds?.allowsMutation(message) ?? true;
    const exposed = intended.filter(isExposed);
    const actual = [
      ...intended.filter((message) => !isExposed(message)),
      ...(fabricator?.inTurn(exposed) ?? exposed),
      ...(speaksOutOfTurn && isExposed() ? (fabricator?.outOfTurn(received) ?? []) : []),
    ];
    if (node.behaviour === "twins" ? intended.length > 0 : differ(actual, intended))
      recorder.strike(traitorName(node.behaviour));
    return actual;
  }

  get #usesAdversary(): boolean {
    const { nodes, input } = this.#world;
    return (
      input.model.network === "arbitrary" ||
      nodes.some(({ behaviour }) => behaviour !== null && behaviour !== "fabricate" && behaviour !== "twins")
    );
  }

  #corrupt(node: SimulatedNode): void {
    const { nodes, input, workload, rounds, reporter, recorder } = this.#world;
    const { choices } = input;
    const { id: self, behaviour } = node;
    if (behaviour === "twins") {
      const calls = workload.scripts.flatMap(({ script }) => script.calls);
      const note = (text: string): void => reporter.note(node, this.#world.cause, "", text, []);
      const remark: TwinsSite["remark"] = (text, data) => reporter.remark(node, this.#world.cause, text, data);
      const nameSend: TwinsSite["nameSend"] = (message, twin) => reporter.nameSend(message, twin, this.#world.cause);
      const nameTimeout = (twin: number): void => recorder.explain(this.#world.cause, { twin });
      node.replaceMachine(
        (copy, emit) => new Twins({ self, choices, calls, emit, rounds, note, remark, nameSend, nameTimeout }, copy),
      );
    }
    // If faults are drawn for each round, the rounds decide when twins fabricate.
    const fabricates = (): boolean => rounds?.mutates ?? choices.chance("twins fabricate", self, 0, 0.4);
    if (behaviour === "fabricate" || (behaviour === "twins" && fabricates()))
      this.#fabricators.set(self, new Fabricator(self, nodes.length, choices, this.#knowledge));
  }

  #choose(node: SimulatedNode, intended: readonly Message[], speaksOutOfTurn: boolean): readonly Addressed[] {
    const { nodes, recorder, input } = this.#world;
    const behaviour = node.behaviour!;
    const steps = this.#steps.get(node.id) ?? 0;
    this.#steps.set(node.id, steps + 1);
    const isOutOfTurn =
      behaviour === "arbitrary" && speaksOutOfTurn && (steps < stepsOutOfTurnMax || input.schedule === "ordered");
    return nodes.flatMap(({ id: to }) => {
      const own = intended.filter((message) => message.to === to);
      if (to === node.id || (own.length === 0 && !isOutOfTurn)) return [];
      const actual = this.adversary.says(node.id, behaviour, to, own);
      if (differ(actual, own)) recorder.strike(traitorName(behaviour));
      return actual.map(({ channel, keys, body }) => ({ channel, keys, body, to }));
    });
  }
}

const differ = (actual: readonly Word[], own: readonly Word[]): boolean =>
  actual.length !== own.length || actual.some((word) => !own.includes(word));
