import { describe, equal, type NodeId } from "../../../../../model/index.ts";
import { isAccessRefusal, type Principal } from "../../../../../service/replication/access-control.ts";
import type { AccessCommand } from "../../../../../service/store/auth/access-types.ts";
import type { AnyProperty } from "../../../../../tools/checkers/index.ts";
import { againstModel, type Call, type ModelCheck, type ModelRun, positionAt } from "../../all-commands/model-run.ts";
import { askModel, type StoreModelLimits, withoutKnownHash } from "../../coordination-model.ts";
import { afterChange, type ModelRules, modelRefusal, noRules, type Sender } from "./access-model.ts";

/** The certificate of each client, and the principal that replicas stamp on its requests. */
export type Senders = ReadonlyMap<NodeId, Sender & { readonly principal: Principal }>;

/** The rules after each of the model's `versions`. */
type WithRules = ModelRun & { readonly rules: ModelRules[] };

const textOf = (value: unknown): string => describe(value, 400);

const accessRefusalIn = (reply: unknown): unknown => {
  const { why } = reply as { readonly why?: unknown };
  return isAccessRefusal(why) ? why : null;
};

/** A property that knows the rules at every index. `onCommand` sees each command with the rules before it. */
const withRules = (
  limits: StoreModelLimits,
  check: Omit<ModelCheck<Pick<WithRules, "rules">>, "init" | "applied">,
  onCommand?: (rules: ModelRules, execution: ModelRun["versions"][number]["executions"][number]) => string | null,
): AnyProperty =>
  againstModel(limits, {
    ...check,
    init: () => ({ rules: [noRules] }),
    applied(s, { version, isFirst }, report) {
      if (!isFirst) return;
      let rules = s.rules.at(-1)!;
      for (const execution of version.executions) {
        const fault = onCommand?.(rules, execution);
        if (fault !== undefined && rules.isEnabled) report.premise();
        if (fault) report.violated(fault);
        if ((execution.answer.kind as string) === "access")
          rules = afterChange(rules, (execution.command as unknown as AccessCommand).change);
      }
      s.rules.push(rules);
    },
  });

/**
 * ACC1: a command is refused exactly if its sender lacks a right. That a refused command changes nothing follows from
 * STORE1.
 */
export const commandsFollowRights = (limits: StoreModelLimits, senders: Senders): AnyProperty =>
  withRules(
    limits,
    {
      id: "ACC1",
      name: "Rights of commands",
      text: "A command is refused exactly if its sender lacks a right at its place in the log.",
      followed({ versions }, { call: { node, asked, from }, record }, report) {
        if (asked.kind !== "execute" || record.kind !== "outcome" || record.outcome.kind !== "answer") return;
        const own = [senders.get(node)!.principal, asked.command, record.outcome.answer];
        const executions = versions.slice(from + 1).flatMap((version) => version.executions);
        if (!executions.some(({ principal, command, answer }) => equal([principal, command, answer], own)))
          report.violated(`process ${node} gets an answer to ${textOf(asked.command)} that was not made for its user`);
      },
    },
    (rules, { principal, command, answer, before }) => {
      const sender = [...senders.values()].find((one) => one.principal === principal);
      if (sender === undefined) return `${textOf(command)} has no sender`;
      const due = modelRefusal(rules, before, sender, command);
      return accessRefusalIn(answer) === due
        ? null
        : `${sender.user} gets ${textOf(answer)} for ${textOf(command)}, but the model says: ${due ?? "permitted"}`;
    },
  );

/** ACC2: a query is refused exactly if its sender lacks a right. */
export const queriesFollowRights = (limits: StoreModelLimits, senders: Senders): AnyProperty =>
  withRules(limits, {
    id: "ACC2",
    name: "Rights of queries",
    text: "A query is refused exactly if its sender lacks a right in the state that it reads, and otherwise gets the model's result.",
    followed(s, { call: { node, asked }, record }, report) {
      if (asked.kind !== "query" || record.kind !== "result" || record.outcome.kind !== "answer") return;
      const { result, index } = record.outcome;
      const position = positionAt(s, index);
      const rules = s.rules[position]!;
      const { store } = s.versions[position]!;
      if (rules.isEnabled) report.premise();
      const why = modelRefusal(rules, store, senders.get(node)!, asked.query);
      const due =
        why === null ? askModel(store, asked.query, limits) : { kind: "refused", why, revision: store.revision };
      if (!equal(withoutKnownHash(result, new Map()), due))
        report.violated(`process ${node} reads ${textOf(asked.query)} as ${textOf(result)}, not ${textOf(due)}`);
    },
  });

const refusalOfWatch = ({ rules, versions }: WithRules, senders: Senders, { node, asked }: Call, position: number) =>
  asked.kind === "watch"
    ? modelRefusal(rules[position]!, versions[position]!.store, senders.get(node)!, asked.request)
    : null;

/** ACC3: a watch shows only changes that its user may read. */
export const watchesFollowRights = (limits: StoreModelLimits, senders: Senders): AnyProperty =>
  withRules(limits, {
    id: "ACC3",
    name: "Rights of watches",
    text: "A watch shows a change only if its user may read the keys at some time after that change, and is refused only without that right.",
    followed(s, { call, record }, report) {
      if (call.asked.kind !== "watch") return;
      const later = s.versions.map((_version, position) => position).slice(call.from);
      const hadVerdict = (why: unknown, revision: number): boolean =>
        later.some((at) => s.versions[at]!.store.revision >= revision && refusalOfWatch(s, senders, call, at) === why);
      const last = record.kind === "changed" ? record.events.at(-1) : undefined;
      const why = record.kind === "ended" ? accessRefusalIn(record.ending) : null;
      if (last === undefined && why === null) return;
      report.premise();
      if (!hadVerdict(why, last?.revision ?? 0))
        report.violated(`the watch of process ${call.node} gets ${textOf(record)}, against the rights of its user`);
    },
  });

/** ACC4: a watch ends when its user loses the right to it. */
export const watchesEndWithRights = (limits: StoreModelLimits, senders: Senders): AnyProperty =>
  withRules(limits, {
    id: "ACC4",
    name: "End of watches",
    text: "A watch eventually ends if its user has lost the right to it, even if its keys never change.",
    followed(_s, { call, record }, report) {
      if (call.asked.kind === "watch" && record.kind === "ended" && accessRefusalIn(record.ending) !== null)
        report.premise();
    },
    pending(s) {
      const call = [...s.calls.values()].find((one) => refusalOfWatch(s, senders, one, s.versions.length - 1) !== null);
      return call === undefined ? null : `a watch of process ${call.node} goes on without its right`;
    },
  });
