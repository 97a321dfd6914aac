/** A session as one of its ends sees it. */
interface Side {
  isOpen: boolean;
  /** The number of sessions with this peer that have closed. */
  endings: number;
}

/** Tracks the transport sessions between replicas, as reported by both ends. */
export class Sessions {
  readonly #sides = new Map<string, Side>();

  update(id: number, peer: number, isOpen: boolean): void {
    const side = this.#sideOf(`${id} ${peer}`);
    side.isOpen = isOpen;
    if (!isOpen) side.endings++;
  }

  /** Drops the state of a replica whose process has exited. */
  forget(id: number): void {
    for (const key of this.#sides.keys()) if (key.startsWith(`${id} `)) this.#sides.delete(key);
  }

  /** Whether both ends report an open session. */
  isOpen(one: number, other: number): boolean {
    return this.#sideOf(`${one} ${other}`).isOpen && this.#sideOf(`${other} ${one}`).isOpen;
  }

  /** Records that the link was cut or healed. Replacing the objects makes `watch` report `disturbed`. */
  disturb(one: number, other: number): void {
    for (const key of [`${one} ${other}`, `${other} ${one}`]) this.#sides.set(key, { ...this.#sideOf(key) });
  }

  /**
   * Returns a function that tells whether both ends have closed the session since this call. It returns `disturbed` if
   * a replica exited or the link changed in the meantime.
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
