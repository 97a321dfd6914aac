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

/** Messages are declared only as types, so this finds the kinds that a handler spells out where it sends them. */
const sentKind =
  /\.(?:send|broadcast)\((?:[^{};()]|\([^{}()]*\))*(?:io\.sign\()?\{\s*(?:kind|type):\s*["']([^"'\n]+)["']/g;

/** The count 0 for each process, handler and kind of message that a setup has, from the top down. */
export const expectedIn = ({ processes }: Setup): Counts => {
  const stacks = [...new Set(processes.map(({ stack }) => stack))];
  const modules = new Set(stacks.flatMap((stack) => modulesOf(stack).map(({ module }) => module as ErasedModule)));
  const counts: Counts = new Map();
  for (const { name } of processes) counts.set(`caller ${name}`, 0);
  for (const module of modules) {
    const handlers = handlersOf(module);
    for (const { key } of handlers) counts.set(key, 0);
    const code = [module.start, module.whenever, module.settled, ...handlers.map(({ handler }) => handler)].join(";");
    for (const [, kind] of code.matchAll(sentKind)) counts.set(`message ${kind}`, 0);
  }
  return counts;
};
