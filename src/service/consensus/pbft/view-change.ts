import { assert, equal, type Signed } from "../../../model/index.ts";
import { becomeStable, isProven } from "./checkpoints.ts";
import type { NewView, Order, PreparedCertificate, ViewChange } from "./messages.ts";
import { acceptOrder, isValidOrder, orderOf } from "./normal-case.ts";
import {
  forgetOrder,
  hasSigners,
  multicast,
  type PbftIO,
  type PbftState,
  primaryOf,
  type Settings,
  slotAt,
  slotsOf,
  timeoutMsOf,
  timeRequests,
} from "./state.ts";
import { storeView } from "./storage.ts";

/** Leaves the current view, and sends a view change with the certificates of all prepared batches. */
export const changeView = (s: PbftState, io: PbftIO, settings: Settings, view: number): void => {
  assert(view >= s.view, "the view never decreases");
  s.view = view;
  s.isInView = false;
  for (const slot of s.slots.values()) forgetOrder(slot, view);
  storeView(s, io);
  timeRequests(s, io, settings);
  s.isTimingView = false;
  io.timers.newView.cancel();
  const prepared = slotsOf(s).flatMap(({ certificate, sequence }) =>
    certificate === null || sequence <= s.stable.sequence ? [] : certificate,
  );
  const change = io.sign<ViewChange>({ view, stable: s.stable, proof: s.proof, prepared });
  multicast(settings, io, { kind: "view-change", change });
  receiveViewChange(s, io, settings, change);
};

/** Whether a certificate proves that its batch was prepared. */
const isPrepared = (io: PbftIO, settings: Settings, { order, prepares }: PreparedCertificate): boolean => {
  const { view, sequence, digest } = order.body;
  return (
    isValidOrder(io, settings, order) &&
    hasSigners(settings, prepares, settings.quorum - 1) &&
    prepares.every(
      (one) =>
        one.signer !== order.signer &&
        one.body.phase === "prepare" &&
        one.body.view === view &&
        one.body.sequence === sequence &&
        one.body.digest === digest &&
        io.verify(one),
    )
  );
};

/** Whether a replica signed this view change, and a quorum signed its checkpoint. */
export const isAuthentic = (io: PbftIO, settings: Settings, change: Signed<ViewChange>): boolean =>
  settings.replicas.includes(change.signer) &&
  io.verify(change) &&
  isProven(io, settings, change.body.stable, change.body.proof);

/** Whether each certificate of a view change proves a batch of an earlier view, inside the sender's window. */
const hasValidCertificates = (io: PbftIO, settings: Settings, { view, stable, prepared }: ViewChange): boolean => {
  const isInWindow = ({ order }: PreparedCertificate): boolean =>
    order.body.view < view &&
    order.body.sequence > stable.sequence &&
    order.body.sequence <= stable.sequence + settings.windowSize;
  // A correct primary includes this view change in its new-view message, so the size of the view change must be
  // bounded.
  const isOneForEachNumber = new Set(prepared.map(({ order }) => order.body.sequence)).size === prepared.length;
  return (
    isOneForEachNumber &&
    prepared.every((certificate) => isInWindow(certificate) && isPrepared(io, settings, certificate))
  );
};

const isValidChange = (s: PbftState, io: PbftIO, settings: Settings, change: Signed<ViewChange>): boolean => {
  // A new view repeats view changes that this replica may have verified already.
  if (s.viewChanges.some((known) => known.signer === change.signer && equal(known, change))) return true;
  return isAuthentic(io, settings, change) && hasValidCertificates(io, settings, change.body);
};

/** Whether a view change is for a past view, or its sender has already asked for that view or a later one. */
export const isStale = (s: PbftState, change: Signed<ViewChange>): boolean =>
  change.body.view < s.view ||
  s.viewChanges.some(({ signer, body }) => signer === change.signer && body.view >= change.body.view);

/** Another replica wants a new view. */
export const receiveViewChange = (s: PbftState, io: PbftIO, settings: Settings, change: Signed<ViewChange>): void => {
  if (isStale(s, change)) return;
  if (isValidChange(s, io, settings, change)) countViewChange(s, io, settings, change);
  else io.note("refuses a view change without proof, from", change.signer);
};

/**
 * Counts a valid view change. Once f + 1 replicas ask for a later view, this replica joins them. Once a quorum asks for
 * a view, the primary of that view starts it.
 */
export const countViewChange = (s: PbftState, io: PbftIO, settings: Settings, change: Signed<ViewChange>): void => {
  const { view } = change.body;
  s.viewChanges = [...s.viewChanges.filter(({ signer }) => signer !== change.signer), change];
  // At least one of f + 1 replicas is correct, so join the lowest view that they ask for.
  const ahead = s.viewChanges.filter(({ body }) => body.view > s.view);
  if (ahead.length > settings.f) return changeView(s, io, settings, Math.min(...ahead.map(({ body }) => body.view)));
  // A primary that abandons its view will order nothing more in it, so follow at once.
  if (s.isInView && view === s.view + 1 && change.signer === primaryOf(settings, s.view))
    return changeView(s, io, settings, view);
  if (s.isInView) return;
  timeNewView(s, io, settings);
  const changes = s.viewChanges.filter(({ body }) => body.view === s.view);
  if (primaryOf(settings, s.view) !== io.self || changes.length < settings.quorum) return;
  const orders = orderedAgain(changes, settings).map(({ sequence, digest }) => orderOf(io, s.view, sequence, digest));
  const newView = io.sign<NewView>({ view: s.view, changes, orders });
  multicast(settings, io, { kind: "new-view", newView });
  enterView(s, io, settings, newView);
};

