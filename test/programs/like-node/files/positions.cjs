const fs = require("node:fs");

const fd = fs.openSync("a", "w+");
const buffer = Buffer.alloc(6, ".");
console.log(fs.writeSync(fd, "abcdef"), fs.writeSync(fd, "X", 1), fs.writeSync(fd, Buffer.from("ghij"), 1, 2));
console.log(fs.writeSync(fd, Buffer.from("klm"), { offset: 1, position: 10 }), fs.writeSync(fd, "21", null, "hex"));
console.log(fs.readSync(fd, buffer, 1, 3, 0n), fs.readSync(fd, buffer, { offset: 4, position: 4 }), `${buffer}`);
console.log(fs.readSync(fd, buffer, 0, 6, 99), fs.readSync(fd, buffer, 0, 6, -1), fs.readFileSync("a"));
const parts = [Buffer.alloc(2), Buffer.alloc(30)];
console.log(fs.writevSync(fd, [Buffer.from("12"), Buffer.from("3")], 0), fs.readvSync(fd, parts, 1), `${parts[0]}`);
