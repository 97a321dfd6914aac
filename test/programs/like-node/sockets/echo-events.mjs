import net from "node:net";

const server = net
  .createServer((socket) => socket.pipe(socket))
  .listen(0, "127.0.0.1", () => {
    const client = net.connect(server.address().port, "127.0.0.1");
    console.log(client.readyState, client.pending, client.connecting);
    for (const name of ["connect", "ready", "finish", "end", "close"])
      client.on(name, () => console.log(name, client.readyState));
    client.on("close", () => server.close(() => console.log(client.bytesRead, client.bytesWritten)));
    client.resume().end("héllo");
  });