/**
 * Starts the timeout for the new view once a quorum has left the old one. A replica that suspects the primary alone
 * keeps waiting for the others.
 */
const timeNewView = (s: PbftState, io: PbftIO, settings: Settings): void => {
  if (s.isTimingView || s.viewChanges.filter(({ body }) => body.view >= s.view).length < settings.quorum) return;
  s.isTimingView = true;
  io.timers.newView.set(timeoutMsOf(s, settings));
};

/**
 * The batches that a new view must order again. Each number after the highest stable checkpoint gets the batch that was
 * prepared in the latest view, or an empty batch. This keeps every committed batch, because each quorum includes a
 * correct replica that has prepared it.
 */
const orderedAgain = (
  changes: readonly Signed<ViewChange>[],
  { digestOf }: Settings,
): { readonly sequence: number; readonly digest: string }[] => {
  const from = Math.max(...changes.map(({ body }) => body.stable.sequence));
  const certificates = changes
    .flatMap(({ body }) => body.prepared)
    .filter(({ order }) => order.body.sequence > from)
    .sort((a, b) => b.order.body.view - a.order.body.view);
  const to = Math.max(from, ...certificates.map(({ order }) => order.body.sequence));
  return Array.from({ length: to - from }, (_, at) => {
    const sequence = from + 1 + at;
    const latest = certificates.find(({ order }) => order.body.sequence === sequence);
    return { sequence, digest: latest?.order.body.digest ?? digestOf([]) };
  });
};

/** Handles the start of a new view. The backup computes the required orders itself, and rejects any others. */
export const receiveNewView = (s: PbftState, io: PbftIO, settings: Settings, newView: Signed<NewView>): void => {
  const { view, changes, orders } = newView.body;
  if (view < s.view || (view === s.view && s.isInView) || newView.signer !== primaryOf(settings, view)) return;
  const isQuorum =
    hasSigners(settings, changes, settings.quorum) &&
    io.verify(newView) &&
    changes.every((change) => change.body.view === view && isValidChange(s, io, settings, change));
  if (!isQuorum) return io.note("refuses a new view without a quorum of view changes");
  const expected = orderedAgain(changes, settings);
  const isRight = (order: Signed<Order>, at: number): boolean =>
    isValidOrder(io, settings, order) &&
    order.body.view === view &&
    order.body.sequence === expected[at]!.sequence &&
    order.body.digest === expected[at]!.digest;
  if (orders.length !== expected.length || !orders.every(isRight))
    return io.note("refuses a new view that orders something else than it has to");
  enterView(s, io, settings, newView);
};

const enterView = (s: PbftState, io: PbftIO, settings: Settings, newView: Signed<NewView>): void => {
  const { view, changes, orders } = newView.body;
  assert(view >= s.view, "the view never decreases");
  Object.assign(s, {
    view,
    lastView: view,
    isInView: true,
    isTiming: false,
    timed: null,
    isTimingView: false,
    newView,
  });
  storeView(s, io);
  io.timers.newView.cancel();
  io.timers.suspect.cancel();
  io.note("enters view", view);
  const latest = changes.reduce((a, b) => (b.body.stable.sequence > a.body.stable.sequence ? b : a)).body;
  becomeStable(s, io, latest.stable, latest.proof);
  for (const slot of s.slots.values()) forgetOrder(slot, view);
  s.proposed = Math.max(s.stable.sequence, ...orders.map(({ body }) => body.sequence));
  // Drop unsigned requests: their clients will retry with a signature. Also drop the requests of clients that are no
  // longer trusted. No primary would order them, so one view after another would time out.
  s.vouched?.clear();
  for (const [client, { request }] of s.waiting)
    if (settings.isTransferable(request) && io.verify(request)) s.waiting.set(client, { request, isProposed: false });
    else s.waiting.delete(client);
  for (const order of orders) orderAgain(s, io, settings, order);
  const primary = primaryOf(settings, view);
  if (primary !== io.self)
    for (const { request } of s.waiting.values()) io.replicas.send(primary, { kind: "request", request });
  timeRequests(s, io, settings);
};

/** Adopts an order of a new view. If its batch is not known locally, fetches it from the other replicas. */
const orderAgain = (s: PbftState, io: PbftIO, settings: Settings, order: Signed<Order>): void => {
  const { sequence, digest } = order.body;
  const slot = slotAt(s, settings, sequence);
  if (slot === null) return;
  if (digest === settings.digestOf([])) slot.batches.set(digest, { batch: [], isGenuine: true });
  const known = slot.batches.get(digest);
  if (known === undefined) multicast(settings, io, { kind: "fetch-batch", sequence, digest });
  else {
    // Correct replicas have verified the requests: there is a certificate.
    known.isGenuine = true;
    // Mark the batch's requests as proposed, but only if the batch is still to be executed. An executed batch sends no
    // further replies, so a retry that the reply cache can't answer needs a new sequence number.
    for (const { body } of sequence > s.executed ? known.batch : []) {
      const waiting = s.waiting.get(body.client);
      if (waiting?.request.body.timestamp === body.timestamp) waiting.isProposed = true;
    }
  }
  acceptOrder(s, io, settings, order);
};
