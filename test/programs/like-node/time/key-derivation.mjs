import crypto from "node:crypto";
import { promisify } from "node:util";

const key = await promisify(crypto.scrypt)("secret", "salt", 32, { N: 16 });
const iv = await promisify(crypto.pbkdf2)("secret", "salt", 2, 12, "sha256");
const cipher = crypto.createCipheriv("aes-256-gcm", key, iv);
console.log(cipher.update("text", "utf8", "hex") + cipher.final("hex"), cipher.getAuthTag().toString("hex"));
console.log(await promisify(crypto.hkdf)("sha256", key, "salt", "info", 4));
