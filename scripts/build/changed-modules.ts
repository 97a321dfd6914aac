// Known bugs that wrap a module instead of changing one of its rules: the line of the correct protocol that the bug undoes,
// and the line that would do the same.
import type { ChangedRule } from "../../src/tools/reports/known-bug.ts";

const changed = (file: string, text: string, wrong: string, about?: string): ChangedRule => ({
  ...(about === undefined ? {} : { about }),
  correct: { file: `src/${file}`, text },
  wrong,
});

const acceptorMemory = "disk: { promised: noBallot, accepted: null }";
const forgetsPromise = changed(
  "course/textbook/consensus/paxos/acceptor.ts",
  acceptorMemory,
  "state: { promised: noBallot, accepted: null } // a crash clears it",
  "An acceptor keeps its promise and its vote on disk.",
);
const broadcast = (strength: string): ChangedRule =>
  changed(
    "course/textbook/convergence/operation-based.scenario.ts",
    "(rules.broadcast ?? ((asked) => asked))",
    `(() => "${strength}")`,
    "Operations travel by the broadcast that was asked for.",
  );

const watchWithout = (option: string): ChangedRule =>
  changed(
    "service/store/watch/watch-polling.ts",
    "const next = { ...request, after, skip: result.skip ?? 0 };",
    `const next = { ...request, after, skip: result.skip ?? 0, ...(result.skip && { ${option}: undefined }) };`,
    "A watch continues with all its options.",
  );

const changeAtStepDown = (wrong: string): ChangedRule =>
  changed(
    "service/consensus/raft/pending-requests.ts",
    'if (change !== null) io.up.refused(change.id, "outcome unknown", s.leader);',
    wrong,
    "A leader that steps down ends its membership change, which the next leader may complete.",
  );

