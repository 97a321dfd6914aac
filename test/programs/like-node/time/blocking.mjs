setTimeout(() => console.log("the timer waits", Date.now() - start >= 30), 1);
const start = Date.now();
while (Date.now() - start < 15);
console.log(Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 20));
