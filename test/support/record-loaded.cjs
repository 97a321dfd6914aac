// For `node --require`: each thread appends the scripts that it loads to the file that LOADED_FILES names, as lines of
// its id and the script's path. The debugger sees every kind: ES modules, CommonJS, and those of simulated programs.
const { openSync, writeSync } = require("node:fs");
const { Session } = require("node:inspector");
const { fileURLToPath } = require("node:url");
const { threadId } = require("node:worker_threads");

const log = openSync(process.env.LOADED_FILES, "a");
const record = (path) => path !== __filename && writeSync(log, `${threadId} ${path}\n`);

const session = new Session();
session.connect();
session.on("Debugger.scriptParsed", ({ params: { url } }) => {
  if (url.startsWith("file:")) record(fileURLToPath(url));
  else if (url.startsWith("/")) record(url);
});
session.post("Debugger.enable");

const loadJson = require.extensions[".json"];
require.extensions[".json"] = (module, path) => {
  record(path);
  loadJson(module, path);
};
