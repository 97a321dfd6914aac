const fs = require("node:fs");

fs.writeSync(1, "by descriptor\n");
fs.writeFileSync(process.stdout.fd, "as a file\n");
fs.writeFileSync("/dev/null", "dropped");
console.log(fs.readFileSync("/dev/null").length, fs.fstatSync(1).isFile(), fs.fstatSync(0).isDirectory());
console.log(fs.readFileSync(__filename, "utf8").split("\n")[0], fs.readdirSync(`${__dirname}/parts`));
