import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair();
peer.on("error", () => {});
client.write(Buffer.alloc(12 << 20), (error) => console.log("first", error?.code));
client.write("queued", (error) => console.log("second", error?.code));
client.on("close", () => peer.destroy());
setTimeout(() => client.destroy(), 20);
