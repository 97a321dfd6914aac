// As DNS caches, proxies and tracing do it.
const [dns, http, net] = [require("node:dns"), require("node:http"), require("node:net")];

const noted =
  (name, usual) =>
  (...args) => {
    console.log(name);
    return usual(...args);
  };
const { lookup } = dns;
dns.lookup = noted("lookup", (_, options, done) => lookup("127.0.0.1", options, done));
const server = http.createServer((_, response) => response.end()).listen(0, "127.0.0.1");
server.on("listening", () => {
  const url = `http://localhost:${server.address().port}`;
  http.globalAgent = new http.Agent();
  http.globalAgent.createConnection = noted("agent", net.connect);
  net.connect = noted("connect", net.connect);
  http.get(url, (reply) => reply.resume().on("end", () => fetch(url).then(() => process.exit())));
});
