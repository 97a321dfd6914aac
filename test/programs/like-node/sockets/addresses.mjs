import { pair } from "./parts/pair.mjs";

const [client, peer] = await pair({ localAddress: "127.0.0.2" });
console.log(client.localAddress, client.remoteAddress, client.remoteFamily, client.localFamily);
console.log(peer.localAddress, peer.remoteAddress);
console.log(client.localPort === peer.remotePort, client.remotePort === peer.localPort);
client.destroy();
console.log(client.address(), client.remoteAddress);
