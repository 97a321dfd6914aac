/** A session as one of its ends sees it. */
interface Side {
  isOpen: boolean;
  /** How many sessions with the other end have ended. */
  endings: number;
}

/** The sessions between replicas, as both ends report them. */
export class Sessions {
  readonly #sides = new Map<string, Side>();

  hear(id: number, peer: number, isOpen: boolean): void {
    const side = this.#sideOf(`${id} ${peer}`);
    side.isOpen = isOpen;
    if (!isOpen) side.endings++;
  }

  /** The process of a replica ended. */
  forget(id: number): void {
    for (const key of this.#sides.keys()) if (key.startsWith(`${id} `)) this.#sides.delete(key);
  }

  /** Whether both ends have the session. */
  isOpen(one: number, other: number): boolean {
    return this.#sideOf(`${one} ${other}`).isOpen && this.#sideOf(`${other} ${one}`).isOpen;
  }

  /** The network between two replicas was cut or healed. */
  disturb(one: number, other: number): void {
    for (const key of [`${one} ${other}`, `${other} ${one}`]) this.#sides.set(key, { ...this.#sideOf(key) });
  }

  /**
   * Watches a session: the result tells whether both ends have ended it since. `disturbed`: a replica was restarted, or the
   * network changed.
   */
  watch(one: number, other: number): () => "open" | "ended" | "disturbed" {
    const keys = [`${one} ${other}`, `${other} ${one}`];
    const before = keys.map((key) => ({ key, side: this.#sideOf(key), endings: this.#sideOf(key).endings }));
    return () => {
      if (before.some(({ key, side }) => this.#sides.get(key) !== side)) return "disturbed";
      return before.every(({ side, endings }) => side.endings > endings) ? "ended" : "open";
    };
  }

  #sideOf(key: string): Side {
    const known = this.#sides.get(key);
    if (known !== undefined) return known;
    const side: Side = { isOpen: false, endings: 0 };
    this.#sides.set(key, side);
    return side;
  }
}
