import type { Socket } from "node:net";

/** The bytes of all connections since the start. Sockets count their own bytes, so a read or write costs nothing here. */
export class ClientTraffic {
  readonly #open = new Set<Socket>();
  readonly #closed = { bytesReceived: 0, bytesSent: 0 };

  add(socket: Socket): void {
    if (socket.destroyed) return;
    this.#open.add(socket);
    socket.once("close", () => {
      this.#open.delete(socket);
      this.#closed.bytesReceived += socket.bytesRead;
      this.#closed.bytesSent += socket.bytesWritten;
    });
  }

  get totals(): { readonly bytesReceived: number; readonly bytesSent: number } {
    const totals = { ...this.#closed };
    for (const { bytesRead, bytesWritten } of this.#open) {
      totals.bytesReceived += bytesRead;
      totals.bytesSent += bytesWritten;
    }
    return totals;
  }
}
