import net from "node:net";

const attempts = [
  () => net.connect({ port: 70_000, host: "127.0.0.1" }),
  () => net.connect({}),
  () => net.createServer().listen(-1),
  () => net.createServer("options"),
  () => new net.Socket().write(42),
];
for (const attempt of attempts)
  try {
    attempt();
  } catch (error) {
    console.log(error.code);
  }
