const log = require("pino")({
  base: null,
  timestamp: false,
  transport: { target: "pino/file", options: { destination: 1 } },
});
log.fatal("bad setting");
process.exit(3);
