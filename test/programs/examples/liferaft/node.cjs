// One node of the package liferaft, with HTTP as its transport. The override in package.json keeps its log in memory.
const { createServer } = require("node:http");
const { hostname } = require("node:os");
const { json } = require("node:stream/consumers");
const Raft = require("liferaft");
const Log = require("liferaft/log");

class HttpRaft extends Raft {
  write(packet, done) {
    fetch(`http://${this.address}/${packet.type.replace(" ", "-")}`, { method: "POST", body: JSON.stringify(packet) })
      .then((response) => response.json())
      .then((reply) => done(null, reply), done);
  }
}

const raft = new HttpRaft(hostname(), { Log, path: hostname() });
for (const peer of process.argv.slice(2)) raft.join(peer);
raft.on("leader", () => console.log(`leads term ${raft.term}`));

// liferaft does not answer every packet, but HTTP needs a response.
const receive = (packet) =>
  new Promise((reply) => {
    raft.emit("data", packet, reply);
    setTimeout(reply, 10);
  });

const answer = async (request) => {
  if (request.url === "/committed") return (await raft.log.getEntriesAfter(0)).filter(({ committed }) => committed);
  const body = await json(request);
  if (request.url !== "/propose") return receive(body);
  if (raft.state !== Raft.LEADER) return false;
  await raft.command(body);
  return true;
};

createServer((request, response) =>
  answer(request).then(
    (reply) => response.end(JSON.stringify(reply ?? null)),
    () => response.destroy(),
  ),
).listen(80);
