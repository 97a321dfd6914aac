import { setTimeout as sleep } from "node:timers/promises";
import type { ApiServer } from "./api-server.ts";
import { type Change, listObjects, objectsPath } from "./object-writer.ts";

/** Watches the objects as a controller does: it resumes after its last event, and lists again if the server demands it. */
export class RecordedWatch {
  readonly changes: Change[] = [];
  /** Revisions that the server has refused to send. A cache does that after it has lost its own watch. */
  readonly gaps: { readonly after: number; readonly until: number }[] = [];
  readonly #server: ApiServer;
  #revision: number;
  #isStopped = false;

  constructor(server: ApiServer, revision: number) {
    this.#server = server;
    this.#revision = revision;
    void this.#follow();
  }

  hasPassed(revision: number): boolean {
    return this.#revision >= revision;
  }

  hasSkipped({ revision }: Change): boolean {
    return this.gaps.some(({ after, until }) => after < revision! && revision! <= until);
  }

  stop(): void {
    this.#isStopped = true;
  }

  async #follow(): Promise<void> {
    while (!this.#isStopped) {
      // A watch that keeps failing is noticed: it never reaches the last write.
      await this.#watchOnce().catch(() => undefined);
      await sleep(100);
    }
  }

  async #watchOnce(): Promise<void> {
    for await (const { type, object } of await this.#server.watch(`${objectsPath}?resourceVersion=${this.#revision}`)) {
      if (type === "ERROR") return object.code === 410 ? this.#relist() : undefined;
      this.#revision = Number(object.metadata.resourceVersion);
      this.changes.push({ type, name: object.metadata.name, value: object.data["value"]!, revision: this.#revision });
    }
  }

  async #relist(): Promise<void> {
    const listed = await listObjects(this.#server);
    if (listed === null) return;
    this.gaps.push({ after: this.#revision, until: listed.revision });
    this.#revision = listed.revision;
  }
}
