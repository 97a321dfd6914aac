const pino = require("pino");
const targets = [1, "/dev/null"].map((destination) => ({ target: "pino/file", options: { destination } }));
const log = pino({ base: null, transport: { targets }, timestamp: () => ',"time":1' });
log.info({ order: 7 }, "paid");
log.debug("too fine");
