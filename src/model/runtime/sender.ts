import type { Blueprint, ErasedModule } from "../contract/stack.ts";
import { childPath, type Program } from "./program.ts";

/** The module that sends on a channel. Undefined if the stack has no such port, or nothing above it. */
export const senderOf = ({ blueprint, channels }: Program, channel: number): ErasedModule | undefined => {
  const wanted = channels.nameOf(channel);
  const search = (part: Blueprint, path: string, user?: ErasedModule): ErasedModule | undefined => {
    if (part.kind === "network") return (part.sends ?? part.channel ?? path) === wanted ? user : undefined;
    if (part.kind === "many") return search(part.template, `${path}[]`, user);
    if (part.kind !== "module") return search(part.one, path, user);
    const found = Object.entries(part.below).map(([port, below]) => search(below, childPath(path, port), part.module));
    return found.find((module) => module !== undefined);
  };
  return search(blueprint, "");
};
