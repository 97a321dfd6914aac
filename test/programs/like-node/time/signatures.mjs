import crypto from "node:crypto";
import { promisify } from "node:util";

const der = Buffer.concat([Buffer.from("302e020100300506032b657004220420", "hex"), Buffer.alloc(32, 7)]);
const key = { key: der, format: "der", type: "pkcs8" };
const signature = await promisify(crypto.sign)(null, Buffer.from("text"), key);
console.log(
  signature.toString("base64"),
  signature.equals(crypto.sign(null, Buffer.from("text"), crypto.createPrivateKey(key))),
);
console.log(await promisify(crypto.verify)(null, Buffer.from("text"), crypto.createPrivateKey(key), signature));