/** By the id of the bug. */
export const changedModules: { readonly [bug: string]: readonly ChangedRule[] } = {
  "paxos/P1": [forgetsPromise],
  "consensus/paxos/forgets-promise": [forgetsPromise],
  "paxos/P7": [
    { ...forgetsPromise, wrong: `${acceptorMemory} // cleared 100 ms after the last message of a proposer` },
  ],
  "register/quorums-that-miss": [
    changed(
      "course/textbook/registers/regular-register.scenario.ts",
      "waitsFor = (members) => members",
      "waitsFor = (members) => members - 1",
      "How many processes of a write quorum a writer waits for.",
    ),
  ],
  "register/half-is-majority": ["isRead", "isWrite"].map((name) =>
    changed(
      "course/textbook/registers/quorums.ts",
      `${name}: (members, all) => members.length >= majorityOf(all.length)`,
      `${name}: (members, all) => 2 * members.length >= all.length`,
    ),
  ),
  "membership/M7": [
    changed(
      "service/consensus/raft/raft.ts",
      "s.currentTerm = termAndVote.value.term;\n  s.votedFor = termAndVote.value.votedFor;",
      "s.currentTerm = 0;\ns.votedFor = null; // and the log is empty",
      "A restarted server reads its term, its vote and its log from disk.",
    ),
  ],
  "membership/snapshot-has-present-members": [
    changed(
      "service/consensus/raft/snapshot-store.ts",
      "const configuration = configurationAt(s, index);",
      "const configuration = configurationOfServer(s);",
    ),
  ],
  "membership/keeps-members-at-install": [
    changed(
      "service/consensus/raft/snapshot-store.ts",
      "s.configurations = [{ index: lastIncludedIndex, configuration }, ...later];",
      "s.configurations = [{ index: lastIncludedIndex, configuration: configurationOfServer(s) }];",
    ),
  ],
  "membership/voters-of-file-at-restart": [
    changed(
      "service/consensus/raft/log.ts",
      "const configuration = snapshot.value?.head.configuration ?? configurationOf(voters ?? io.nodes, learners);",
      "const configuration = configurationOf(io.nodes, []);",
    ),
  ],
  "reads/any-answer-confirms": [
    changed(
      "service/consensus/raft/replication.ts",
      "progress.roundAcknowledged = reply.round;",
      "progress.roundAcknowledged = leading.round;",
      "An answer confirms the reads that came before its question, and no later ones.",
    ),
  ],
  "reads/lease-after-transfer": [
    changed(
      "service/consensus/raft/leadership-transfer.ts",
      "leading.leaseForfeited = true;",
      "leading.leaseForfeited = false;",
      "A leader that hands over gives up its lease.",
    ),
  ],
  "raft/counts-applied-bytes": [
    changed(
      "service/consensus/raft/proposals.ts",
      "leading.tailBytes += settings.bytesOf(command);",
      "leading.tailBytes += settings.bytesOf(command) + 1;",
      "Bytes of commands that are not applied yet. Applying a command subtracts its size.",
    ),
  ],
  "raft/counts-refused-reads": [
    changed(
      "service/consensus/raft/pending-requests.ts",
      "s.readsOpen -= ids.length;",
      "",
      "Refused reads are no longer pending.",
    ),
  ],
  "raft/claims-disk-space": [
    changed(
      "service/consensus/raft/disk-space.ts",
      "hasSpace = s.noSpace === null && s.damage === undefined",
      "hasSpace = true",
      "A voter says whether it has space.",
    ),
  ],
  "pbft/quorum-2f": [
    changed(
      "service/consensus/pbft/replica.ts",
      "quorum: Math.floor((replicas.length + f) / 2) + 1",
      "quorum: 2 * f",
      "Any two quorums share a correct replica.",
    ),
  ],
  "pbft/new-view-forgets": [
    changed(
      "service/consensus/pbft/view-change.ts",
      "io.sign<ViewChange>({ view, stable: s.stable, proof: s.proof, prepared })",
      "io.sign<ViewChange>({ view, stable: s.stable, proof: s.proof, prepared: [] })",
      "A view change lists the prepared batches, which the new view must order again.",
    ),
  ],
  "pbft/view-change-without-certificates": [
    changed(
      "service/consensus/pbft/view-change.ts",
      "return isAuthentic(io, settings, change) && hasValidCertificates(io, settings, change.body);",
      "return isAuthentic(io, settings, change);",
      "A view change must prove that its batches were prepared.",
    ),
  ],
  "pbft/counts-any-vote": [
    changed(
      "service/consensus/pbft/normal-case.ts",
      "vote.view === view && vote.digest === digest",
      "vote.view === view",
      "A prepare or a commit counts only for the batch that it names.",
    ),
  ],
  "pbft/second-pre-prepare": [
    changed(
      "service/consensus/pbft/normal-case.ts",
      "if (slot.order !== null && slot.order.body.digest !== digest) return;",
      "if (slot.order !== null && slot.order.body.digest !== digest) forgetOrder(slot, view + 1);",
      "A backup accepts one batch for each view and sequence number.",
    ),
  ],
  "pbft/checkpoint-without-quorum": [
    changed(
      "service/consensus/pbft/checkpoints.ts",
      "if (proof.length >= settings.quorum)",
      "if (proof.length >= 1)",
      "A checkpoint is stable once a quorum has signed it.",
    ),
  ],
  "pbft/believes-first-reply": [
    changed(
      "service/consensus/pbft/client.ts",
      "replyQuorum: f + 1",
      "replyQuorum: 1",
      "One of f + 1 equal replies comes from a correct replica.",
    ),
  ],
  "service/counts-answered-requests": [
    changed(
      "service/replication/replica/forwarding.ts",
      "f.pending.delete(id);",
      "",
      "An answered request is no longer pending.",
    ),
  ],
  "service/counts-answered-bytes": [
    changed(
      "service/replication/replica/forwarding.ts",
      "f.bytes -= one.bytes;",
      "",
      "Bytes of answered requests are not pending.",
    ),
  ],
  "service/counts-refused-commands": [
    changed(
      "service/replication/replica/proposals.ts",
      'if (waiting.kind === "execute") endFlight(s, io, waiting);',
      "",
      "Refused commands are no longer pending.",
    ),
  ],
  "requests/any-leader-completes-transfer": [
    changed(
      "service/replication/replica/operations.ts",
      "if (to === s.leader)",
      "if (to !== undefined && s.leader !== null && s.leader !== io.self)",
      "A transfer succeeds when its target leads.",
    ),
  ],
  "requests/late-transfer-refused": [
    changed(
      "service/consensus/raft/leadership-transfer.ts",
      'sent ? "outcome unknown" : "lags"',
      '"lags"',
      "A successor that was told to start an election may still do so.",
    ),
  ],
  "requests/change-refused-too-late": [
    changeAtStepDown('if (change !== null) io.up.refused(change.id, "not leader", s.leader);'),
  ],
  "requests/change-unanswered": [changeAtStepDown("")],
  "requests/follower-waits-for-old-leader": [
    changed(
      "service/consensus/raft/roles.ts",
      "refuseAsked(s, io);",
      "",
      "When the leader changes, a follower refuses the reads that wait for its reply.",
    ),
  ],
  "requests/read-waits-for-removed-voter": [
    changed(
      "service/consensus/raft/membership.ts",
      "confirmReads(s, io, settings);",
      "",
      "With a new configuration, the replies so far may be a quorum.",
    ),
  ],
  "requests/commands-unanswered": [
    changed(
      "service/replication/replica/leadership.ts",
      "[...s.proposed.values(), ...s.waiting.values()]",
      "[...s.proposed.values()]",
      "A leader that steps down redirects every client with a pending command.",
    ),
  ],
  "watch/forgets-filter": [watchWithout("only")],
  "watch/forgets-previous": [watchWithout("previous")],
  "lease/restores-time-ahead": [
    changed(
      "service/replication/replica/snapshots.ts",
      "s.committedMs = Math.max(s.committedMs, timeMs);",
      "s.committedMs = Math.max(s.committedMs, timeMs) + 5;",
      "A restored snapshot has the service time of its last entry.",
    ),
  ],
  "key-value/deletes-end": [
    changed(
      "service/store/kv/span.ts",
      'return { from: key, end: end === "\\0" ? null : end };',
      'return { from: key, end: end === "\\0" ? null : end + "\\0" };',
      "The end of a range does not belong to the range.",
    ),
  ],
  "key-value/version-off-by-one": [
    changed(
      "service/store/kv/conditions.ts",
      'if (relation === "=") return is === value;',
      'if (relation === "=") return is === value + 1;',
    ),
  ],
  "crdt/V8": [broadcast("reliable")],
  "crdt/operations-over-best-effort": [broadcast("best-effort")],
};
