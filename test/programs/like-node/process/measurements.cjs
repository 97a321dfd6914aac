const started = process.hrtime();
console.log(process.hrtime(started)[0], typeof process.hrtime.bigint(), process.uptime() >= 0, process.pid > 0);
console.log(Object.keys(process.memoryUsage()), Object.keys(process.cpuUsage()), process.resourceUsage().maxRSS > 0);
console.log(process.version === `v${process.versions.node}`, process.mainModule === module);
