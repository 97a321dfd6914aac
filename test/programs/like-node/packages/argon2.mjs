import argon2 from "argon2";

const cheap = { memoryCost: 1_024, timeCost: 2, parallelism: 1 };
console.log(await argon2.hash("secret", { ...cheap, salt: Buffer.alloc(16), raw: true }));
const drawn = await argon2.hash("secret", cheap);
console.log(await argon2.verify(drawn, "secret"), await argon2.verify(drawn, "wrong"));
console.log(await argon2.hash("secret", { ...cheap, salt: Buffer.alloc(1) }).catch(({ message }) => message));
