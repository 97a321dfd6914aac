import type { NodeId } from "../contract/ids.ts";
import { type AnyBound, type Blueprint, blueprintOf } from "../contract/stack.ts";
import { type Group, groupInside } from "./group.ts";

/**
 * The channels of one system: every network port of every stack has a number. So messages carry a small integer, and
 * different stacks match channels by name. Hosts exchange the table when they connect over a wire.
 */
export class ChannelTable {
  readonly #numbers = new Map<string, number>();
  readonly #names: string[] = [];

  /** The number of a channel, assigned on first use. */
  numberOf(name: string): number {
    let number = this.#numbers.get(name);
    if (number === undefined) {
      number = this.#names.length;
      this.#numbers.set(name, number);
      this.#names.push(name);
    }
    return number;
  }

  /** The number of a channel, or undefined if no stack has it. */
  find(name: string): number | undefined {
    return this.#numbers.get(name);
  }

  /** The name of a channel. */
  nameOf(number: number): string {
    return this.#names[number] ?? `channel ${number}`;
  }

  /** All names, by number. */
  get names(): readonly string[] {
    return this.#names;
  }
}

/** A stack prepared to run on many nodes: its description, and the channel table that it shares with other stacks. */
export interface Program {
  readonly blueprint: Blueprint;
  readonly channels: ChannelTable;
  /** Whether any module of the stack writes to disk. */
  readonly writes: boolean;
}

/** The path of a port below a module. */
export const childPath = (path: string, port: string): string => (path === "" ? port : `${path}.${port}`);

const anyModule = (blueprint: Blueprint, holds: (module: object) => boolean): boolean => {
  if (blueprint.kind === "network") return false;
  if (blueprint.kind === "many") return anyModule(blueprint.template, holds);
  if (blueprint.kind === "shared" || blueprint.kind === "among") return anyModule(blueprint.one, holds);
  return holds(blueprint.module) || Object.values(blueprint.below).some((below) => anyModule(below, holds));
};

const internChannels = (blueprint: Blueprint, path: string, channels: ChannelTable): void => {
  if (blueprint.kind === "network") {
    channels.numberOf(blueprint.channel ?? path);
    if (blueprint.sends !== null) channels.numberOf(blueprint.sends);
  } else if (blueprint.kind === "many") internChannels(blueprint.template, `${path}[]`, channels);
  else if (blueprint.kind === "shared" || blueprint.kind === "among") internChannels(blueprint.one, path, channels);
  else
    for (const [port, below] of Object.entries(blueprint.below)) internChannels(below, childPath(path, port), channels);
};

/** Prepares a stack. Stacks of one system share a channel table. */
export const programOf = (bound: AnyBound, channels: ChannelTable = new ChannelTable()): Program => {
  const blueprint = blueprintOf(bound);
  internChannels(blueprint, "", channels);
  return { blueprint, channels, writes: anyModule(blueprint, (module) => "disk" in module) };
};

/** The shared stack at a port path (with `[]` for family keys), and its modules' group as process `self` sees it. */
export const sharedAt = (
  { blueprint: top }: Program,
  wanted: string,
  all: readonly NodeId[],
  self: NodeId,
): (Group & { readonly blueprint: Extract<Blueprint, { readonly kind: "shared" }> }) | undefined => {
  const walk = (blueprint: Blueprint, path: string, group: Group): ReturnType<typeof sharedAt> => {
    if (blueprint.kind === "network") return undefined;
    if (blueprint.kind === "many") return walk(blueprint.template, `${path}[]`, group);
    if (blueprint.kind === "among") return walk(blueprint.one, path, groupInside(blueprint, group));
    if (blueprint.kind === "shared")
      return path === wanted ? { ...group, blueprint } : walk(blueprint.one, path, group);
    for (const [port, below] of Object.entries(blueprint.below)) {
      const found = walk(below, childPath(path, port), group);
      if (found !== undefined) return found;
    }
    return undefined;
  };
  return walk(top, "", { self, nodes: all });
};

/** What tools need to know about a module. */
export interface ModuleDescription {
  readonly name: string;
  readonly source: string;
  /** Its rare paths: see `Module.marks`. */
  readonly marks?: readonly string[];
}

/** The name of a mark, qualified by its module. */
export const markName = (module: string, mark: string): string => `${module}: ${mark}`;

/** The marks of all modules of a stack, under the names that runs count. */
export const marksOf = (bound: AnyBound): readonly string[] => {
  const all = modulesOf(bound).flatMap(({ module: { name, marks = [] } }) => marks.map((mark) => markName(name, mark)));
  return [...new Set(all)];
};

/** Every module of a stack once, top first, for tools that list or check them. */
export const modulesOf = (bound: AnyBound): { readonly path: string; readonly module: ModuleDescription }[] => {
  const found: { path: string; module: ModuleDescription }[] = [];
  const walk = (blueprint: Blueprint, path: string): void => {
    if (blueprint.kind === "many") walk(blueprint.template, `${path}[]`);
    else if (blueprint.kind === "shared" || blueprint.kind === "among") walk(blueprint.one, path);
    else if (blueprint.kind === "module") {
      found.push({ path, module: blueprint.module });
      for (const [port, below] of Object.entries(blueprint.below)) walk(below, childPath(path, port));
    }
  };
  walk(blueprintOf(bound), "");
  return found;
};
