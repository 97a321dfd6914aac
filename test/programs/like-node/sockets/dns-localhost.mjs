import dns from "node:dns";
import { promisify } from "node:util";

console.log(await dns.promises.lookup("localhost", 4));
console.log(await promisify(dns.lookup)("localhost", { family: 4 }));
console.log(await dns.promises.lookup("127.0.0.9", { all: true }), await dns.promises.lookup("::1"));
try {
  dns.lookup(42, () => {});
} catch (error) {
  console.log(error.code);
}
dns.setDefaultResultOrder("ipv4first");
console.log(dns.getDefaultResultOrder());
dns.lookup("localhost", { family: "IPv4" }, console.log);
