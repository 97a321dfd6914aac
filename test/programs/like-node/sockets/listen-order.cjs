const net = require("node:net");
const server = net.createServer().listen(0, "127.0.0.1", () => console.log("listening"));
setImmediate(() => {
  console.log("immediate", server.address().family);
  server.close();
});
