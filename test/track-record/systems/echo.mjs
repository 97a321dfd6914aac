import { WebSocketServer } from "ws";
import { ignore } from "./workloads.mjs";

new WebSocketServer({ port: 80 }).on("connection", (socket) => {
  socket.on("error", ignore);
  socket.on("message", (message) => socket.send(message));
});
