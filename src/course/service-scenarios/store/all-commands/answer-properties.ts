import { equal } from "../../../../model/index.ts";
import type { LeaseId } from "../../../../service/store/etcd/etcd-types.ts";
import type { ChangesRequest } from "../../../../service/store/leases/coordination-types.ts";
import type { AnyProperty } from "../../../../tools/checkers/index.ts";
import { outputDifference, spelledOut } from "../../../../tools/checkers/output-difference.ts";
import { askModel, changesRefusal, eventsOf, type StoreModelLimits, withoutKnownHash } from "../coordination-model.ts";
import { againstModel, type Call, latestOf, positionAt } from "./model-run.ts";

/** STORE1: the state machine is right, at every replica and after every snapshot. */
export const replicasFollowModel = (limits: StoreModelLimits): AnyProperty =>
  againstModel<{ readonly granted: Set<LeaseId> }>(limits, {
    id: "STORE1",
    name: "Answers of replicas",
    text: "Every replica answers each command of the log as the reference model does, and the store chooses no lease id twice.",
    init: () => ({ granted: new Set([0]) }),
    applied({ granted }, { node, version: { index, executions }, answers, isFirst }, report) {
      if (answers.length !== executions.length)
        return report.violated(`process ${node} applies other commands of index ${index} than the first replica did`);
      for (const [at, { command, answer }] of executions.entries()) {
        report.premise();
        if (!equal(answers[at], answer))
          report.violated(
            `process ${node} answers ${spelledOut(command)} wrongly: ${outputDifference(answers[at], answer)}`,
          );
        if (
          !isFirst ||
          command.kind !== "grant" ||
          answer.kind !== "lease" ||
          ("lease" in command && command.lease !== 0)
        )
          continue;
        if (granted.has(answer.lease)) report.violated(`process ${node} grants lease ${answer.lease} again`);
        granted.add(answer.lease);
      }
    },
  });

/** STORE2: what clients receive is linearizable. The log gives the order, so no search is needed. */
export const clientsFollowModel = (limits: StoreModelLimits): AnyProperty =>
  againstModel<{ readonly claimed: Set<string>; readonly hashes: Map<number, number> }>(limits, {
    id: "STORE2",
    name: "Answers to clients",
    text: "A command or a linearizable query gets the model's answer at a moment during the call. Other queries may be older.",
    init: () => ({ claimed: new Set(), hashes: new Map() }),
    followed(s, { call: { node, asked, from }, record }, report) {
      if (asked.kind === "execute" && record.kind === "outcome" && record.outcome.kind === "answer") {
        report.premise();
        const execution = { command: asked.command, answer: record.outcome.answer };
        const places = s.versions
          .slice(from + 1)
          .flatMap(({ index, executions }) =>
            executions.flatMap((one, at) =>
              equal([one.command, one.answer], [execution.command, execution.answer]) ? `${index} ${at}` : [],
            ),
          );
        const place = places.find((one) => !s.claimed.has(one));
        if (place !== undefined) return void s.claimed.add(place);
        report.violated(
          `process ${node} gets ${spelledOut(execution.answer)}, but no execution of its ${spelledOut(asked.command)} answers that`,
        );
      }
      if (asked.kind === "query" && record.kind === "result" && record.outcome.kind === "answer") {
        report.premise();
        const { result, index } = record.outcome;
        const position = positionAt(s, index);
        const due = askModel(s.versions[position]!.store, asked.query, limits);
        if (asked.consistency === "linearizable" && position < from)
          report.violated(
            `process ${node} reads at index ${index}, after a replica has applied ${s.versions[from]!.index}`,
          );
        else if (!equal(withoutKnownHash(result, s.hashes), due))
          report.violated(
            `process ${node} reads ${spelledOut(asked.query)} wrongly: ${outputDifference(withoutKnownHash(result, s.hashes), due)}`,
          );
      }
    },
  });

/** The request that continues a watch after the events that it has delivered. */
export const restOf = ({ followed }: Call, request: ChangesRequest): ChangesRequest => ({
  ...request,
  after: followed.findLast((record) => record.kind === "changed")?.until ?? request.after,
});

/** STORE3: watches are ordered, complete and exact. */
export const watchesFollowModel = (limits: StoreModelLimits): AnyProperty =>
  againstModel(limits, {
    id: "STORE3",
    name: "Watch events",
    text: "A watch delivers exactly the model's changes of its keys. The store ends a watch only if its revision is not available.",
    init: () => ({}),
    followed(s, { call, record }, report) {
      const { node, asked, from, followed } = call;
      if (asked.kind !== "watch") return;
      const rest = restOf(call, asked.request);
      if (record.kind === "changed") {
        report.premise();
        const { events, until } = record;
        // If a compaction happens between a change and the delivery of its event, the event may lack the key's previous
        // value.
        const due = eventsOf({ ...latestOf(s), compacted: 0 }, rest, until).map(({ previous, ...event }, at) => {
          const mayLack = s.versions.some(({ store }) => store.compacted === event.revision);
          return previous === undefined || (mayLack && events[at]?.previous === undefined)
            ? event
            : { ...event, previous };
        });
        if (until <= rest.after || until > latestOf(s).revision)
          report.violated(`the watch of process ${node} goes from revision ${rest.after} to ${until}`);
        else if (!equal(events, due))
          report.violated(
            `the watch of process ${node} gets wrong events up to revision ${until}: ${outputDifference({ events }, { events: due })}`,
          );
      }
      if (record.kind !== "ended" || followed.some(({ kind }) => kind === "release")) return;
      if (!s.versions.slice(from).some(({ store }) => equal(changesRefusal(store, rest), record.ending)))
        report.violated(
          `the watch of process ${node} after revision ${rest.after} ends with ${spelledOut(record.ending)}`,
        );
    },
  });
