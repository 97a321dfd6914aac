import { assert, clone, type NodeId, type Signed } from "../../../model/index.ts";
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

/** Whether a request was made by its client. Without this check the primary could invent requests. */
const isGenuine = (io: PbftIO, request: Signed<Request<unknown>>): boolean =>
  request.signer === request.body.client && io.verify(request);

/** Handles a request from its client (`from` is null), or from a replica that forwards it. */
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
  // Trust authentication codes only if they come directly from the client. A faulty backup that forwards a request
  // could corrupt the codes for the other backups, which would then refuse the batch of a correct primary.
  if (!((from === null || isTransferable) && isGenuine(io, request))) {
    if (from !== null && last?.timestamp !== timestamp && countVoucher(s, io, settings, request, from)) return;
    return io.note("refuses a request whose client can't be verified", client);
  }
  if (last?.timestamp === timestamp) {
    // A retry of an executed request: the client has not received enough replies.
    if (from === null) reply(s, io, client, last);
    return;
  }
  const isPrimary = s.isInView && primaryOf(settings, s.view) === io.self;
  if (!isPrimary && !isTransferable) {
    multicast(settings, io, { kind: "request", request });
    countVoucher(s, io, settings, request, io.self);
    return;
  }
  const before = s.waiting.get(client);
  keepWaiting(s, io, settings, { request });
  if (isPrimary || !s.isInView) return;
  // Forward the request to the primary, even if it came from a replica. Otherwise a faulty replica could show a request
  // to this backup alone, and this backup would suspect the primary for not ordering it.
  if (from === null || s.waiting.get(client) !== before)
    io.replicas.send(primaryOf(settings, s.view), { kind: "request", request });
  if (from === null) timeRequests(s, io, settings);
};

/**
 * Counts a replica that vouches for a request, and returns whether enough do. The primary must then order the request
 * even if it can't verify it, so the vouching backups start their timers.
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
  // Replace a known request only by a copy with a stronger proof, such as a signature instead of authentication codes.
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

/**
 * Whether the primary may assign another sequence number. While its pipeline is full, requests collect for the next
 * batch.
 */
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

/** Whether the primary should wait briefly for a larger batch. Starts the timer for that. */
const gathers = (s: PbftState, io: PbftIO, { gatherMs }: Settings): boolean => {
  const count = unproposed(s);
  if (gatherMs === 0 || count === 0 || count >= s.lastBatch) return false;
  if (!s.isGathering) io.timers.gather.set(gatherMs);
  s.isGathering = true;
  return true;
};

/** Assigns sequence numbers to batches of the waiting requests, and sends their pre-prepares. */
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
    // The order need not be durable first, because a primary that restarts moves to the next view.
    io.early(() => multicast(settings, io, { kind: "pre-prepare", order, batch }));
    acceptOrder(s, io, settings, order);
  }
};

/** Signs an order as the primary. */
export const orderOf = (io: PbftIO, view: number, sequence: number, digest: string): Signed<Order> =>
  io.sign<Order>({ phase: "pre-prepare", view, sequence, digest });

/** Whether an order was signed by the primary of its view. */
export const isValidOrder = (io: PbftIO, settings: Settings, order: Signed<Order>): boolean =>
  order.body.phase === "pre-prepare" && order.signer === primaryOf(settings, order.body.view) && io.verify(order);

/**
 * Whether an order is consistent with the message that started this view. That excludes orders at or below the view's
 * checkpoint, for which a lagging replica still has slots.
 */
export const fitsNewView = ({ newView }: PbftState, { sequence, digest }: Order): boolean =>
  newView === null ||
  (newView.body.changes.every(({ body }) => body.stable.sequence < sequence) &&
    newView.body.orders.every(({ body }) => body.sequence !== sequence || body.digest === digest));

/** Handles a pre-prepare: the primary orders a batch. Any replica may relay it. */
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

/** Adopts the first order for a sequence number in this view. */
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
  // Once the slot is prepared, further prepares add nothing.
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

