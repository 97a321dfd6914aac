import { assert, clone, type NodeId, type Signed } from "../../model/index.ts";
import { takeCheckpoint } from "./checkpoints.ts";
import type { Batch, Order, Reply, Request } from "./messages.ts";
import {
  convincesPrimary,
  type LastReply,
  multicast,
  type PbftIO,
  type PbftState,
  primaryOf,
  type Replicated,
  type Settings,
  type Slot,
  slotAt,
  timeRequests,
  type Vote,
  type Waiting,
} from "./state.ts";
import { store } from "./storage.ts";
import { addVoucher, vouchersOf } from "./vouchers.ts";

/** Whether a client made a request: the primary could invent one otherwise. */
const isGenuine = (io: PbftIO, request: Signed<Request<unknown>>): boolean =>
  request.signer === request.body.client && io.verify(request);

/** A request comes from its client, or (`from`) from a backup that wants the primary to see it. */
export const receiveRequest = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  request: Signed<Request<unknown>>,
  from: NodeId | null,
): void => {
  const { client, timestamp } = request.body;
  const last = s.replicated.replies.get(client);
  if (last !== undefined && timestamp < last.timestamp) return;
  const isTransferable = settings.isTransferable(request);
  // A faulty backup could spoil the codes for the other backups, which would then refuse the batch of a correct primary.
  if (!((from === null || isTransferable) && isGenuine(io, request))) {
    if (from !== null && last?.timestamp !== timestamp && countVoucher(s, io, settings, request, from)) return;
    return io.note("refuses a request whose client can't be verified", client);
  }
  if (last?.timestamp === timestamp) {
    // Executed already: the reply was lost, or came from too few.
    if (from === null) reply(s, io, client, last);
    return;
  }
  const isPrimary = s.isInView && primaryOf(settings, s.view) === io.self;
  if (!isPrimary && !isTransferable) {
    multicast(settings, io, { kind: "request", request });
    countVoucher(s, io, settings, request, io.self);
    return;
  }
  keepWaiting(s, io, settings, { request });
  if (isPrimary || !s.isInView || from !== null) return;
  io.replicas.send(primaryOf(settings, s.view), { kind: "request", request });
  timeRequests(s, io, settings);
};

/**
 * Counts a replica that vouches for a request, and returns whether enough do. Then the primary orders the request even if
 * it can't verify it, so these replicas may time it.
 */
const countVoucher = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  request: Signed<Request<unknown>>,
  voucher: NodeId,
): boolean => {
  addVoucher(s, settings, voucher, request);
  const vouchers = vouchersOf(s, settings, request);
  if (vouchers === null) return false;
  if (primaryOf(settings, s.view) === io.self || vouchers.includes(io.self)) {
    keepWaiting(s, io, settings, { request, isVouchedFor: true });
    timeRequests(s, io, settings);
  }
  return true;
};

const reply = (s: PbftState, io: PbftIO, client: NodeId, { timestamp, outcome }: LastReply): void =>
  io.up.reply(io.sign<Reply<unknown>>({ client, view: s.view, timestamp, outcome }));

/** Keeps the latest request of a client until it is executed. */
const keepWaiting = (s: PbftState, io: PbftIO, settings: Settings, arrived: Omit<Waiting, "isProposed">): void => {
  const { client, timestamp } = arrived.request.body;
  const before = s.waiting.get(client);
  if (before === undefined && s.waiting.size >= settings.clientsMax) return io.note("too many requests wait");
  const isKnown = before?.request.body.timestamp === timestamp;
  if (before !== undefined && before.request.body.timestamp > timestamp) return;
  // The client may have signed what had only message authentication codes before.
  if (isKnown && (convincesPrimary(settings, before) || !convincesPrimary(settings, arrived))) return;
  // A new request joins the end of the queue: backups time the oldest one.
  if (!isKnown) s.waiting.delete(client);
  s.waiting.set(client, { ...arrived, isProposed: isKnown && before.isProposed });
};

