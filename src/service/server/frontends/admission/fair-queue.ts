/** A claim on a `FairQueue`. */
export interface Ticket {
  /** Null if the claim was granted at once. Otherwise resolves to true in its turn, or to false if it ends first. */
  readonly turn: Promise<boolean> | null;
  /** Gives back what was granted, or stops waiting. Further calls do nothing. */
  end(): void;
}

export interface FairQueueOptions {
  /** Whether granted claims may add up to this cost. A single claim always may. */
  readonly fits: (cost: number) => boolean;
  /** A claim stops counting after this time, so that a stalled holder can't keep the others waiting. */
  readonly holdMsMax?: number;
}

/** Claims above this cost are large. Where the cost is not in bytes, all claims are small. */
const smallCostMax = 64 * 1024;

class Claim implements Ticket {
  readonly flow: object;
  readonly cost: number;
  turn: Promise<boolean> | null = null;
  settle: ((isGranted: boolean) => void) | null = null;
  grantedAtMs = 0;
  readonly #onEnd: (claim: Claim) => void;

  constructor(flow: object, cost: number, onEnd: (claim: Claim) => void) {
    this.flow = flow;
    this.cost = cost;
    this.#onEnd = onEnd;
  }

  end(): void {
    this.#onEnd(this);
  }
}

/** The flows in the order of their turns, each with its claims in the order of their arrival. */
type Line = Map<object, Set<Claim>>;

const firstOf = (line: Line): Claim | undefined => line.values().next().value?.values().next().value;

/**
 * The scheduler for everything that clients compete for. It grants claims up to a limit, and lets the others wait.
 * Flows, such as connections, take turns. Small claims overtake a large one until they add up to its cost.
 */
export class FairQueue {
  readonly #options: FairQueueOptions;
  readonly #small: Line = new Map();
  readonly #large: Line = new Map();
  /** Oldest first. */
  readonly #granted = new Set<Claim>();
  #grantedCost = 0;
  /** The cost of the small claims that have overtaken the next large one. */
  #overtakenCost = 0;
  #expiry: NodeJS.Timeout | null = null;

  constructor(options: FairQueueOptions) {
    this.#options = options;
  }

  claim(flow: object, cost: number): Ticket {
    const claim = new Claim(flow, cost, this.#end);
    const line = this.#lineOf(claim);
    const mayGo = line.size === 0 && (this.#large.size === 0 ? this.#small.size === 0 : this.#overtakes(claim));
    if (mayGo && this.#fits(claim)) this.#grant(claim);
    else {
      claim.turn = new Promise((resolve) => {
        claim.settle = resolve;
      });
      line.set(flow, (line.get(flow) ?? new Set<Claim>()).add(claim));
      this.#advance();
    }
    return claim;
  }

  readonly #end = (claim: Claim): void => {
    if (this.#granted.delete(claim)) this.#grantedCost -= claim.cost;
    else if (claim.settle !== null) this.#dequeue(claim, false);
    this.#advance();
  };

  #lineOf({ cost }: Claim): Line {
    return cost > smallCostMax ? this.#large : this.#small;
  }

  #fits({ cost }: Claim): boolean {
    return this.#granted.size === 0 || this.#options.fits(this.#grantedCost + cost);
  }

  #overtakes({ cost }: Claim): boolean {
    return this.#large.size === 0 || this.#overtakenCost + cost <= firstOf(this.#large)!.cost;
  }

  #advance(): void {
    while (this.#small.size + this.#large.size > 0) {
      const small = firstOf(this.#small);
      const next = small !== undefined && this.#overtakes(small) ? small : firstOf(this.#large)!;
      if (!this.#fits(next)) return this.#awaitExpiry();
      this.#dequeue(next, true);
      this.#grant(next);
    }
  }

  #grant(claim: Claim): void {
    this.#granted.add(claim);
    this.#grantedCost += claim.cost;
    this.#overtakenCost = claim.cost > smallCostMax || this.#large.size === 0 ? 0 : this.#overtakenCost + claim.cost;
    if (this.#options.holdMsMax !== undefined) claim.grantedAtMs = performance.now();
  }

  /** A flow that has had its turn moves to the end of its line. */
  #dequeue(claim: Claim, isGranted: boolean): void {
    const line = this.#lineOf(claim);
    const claims = line.get(claim.flow)!;
    claims.delete(claim);
    if (isGranted || claims.size === 0) line.delete(claim.flow);
    if (claims.size > 0) line.set(claim.flow, claims);
    claim.settle!(isGranted);
    claim.settle = null;
  }

  /** Holds expire only while others wait, so a queue with room needs no timer. */
  #awaitExpiry(): void {
    const { holdMsMax } = this.#options;
    if (holdMsMax === undefined || this.#expiry !== null) return;
    const [oldest] = this.#granted;
    const expire = (): void => {
      const grantedBeforeMs = performance.now() - holdMsMax;
      for (const claim of [...this.#granted]) if (claim.grantedAtMs <= grantedBeforeMs) claim.end();
      this.#expiry = null;
      this.#advance();
    };
    this.#expiry = setTimeout(expire, Math.max(1, oldest!.grantedAtMs + holdMsMax - performance.now())).unref();
  }
}
