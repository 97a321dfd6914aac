const net = require("node:net");
const { pipeline } = require("node:stream");
const { text } = require("node:stream/consumers");
const half = { allowHalfOpen: true, host: "127.0.0.1" };
const upper = net.createServer(half, (socket) =>
  socket.on("data", (chunk) => socket.write(`${chunk}`.toUpperCase())).on("end", () => socket.end()),
);
const proxy = net.createServer(half, (socket) =>
  pipeline(socket, net.connect({ ...half, port: upper.address().port }), socket, () => upper.close()),
);
upper.listen(0, half.host, () =>
  proxy.listen(0, half.host, async () => {
    console.log(await text(net.connect(proxy.address().port, half.host).end("through a proxy")));
    proxy.close();
  }),
);
