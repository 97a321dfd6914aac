import { assert } from "../assert.ts";
import type { NodeId, Site } from "../contract/ids.ts";
import type { Links } from "../contract/module.ts";
import { type Blueprint, type Bound, stack } from "../contract/stack.ts";
import { copyInitial } from "../plain/copy-initial.ts";
import { Family, type Scope } from "./family.ts";
import { type Group, groupInside, hostIdOf } from "./group.ts";
import type { Instance, User } from "./instance.ts";
import { makeIO } from "./instance-io.ts";
import type { MachineContext } from "./machine-context.ts";
import type { RealNodeOptions } from "./node-options.ts";
import { childPath, type Program, sharedAt } from "./program.ts";
import { rawLinks } from "./raw-links.ts";
import { refusePromiseOf } from "./refuse-promise.ts";
import type { Handler } from "./step-queue.ts";
import { thrownBy } from "./thrower.ts";
import type { VolatileImage } from "./volatile-image.ts";

/** The timers of a module without any, which is the common case. */
const noTimers: Instance["timers"] = new Map();

/** Record of a family on disk, at its path followed by `[]`: members below this key are never created again. */
export const forgottenBelowRecord = "forgotten below";

type NetworkLeaf = Extract<Blueprint, { readonly kind: "network" }>;
type SharedBlueprint = Extract<Blueprint, { readonly kind: "shared" }>;

/** The part of a volatile image that says which instances exist, and holds their states. */
type TreeImage = Pick<VolatileImage, "members" | "forgotten" | "states">;

/**
 * The module instances of one node. Creates them from the stack's blueprint and connects their ports. The tree changes
 * while the node runs: a family member is created on first use, and removed when its owner forgets it.
 */
export class InstanceTree {
  /** In the order of creation: top first. */
  readonly instances: Instance[] = [];
  /** The instances outside families. Routing of a message starts here. */
  readonly root: Scope = { keys: null, leaves: new Map(), families: new Map(), instances: [], byPath: new Map() };
  readonly top: Instance;
  readonly #machine: MachineContext;
  readonly #program: Program;
  readonly #copiesInitial: boolean;
  readonly #group: Group;
  readonly #shared = new Map<Blueprint, Instance>();
  #members: { readonly path: string; readonly key: number; readonly scope: Scope }[] = [];
  /** After boot, a new instance is started as soon as it is created. */
  #booted = false;

  constructor(machine: MachineContext, program: Program, options: RealNodeOptions) {
    const { nodes, freeze, isReal = false } = options;
    this.#copiesInitial = freeze && !isReal;
    this.#machine = machine;
    this.#program = program;
    this.#group = { self: machine.self, nodes };
    this.top = this.#build(program.blueprint, "", this.root, this.#group, null, false);
  }