/** The requests for the next batch: at least one, and no more than fit. */
const nextBatch = (s: PbftState, { batchSizeMax, sizeOf }: Settings): Batch<unknown> => {
  const batch: Signed<Request<unknown>>[] = [];
  let size = 0;
  for (const waiting of s.waiting.values()) {
    if (waiting.isProposed) continue;
    size += sizeOf(waiting.request.body.operation);
    if (batch.length > 0 && size > batchSizeMax) break;
    waiting.isProposed = true;
    batch.push(waiting.request);
  }
  return batch;
};

/** Whether the primary may give out another number. While a few are under way, requests gather for the next batch. */
const mayPropose = (s: PbftState, io: PbftIO, settings: Settings): boolean =>
  s.isInView &&
  s.waiting.size > 0 &&
  primaryOf(settings, s.view) === io.self &&
  s.proposed - s.executed < settings.pipelineMax &&
  s.proposed < s.stable.sequence + settings.windowSize;

const unproposed = ({ waiting }: PbftState): number => {
  let count = 0;
  for (const { isProposed } of waiting.values()) if (!isProposed) count++;
  return count;
};

/** Whether there is nothing for the primary to propose. */
export const isIdle = (s: PbftState, io: PbftIO, settings: Settings): boolean =>
  !mayPropose(s, io, settings) || unproposed(s) === 0;

/** Whether the primary waits a moment for a larger batch. */
const gathers = (s: PbftState, io: PbftIO, { gatherMs }: Settings): boolean => {
  const count = unproposed(s);
  if (gatherMs === 0 || count === 0 || count >= s.lastBatch) return false;
  if (!s.isGathering) io.timers.gather.set(gatherMs);
  s.isGathering = true;
  return true;
};

/** The primary gives all requests that wait, and have no number, the next one. */
export const propose = (s: PbftState, io: PbftIO, settings: Settings): void => {
  while (mayPropose(s, io, settings) && !gathers(s, io, settings)) {
    const batch = nextBatch(s, settings);
    if (batch.length === 0) return;
    s.lastBatch = batch.length;
    if (s.isGathering) io.timers.gather.cancel();
    s.isGathering = false;
    const sequence = ++s.proposed;
    const slot = slotAt(s, settings, sequence);
    assert(slot !== null, "the primary assigns sequence numbers between the watermarks");
    const order = orderOf(io, s.view, sequence, settings.digestOf(batch));
    slot.batches.set(order.body.digest, { batch, isGenuine: true });
    // After a restart this replica starts another view, so it need not remember the number that it gave.
    io.early(() => multicast(settings, io, { kind: "pre-prepare", order, batch }));
    acceptOrder(s, io, settings, order);
  }
};

/** An order of this replica as the primary, signed. */
export const orderOf = (io: PbftIO, view: number, sequence: number, digest: string): Signed<Order> =>
  io.sign<Order>({ phase: "pre-prepare", view, sequence, digest });

/** Whether an order was signed by the primary of its view. */
export const isValidOrder = (io: PbftIO, settings: Settings, order: Signed<Order>): boolean =>
  order.body.phase === "pre-prepare" && order.signer === primaryOf(settings, order.body.view) && io.verify(order);

/** Whether the start of this view leaves a number open for a batch. A replica that is behind has slots before that start. */
export const fitsNewView = ({ newView }: PbftState, { sequence, digest }: Order): boolean =>
  newView === null ||
  (newView.body.changes.every(({ body }) => body.stable.sequence < sequence) &&
    newView.body.orders.every(({ body }) => body.sequence !== sequence || body.digest === digest));

/** Pre-prepare: the primary orders a batch. Any replica may pass it on. */
export const receivePrePrepare = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  order: Signed<Order>,
  batch: Batch<unknown>,
): void => {
  const { view, sequence, digest } = order.body;
  const slot = s.isInView && view === s.view ? slotAt(s, settings, sequence) : null;
  if (slot === null || !fitsNewView(s, order.body)) return;
  if (slot.order !== null && slot.order.body.digest !== digest) return;
  if (slot.order !== null && slot.batches.get(digest)?.isGenuine) return;
  if (settings.digestOf(batch) !== digest || !isValidOrder(io, settings, order))
    return io.note("refuses what the primary did not order", sequence);
  // The orders of a new view follow from certificates, so correct replicas have verified their requests.
  const isVerified =
    slot.batches.get(digest)?.isGenuine || s.newView?.body.orders.some(({ body }) => body.sequence === sequence);
  const isProven = (request: Signed<Request<unknown>>): boolean =>
    isGenuine(io, request) || vouchersOf(s, settings, request) !== null;
  slot.batches.set(digest, { batch, isGenuine: isVerified || batch.every(isProven) });
  acceptOrder(s, io, settings, order);
};

