const fs = require("node:fs");
const { promisify } = require("node:util");

fs.open("a", "w+", (error, fd) => {
  fs.write(fd, "hello", (...written) => {
    console.log(error, written);
    fs.read(fd, { buffer: Buffer.alloc(3), position: 1 }, async (...read) => {
      console.log(read, await promisify(fs.read)(fd, Buffer.alloc(2), 0, 2, 0), await promisify(fs.exists)("a"));
      fs.close(fd, (...closed) => fs.fsync(fd, (error) => console.log(closed, error.message)));
    });
  });
});
process.nextTick(() => console.log("ticks come first"));