  /** Creates the family members that have records on disk. */
  recoverMembers(): void {
    for (const path of this.#machine.disk.keys()) this.#memberAt(path);
  }

  /** Queues the `start` handler of every instance, the lowest first. */
  boot(): void {
    this.#booted = true;
    for (let at = this.instances.length - 1; at >= 0; at--) this.#start(this.instances[at]!);
  }

  at(path: string): Instance | undefined {
    for (const instance of this.instances) if (instance.path === path && !instance.dropped) return instance;
    return undefined;
  }

  save(): TreeImage {
    return {
      members: this.#members.map(({ path, key }) => [path, key]),
      forgotten: this.#families().map(([path, family]) => [path, family.forgottenBelow]),
      states: this.instances.map(({ path, state }) => [path, state]),
    };
  }

  /** Recreates the saved instances in their original order, with their states. No handler runs. */
  restore(image: TreeImage): void {
    for (const [path, key] of image.members) this.#memberAt(`${path}[${key}]`);
    // Recreate the shared modules that are still missing. A shared module outlives the family members that used it, so
    // recreating the members may not have recreated it.
    for (const [path] of image.states) {
      const one =
        this.at(path) === undefined ? sharedAt(this.#program, path, this.#group.nodes, this.#group.self) : undefined;
      if (one !== undefined) this.#buildShared(one.blueprint, path, one);
    }
    const order = new Map(image.states.map(([path], at) => [path, at]));
    this.instances.sort((one, other) => order.get(one.path)! - order.get(other.path)!);
    const families = new Map(this.#families());
    for (const [path, below] of image.forgotten) families.get(path)!.forget(below);
    this.#booted = true;
    for (const [path, state] of image.states) this.at(path)!.state = state;
  }

  /** Unlinks the instances of dropped family members. */
  remove(gone: ReadonlySet<Instance>): void {
    for (const { users } of this.instances)
      for (let at = users.length - 1; at >= 0; at--) if (gone.has(users[at]!.instance)) users.splice(at, 1);
    for (let at = this.instances.length - 1; at >= 0; at--)
      if (gone.has(this.instances[at]!)) this.instances.splice(at, 1);
    this.#members = this.#members.filter(({ scope }) => scope.dropped !== true);
  }

  #start(instance: Instance): void {
    if (instance.module.start !== undefined) this.#machine.queue.push(instance.module.start as Handler, instance, null);
    this.#machine.touched(instance);
  }

  /** Creates the instances of a stack, and returns the top one. */
  #build(
    blueprint: Blueprint,
    path: string,
    scope: Scope,
    group: Group,
    user: Instance | null,
    shared: boolean,
  ): Instance {
    if (blueprint.kind === "among")
      return this.#build(blueprint.one, path, scope, groupInside(blueprint, group), user, shared);
    if (blueprint.kind === "shared") return this.#buildShared(blueprint, path, group);
    if (blueprint.kind === "network")
      return this.#build(
        stack(rawLinks, {
          links: { ...blueprint, channel: blueprint.channel ?? path } as Bound<Links<unknown>>,
        }) as Blueprint & object,
        path,
        scope,
        group,
        user,
        shared,
      );
    assert(blueprint.kind === "module", "many(…) cannot be the top of a stack: put it below a module");
    try {
      return this.#buildModule(blueprint, path, scope, group, shared);
    } catch (thrown) {
      throw thrownBy(thrown, blueprint.module);
    }
  }

