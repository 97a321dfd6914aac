let count = 0;
const timer = setTimeout(() => (++count < 3 ? timer.refresh() : console.log(count)), 2);
clearTimeout(Number(setTimeout(console.log, 1, "by number")));
clearInterval(`${setInterval(console.log, 1, "by string")}`);
clearImmediate(setImmediate(console.log, "immediate"));
setTimeout(console.log, 1, "closed").close().refresh();
setTimeout(console.log, 1, "disposed")[Symbol.dispose]();
for (const nothing of [undefined, null, {}]) clearTimeout(nothing);