/** A backup takes one order for each number in a view. */
export const acceptOrder = (s: PbftState, io: PbftIO, settings: Settings, order: Signed<Order>): void => {
  const slot = slotAt(s, settings, order.body.sequence);
  if (slot === null) return;
  slot.order ??= order;
  advance(s, io, settings, slot);
};

/** Prepare: another backup accepted a batch. */
export const receivePrepare = (s: PbftState, io: PbftIO, settings: Settings, order: Signed<Order>): void => {
  const { phase, view, sequence } = order.body;
  const isBackup = settings.replicas.includes(order.signer) && order.signer !== primaryOf(settings, view);
  if (phase !== "prepare" || view !== s.view || !isBackup || order.signer === io.self) return;
  const slot = slotAt(s, settings, sequence);
  // Later ones would prove nothing new.
  if (slot === null || slot.isPrepared || slot.prepares.some(({ signer }) => signer === order.signer)) return;
  if (!io.verify(order)) return;
  slot.prepares.push(order);
  advance(s, io, settings, slot);
};

/** Commit: another replica knows that a batch is prepared. */
export const receiveCommit = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  from: NodeId,
  { view, sequence, digest }: { readonly view: number; readonly sequence: number; readonly digest: string },
): void => {
  const slot = view === s.view ? slotAt(s, settings, sequence) : null;
  if (slot === null || slot.commits.some((commit) => commit.from === from)) return;
  slot.commits.push({ from, view, digest });
  advance(s, io, settings, slot);
};

/** A replica has the batch of an order that came without it, in a new view. */
export const receiveBatch = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  sequence: number,
  batch: Batch<unknown>,
): void => {
  const slot = s.slots.get(sequence);
  const wanted = slot === undefined ? [] : [slot.order?.body.digest, claimedDigest(slot, settings)];
  if (slot === undefined || wanted.every((one) => one == null || slot.batches.has(one))) return;
  const digest = settings.digestOf(batch);
  if (!wanted.includes(digest)) return;
  // Its order follows from a certificate, or it was executed: correct replicas have verified the requests.
  slot.batches.set(digest, { batch, isGenuine: true });
  advance(s, io, settings, slot);
  execute(s, io, settings);
};

/** Whether a prepare or a commit counts for an order. */
const isVoteFor = (vote: Vote, { view, digest }: Order): boolean => vote.view === view && vote.digest === digest;

/** Goes as far with a sequence number as the messages allow: accepted, prepared, committed, executed. */
export const advance = (s: PbftState, io: PbftIO, settings: Settings, slot: Slot): void => {
  const { order, sequence } = slot;
  if (order === null || !s.isInView) return;
  const { digest, view } = order.body;
  assert(
    view === s.view && order.body.sequence === sequence,
    "a slot holds an order for its number and the current view",
  );
  const known = slot.batches.get(digest);
  if (known === undefined) return;
  const agreeing = (): Signed<Order>[] => slot.prepares.filter(({ body }) => isVoteFor(body, order.body));
  // A client may give message authentication codes that only some replicas can check. The primary and f backups vouch for
  // its request: one of them is correct.
  if (!known.isGenuine && agreeing().length >= settings.f) known.isGenuine = true;
  if (!slot.isAccepted && known.isGenuine) {
    slot.isAccepted = true;
    timeRequests(s, io, settings);
    store(slot, io, { kind: "accepted", order, batch: known.batch });
    if (primaryOf(settings, view) !== io.self) {
      const prepare = io.sign<Order>({ phase: "prepare", view, sequence, digest });
      slot.prepares.push(prepare);
      multicast(settings, io, { kind: "prepare", order: prepare });
    }
  }
  // Prepared: the order and 2f prepares of backups agree, so a quorum stands behind this batch in this view.
  const prepares = agreeing();
  if (slot.isAccepted && !slot.isPrepared && 1 + prepares.length >= settings.quorum) {
    slot.isPrepared = true;
    slot.certificate = { order, prepares };
    store(slot, io, { kind: "prepared", certificate: slot.certificate });
    slot.commits.push({ from: io.self, view, digest });
    multicast(settings, io, { kind: "commit", view, sequence, digest });
  }
  execute(s, io, settings);
};