  #buildModule(
    { module, below }: Extract<Blueprint, { readonly kind: "module" }>,
    path: string,
    scope: Scope,
    group: Group,
    shared: boolean,
  ): Instance {
    const site: Site = { self: group.self, nodes: group.nodes };
    const initial = module.init(site);
    refusePromiseOf(initial, module.init, module.name);
    const instance: Instance = {
      path,
      keys: scope.keys,
      module,
      whenever: module.whenever,
      self: group.self,
      nodes: group.nodes,
      state: this.#copiesInitial ? copyInitial(initial) : initial,
      io: {},
      requests: {},
      users: [],
      shared,
      recordPosition: 0,
      logPosition: 0,
      settledWanted: false,
      touched: true,
      timers: "timer" in module.upon ? new Map() : noTimers,
      dropped: false,
    };
    this.instances.push(instance);
    scope.instances.push(instance);
    const ports: { [port: string]: unknown } = {};
    for (const [port, under] of Object.entries(below))
      ports[port] = this.#bind(instance, port, under, childPath(path, port), scope, group);
    makeIO(this.#machine, instance, ports, this.#copiesInitial);
    return instance;
  }

  #buildShared(blueprint: SharedBlueprint, path: string, group: Group): Instance {
    let instance = this.#shared.get(blueprint);
    if (instance === undefined) {
      // A shared instance lives as long as its node, even if its first user is a family member.
      instance = this.#build(blueprint.one, path.replace(/\[\d+\]/g, "[]"), this.root, group, null, true);
      this.#shared.set(blueprint, instance);
      if (this.#booted) this.#start(instance);
    }
    return instance;
  }

  #bind(user: Instance, port: string, under: Blueprint, path: string, scope: Scope, group: Group): unknown {
    if (under.kind === "network")
      return this.#bindNetwork(user, port, under, path.replace(/\[\d+\]/g, "[]"), path, scope, group);
    if (under.kind === "among" && under.one.kind === "network")
      return this.#bind(user, port, under.one, path, scope, groupInside(under, group));
    if (under.kind === "many") return this.#bindFamily(user, port, under, path, scope, group);
    const sharedBefore = this.#shared.size;
    const below = this.#build(under, path, scope, group, user, false);
    const joins: User = { instance: user, port, key: null };
    // If `#build` created no shared instance, this user joins an existing one. The list of users can't tell that,
    // because all earlier users may be gone.
    if (below.shared && this.#shared.size === sharedBefore && this.#booted) this.#join(below, joins);
    below.users.push(joins);
    return below.requests;
  }

  /** Runs `joined` of a shared module for a user created after boot. Only that user receives its indications. */
  #join(below: Instance, user: User): void {
    const { joined } = below.module;
    if (joined === undefined) return;
    const replay: Handler = (s, io) => {
      this.#machine.joining = user;
      joined(s, io);
      this.#machine.joining = null;
    };
    this.#machine.queue.push(replay, below, null);
  }

  #bindNetwork(
    user: Instance,
    port: string,
    leaf: NetworkLeaf,
    ownName: string,
    path: string,
    scope: Scope,
    group: Group,
  ): unknown {
    const { channels } = this.#program;
    const { hostIds } = group;
    const name = leaf.channel ?? ownName;
    const receiving = channels.numberOf(name);
    const channel = leaf.sends === null ? receiving : channels.numberOf(leaf.sends);
    const handler = user.module.upon[port]?.["deliver"];
    // Only the sending end of a one-way channel may have no handler.
    assert(
      handler !== undefined || leaf.sends !== null,
      `${user.module.name} has no handler for deliver on its port ${port}`,
    );
    if (handler !== undefined) {
      assert(
        !scope.leaves.has(receiving),
        `two network ports of one stack are named ${name}: give them different names`,
      );
      scope.leaves.set(receiving, { instance: user, handler: handler as Handler, key: null, path, hostIds });
    }
    const { keys } = scope;
    const machine = this.#machine;
    const { observe } = machine.host;
    if (observe === undefined && hostIds === undefined)
      return { send: (to: NodeId, body: unknown) => machine.send(to, channel, keys, body) };
    return {
      send: (node: NodeId, body: unknown) => {
        const to = hostIdOf(group, node);
        observe?.("request", path, "send", [to, body]);
        machine.send(to, channel, keys, body);
      },
    };
  }

  #bindFamily(
    user: Instance,
    port: string,
    under: Blueprint & { kind: "many" },
    path: string,
    scope: Scope,
    group: Group,
  ): unknown {
    const name = `${path.replace(/\[\d+\]/g, "[]")}[]`;
    const forgotten =
      (this.#machine.disk.get(`${path}[]`)?.records.get(forgottenBelowRecord) as number | undefined) ?? 0;
    const family = new Family(under.template, name, this.#program.channels, forgotten, (key) => {
      const keys = [...(scope.keys ?? []), key];
      const inside: Scope = {
        keys,
        leaves: new Map(),
        families: new Map(),
        byPath: new Map(),
        instances: [],
        owner: { family, key },
      };
      const memberPath = `${path}[${key}]`;
      if (under.template.kind === "network") {
        // A family of raw channels: its messages go straight to the owner, with the key first.
        const requests = this.#bindNetwork(user, port, under.template, name, memberPath, inside, group);
        for (const leaf of inside.leaves.values()) (leaf as { key: number | null }).key = key;
        this.#members.push({ path, key, scope: inside });
        return { scope: inside, requests: requests as Instance["requests"] };
      }
      const top = this.#build(under.template, memberPath, inside, group, user, false);
      top.users.push({ instance: user, port, key });
      this.#members.push({ path, key, scope: inside });
      if (this.#booted) for (let at = inside.instances.length - 1; at >= 0; at--) this.#start(inside.instances[at]!);
      return { scope: inside, requests: top.requests };
    });
    for (const number of family.channels) {
      const named = this.#program.channels.nameOf(number);
      assert(
        !scope.families.has(number),
        `two families of one stack receive ${named}: give their channels different names`,
      );
      scope.families.set(number, family);
    }
    scope.byPath.set(path, family);
    const each = (key: number): unknown => family.requests(key);
    return Object.assign(each, {
      forget: (key: number) => this.#machine.forget(user, path, key, family.forget(key)),
    });
  }

  /** The live families by path, outer ones first. */
  #families(): [string, Family][] {
    return [this.root, ...this.#members.map(({ scope }) => scope)].flatMap(({ byPath }) => [...byPath]);
  }

  /** Creates the family members that a path names, outermost first. */
  #memberAt(path: string): void {
    let scope: Scope | undefined = this.root;
    for (const match of path.matchAll(/\[(\d+)\]/g)) {
      const family: Family | undefined = scope?.byPath?.get(path.slice(0, match.index));
      if (family === undefined) return;
      scope = family.member(Number(match[1]));
    }
  }
}