/** Receives a batch that this replica fetched because it knew only the digest. */
export const receiveBatch = (
  s: PbftState,
  io: PbftIO,
  settings: Settings,
  sequence: number,
  batch: Batch<unknown>,
): void => {
  const slot = s.slots.get(sequence);
  if (slot === undefined) return;
  // Accept only a batch that is missing, because the batch is marked as genuine below. A batch that this replica
  // already got with a pre-prepare may be forged, and must not become genuine just by being sent again.
  const wanted = missingDigests(slot, settings);
  if (wanted.length === 0) return;
  const digest = settings.digestOf(batch);
  if (!wanted.includes(digest)) return;
  // The batch has a certificate or was executed, so correct replicas have verified its requests.
  slot.batches.set(digest, { batch, isGenuine: true });
  advance(s, io, settings, slot);
  execute(s, io, settings);
};

/** Whether a prepare or a commit counts for an order. */
const isVoteFor = (vote: Vote, { view, digest }: Order): boolean => vote.view === view && vote.digest === digest;

/** Takes a slot through as many phases as its votes allow: accepted, prepared, committed, executed. */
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
  // This replica may be unable to verify a client's authentication codes. If the primary and f backups have accepted
  // the batch, a correct replica has verified them.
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
  // Prepared: the order and 2f matching prepares make a quorum for this batch in this view.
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

/** The digest that f + 1 replicas report as executed, or null. At least one of them is correct. */
const claimedDigest = ({ claims }: Slot, { f }: Settings): string | null =>
  claims.find(({ digest }) => claims.filter((other) => other.digest === digest).length > f)?.digest ?? null;

/**
 * The digests of the batches that this replica needs but lacks. It needs the batch of the slot's order, and a batch
 * that f + 1 replicas report as executed.
 */
export const missingDigests = (slot: Slot, settings: Settings): readonly string[] =>
  [...new Set([slot.order?.body.digest, claimedDigest(slot, settings)])].filter(
    (digest): digest is string => digest != null && !slot.batches.has(digest),
  );

const committedDigest = (slot: Slot, settings: Settings): string | null => {
  const order = slot.isPrepared ? slot.order!.body : null;
  const isCommitted =
    order !== null && slot.commits.filter((commit) => isVoteFor(commit, order)).length >= settings.quorum;
  return isCommitted ? order.digest : claimedDigest(slot, settings);
};

/** Counts a report that another replica has executed a batch. Such reports count in any view. */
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

/** Executes committed batches in the order of their sequence numbers. */
export const execute = (s: PbftState, io: PbftIO, settings: Settings): void => {
  for (;;) {
    const slot = s.slots.get(s.executed + 1);
    const digest = slot === undefined ? null : committedDigest(slot, settings);
    const known = digest === null ? undefined : slot?.batches.get(digest);
    if (slot === undefined || known === undefined) return;
    s.executed++;
    assert(slot.sequence === s.executed, "batches are executed in the order of their sequence numbers");
    assert(s.executed <= s.stable.sequence + settings.windowSize, "no batch above the high watermark is executed");
    assert(slot.executedAs === null, "no batch is executed twice");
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
  // A request that was ordered twice is executed only once.
  if (last !== undefined && last.timestamp >= timestamp) return;
  if (timestamp > sequence) return reply(s, io, client, { timestamp, outcome: { kind: "ahead" } });
  if (last === undefined && timestamp <= replicated.forgotten)
    return reply(s, io, client, { timestamp, outcome: { kind: "forgotten" } });
  const result = clone(settings.application.apply(replicated.application, operation, { sequence, place, client }));
  const outcome = { kind: "result", result } as const;
  remember(replicated, settings, client, {
    timestamp,
    outcome: settings.isKept(result) ? outcome : { kind: "forgotten" },
  });
  io.note("executes", sequence, operation);
  reply(s, io, client, { timestamp, outcome });
};

/** Caches a client's last reply. Above `clientsMax`, evicts the least recently active client. */
const remember = (replicated: Replicated, { clientsMax }: Settings, client: NodeId, reply: LastReply): void => {
  const { replies } = replicated;
  replies.delete(client);
  replies.set(client, reply);
  if (replies.size <= clientsMax) return;
  const [[oldest, { timestamp }]] = replies as unknown as [[NodeId, LastReply]];
  replies.delete(oldest);
  replicated.forgotten = Math.max(replicated.forgotten, timestamp);
};
