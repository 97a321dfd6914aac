const fs = require("node:fs");

fs.writeFileSync("a", "one");
fs.linkSync("a", "b");
fs.appendFileSync("b", " two");
console.log(fs.readFileSync("a", "utf8"), fs.statSync("a").nlink, fs.statSync("a").ino === fs.statSync("b").ino);
const fd = fs.openSync("a", "a+");
fs.unlinkSync("a");
fs.unlinkSync("b");
fs.writeSync(fd, " three");
const buffer = Buffer.alloc(13);
console.log(fs.readSync(fd, buffer, 0, 13, 0), `${buffer}`, fs.fstatSync(fd).nlink);