/** What f + 1 replicas say that they have executed: one of them is correct. */
export const claimedDigest = ({ claims }: Slot, { f }: Settings): string | null =>
  claims.find(({ digest }) => claims.filter((other) => other.digest === digest).length > f)?.digest ?? null;

const committedDigest = (slot: Slot, settings: Settings): string | null => {
  const order = slot.isPrepared ? slot.order!.body : null;
  const isCommitted =
    order !== null && slot.commits.filter((commit) => isVoteFor(commit, order)).length >= settings.quorum;
  return isCommitted ? order.digest : claimedDigest(slot, settings);
};

/** Another replica has executed a batch. This one may be outside of the view in which the others agreed on it. */
export const receiveExecuted = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  from: NodeId,
  { sequence, digest }: { readonly sequence: number; readonly digest: string },
): void => {
  const slot = sequence > s.executed ? slotAt(s, settings, sequence) : null;
  if (slot === null || slot.claims.some((claim) => claim.from === from)) return;
  slot.claims.push({ from, digest });
  if (claimedDigest(slot, settings) === digest && !slot.batches.has(digest))
    io.replicas.send(from, { kind: "fetch-batch", sequence, digest });
  execute(s, io, settings);
};

/** Executes what is committed, in the order of the sequence numbers. */
export const execute = (s: PbftState, io: PbftIO, settings: Settings): void => {
  for (;;) {
    const slot = s.slots.get(s.executed + 1);
    const digest = slot === undefined ? null : committedDigest(slot, settings);
    const known = digest === null ? undefined : slot?.batches.get(digest);
    if (slot === undefined || known === undefined) return;
    s.executed++;
    assert(slot.sequence === s.executed, "batches are executed in the order of their sequence numbers");
    assert(s.executed <= s.stable.sequence + settings.windowSize, "no batch above the high watermark is executed");
    slot.executedAs = digest;
    const { batch } = known;
    for (const [place, request] of batch.entries()) executeRequest(s, io, settings, request.body, place);
    timeRequests(s, io, settings, true);
    if (s.executed % settings.checkpointEvery === 0) takeCheckpoint(s, io, settings);
    if (s.executed <= s.stable.sequence) s.slots.delete(slot.sequence);
  }
};

const executeRequest = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  { client, timestamp, operation }: Request<unknown>,
  place: number,
): void => {
  const { replicated, executed: sequence } = s;
  const last = replicated.replies.get(client);
  if ((s.waiting.get(client)?.request.body.timestamp ?? Infinity) <= timestamp) s.waiting.delete(client);
  // A request that got two numbers is executed once.
  if (last !== undefined && last.timestamp >= timestamp) return;
  if (timestamp > sequence) return reply(s, io, client, { timestamp, outcome: { kind: "ahead" } });
  if (last === undefined && timestamp <= replicated.forgotten)
    return reply(s, io, client, { timestamp, outcome: { kind: "forgotten" } });
  const result = clone(settings.application.apply(replicated.application, operation, { sequence, place }));
  const outcome = { kind: "result", result } as const;
  remember(replicated, settings, client, {
    timestamp,
    outcome: settings.isKept(result) ? outcome : { kind: "forgotten" },
  });
  io.note("executes", sequence, operation);
  reply(s, io, client, { timestamp, outcome });
};

/** Keeps the last reply of each client, and forgets the client that was silent for longest if there are too many. */
const remember = (replicated: Replicated, { clientsMax }: Settings, client: NodeId, reply: LastReply): void => {
  const { replies } = replicated;
  replies.delete(client);
  replies.set(client, reply);
  if (replies.size <= clientsMax) return;
  const [[oldest, { timestamp }]] = replies as unknown as [[NodeId, LastReply]];
  replies.delete(oldest);
  replicated.forgotten = Math.max(replicated.forgotten, timestamp);
};
