import { type ErasedModule, modulesOf } from "../../../model/index.ts";
import type { Setup } from "../scenario/scenario.ts";
import type { Counts } from "./occurrences.ts";

/** A handler of a module's `upon`. */
export interface NamedHandler {
  readonly handler: object;
  readonly table: string;
  readonly name: string;
  readonly key: `handler ${string}`;
}

const handlersByModule = new WeakMap<ErasedModule, readonly NamedHandler[]>();

export const handlersOf = (module: ErasedModule): readonly NamedHandler[] => {
  const known = handlersByModule.get(module);
  if (known !== undefined) return known;
  const handlers = Object.entries(module.upon).flatMap(([table, all]) =>
    Object.entries(all ?? {}).map(
      ([name, handler]): NamedHandler => ({ handler, table, name, key: `handler ${table}.${name} of ${module.name}` }),
    ),
  );
  handlersByModule.set(module, handlers);
  return handlers;
};

const entriesByModule = new WeakMap<ErasedModule, ReadonlyMap<object, readonly NamedHandler[]>>();

/** For each function of a module's `upon`: the entries that have it. Every run asks for them. */
export const entriesByHandler = (module: ErasedModule): ReadonlyMap<object, readonly NamedHandler[]> => {
  const known = entriesByModule.get(module);
  if (known !== undefined) return known;
  const entries = new Map<object, NamedHandler[]>();
  for (const entry of handlersOf(module)) entries.getOrInsert(entry.handler, []).push(entry);
  entriesByModule.set(module, entries);
  return entries;
};

/** Messages are declared only as types, so this finds the kinds that a handler spells out where it sends them. */
const sentKind =
  /\.(?:send|broadcast)\((?:[^{};()]|\([^{}()]*\))*(?:io\.sign\()?\{\s*(?:kind|type(?![^{}]*\bkind\b)):\s*["']([^"'\n]+)["']/g;

const indicated = /\.up\.(\w+)\(/g;

const codeOf = (module: ErasedModule | undefined): string =>
  module === undefined
    ? ""
    : [module.start, module.whenever, module.settled, ...handlersOf(module).map(({ handler }) => handler)].join(";");

/** The count 0 for each process, handler, kind of message and indication that a setup has, from the top down. */
export const expectedIn = ({ processes }: Setup): Counts => {
  const stacks = [...new Set(processes.map(({ stack }) => stack))];
  const modules = new Set(stacks.flatMap((stack) => modulesOf(stack).map(({ module }) => module as ErasedModule)));
  const counts: Counts = new Map();
  for (const { name } of processes) counts.set(`caller ${name}`, 0);
  for (const module of modules) {
    for (const { key } of handlersOf(module)) counts.set(key, 0);
    for (const [, kind] of codeOf(module).matchAll(sentKind)) counts.set(`message ${kind}`, 0);
  }
  for (const stack of stacks)
    for (const [, name] of codeOf(modulesOf(stack)[0]?.module as ErasedModule | undefined).matchAll(indicated))
      counts.set(`indication ${name}`, 0);
  return counts;
};
