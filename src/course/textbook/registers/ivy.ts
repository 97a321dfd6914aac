import type { IO, Links, Module, NodeId } from "../../../model/index.ts";
import type { SharedMemory } from "./shared-memory.ts";

type Access = "read" | "write";

/** The messages about one page, in the order in which a page fault causes them. */
export type IvyMessage<V> = { readonly key: string } & (
  | { readonly kind: "fault"; readonly access: Access }
  | { readonly kind: "invalidate" | "invalidated" }
  | { readonly kind: "forward"; readonly access: Access; readonly to: NodeId }
  | { readonly kind: "page"; readonly access: Access; readonly value: V | null }
  | { readonly kind: "confirm" }
);

/** Options of IVY. */
export interface IvyOptions {
  /** The process that knows where each page is. It owns all pages at first. */
  readonly manager: NodeId;
  /** A known bug to inject. */
  readonly bug?: "owner-keeps-writing" | "copy-not-recorded" | undefined;
}

/** What the manager knows about a page. It serves one fault at a time, the first of `faults`. */
interface PageInfo {
  owner: NodeId;
  copySet: NodeId[];
  readonly faults: { readonly node: NodeId; readonly access: Access }[];
}

interface IvySpec<V> {
  provides: SharedMemory<V>;
  uses: { links: Links<IvyMessage<V>> };
  state: {
    pages: Map<string, { readonly access: Access; readonly value: V | null }>;
    /** The value of the write that waits for its page. */
    writing: V | null;
    info: Map<string, PageInfo>;
  };
}

/** The manager's part: a writer gets the page only after all other copies are gone. */
const manage = <V>(info: PageInfo, io: IO<IvySpec<V>>, from: NodeId, m: IvyMessage<V>, { bug }: IvyOptions): void => {
  const { key } = m;
  if (m.kind === "fault") {
    info.faults.push({ node: from, access: m.access });
    if (info.faults.length > 1) return;
  } else if (m.kind === "invalidated") {
    info.copySet = info.copySet.filter((node) => node !== from);
    if (info.copySet.length > 0) return;
  } else if (info.faults.shift()?.access === "write") info.owner = from;
  else if (from !== info.owner) info.copySet = bug === "copy-not-recorded" ? [from] : [...info.copySet, from];
  const [next] = info.faults;
  if (next === undefined) return;
  if (next.access === "write" && info.copySet.length > 0)
    for (const node of info.copySet) io.links.send(node, { kind: "invalidate", key });
  else io.links.send(info.owner, { kind: "forward", key, access: next.access, to: next.node });
};

/**
 * Distributed shared memory by invalidation: a page has one writer or many readers. An access to a page that is here takes
 * no message. Each key is a page.
 *
 * Source: Li and Hudak 1989, Memory Coherence in Shared Virtual Memory Systems, the centralized manager.
 */
export const ivy = <V>({ manager, bug }: IvyOptions): Module<IvySpec<V>> => ({
  name: "IVY",
  source: "Li and Hudak 1989",
  init: () => ({ pages: new Map(), writing: null, info: new Map() }),
  upon: {
    request: {
      read(s, io, key) {
        const page = s.pages.get(key);
        if (page === undefined) io.links.send(manager, { kind: "fault", key, access: "read" });
        else io.up.readReturn(page.value);
      },
      write(s, io, key, value) {
        s.writing = value;
        if (s.pages.get(key)?.access !== "write")
          return io.links.send(manager, { kind: "fault", key, access: "write" });
        s.pages.set(key, { access: "write", value });
        io.up.writeReturn();
      },
    },
    links: {
      deliver(s, io, from, m) {
        const { key } = m;
        switch (m.kind) {
          case "invalidate":
            s.pages.delete(key);
            return io.links.send(manager, { kind: "invalidated", key });
          case "forward": {
            const value = s.pages.get(key)?.value ?? null;
            if (m.access === "write") s.pages.delete(key);
            else s.pages.set(key, { access: bug === "owner-keeps-writing" ? "write" : "read", value });
            return io.links.send(m.to, { kind: "page", key, access: m.access, value });
          }
          case "page":
            s.pages.set(key, { access: m.access, value: m.access === "write" ? s.writing : m.value });
            io.links.send(manager, { kind: "confirm", key });
            return m.access === "write" ? io.up.writeReturn() : io.up.readReturn(m.value);
          default:
            if (!s.info.has(key)) s.info.set(key, { owner: manager, copySet: [], faults: [] });
            manage(s.info.get(key)!, io, from, m, { manager, bug });
        }
      },
    },
  },
});
