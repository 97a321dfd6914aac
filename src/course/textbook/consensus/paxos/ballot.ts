/** The number of an attempt to get a value chosen. Ballots are totally ordered, and no two proposers share one. */
export type Ballot = number & { readonly brand?: "Ballot" };

/** Lower than every ballot: the promise of an acceptor that hasn't received a request. */
export const noBallot: Ballot = -1;

/** A value and the ballot in which it was accepted. */
export interface Vote<V> {
  readonly ballot: Ballot;
  readonly value: V;
}
