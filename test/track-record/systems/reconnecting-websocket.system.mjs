import assert from "node:assert";
import { setTimeout as sleep } from "node:timers/promises";
import { system } from "quorate/programs";
import ReconnectingWebSocket from "reconnecting-websocket";
import WebSocket from "ws";
import { ignore, underFaults } from "./workloads.mjs";

export const bug = system({
  hosts: { echo: { run: "./echo.mjs" } },
  async test(sim) {
    const socket = new ReconnectingWebSocket("ws://echo", [], { WebSocket });
    socket.onerror = ignore;
    await underFaults(sim, "send", async () => {
      socket.send("hello");
      await sleep(1_000);
    });
    await sleep(20_000);
    assert.equal(socket.readyState, WebSocket.OPEN, "the socket stays closed");
  },
});
