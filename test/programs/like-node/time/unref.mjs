setTimeout(console.log, 60_000, "never").unref();
setTimeout(console.log, 5, "while another is pending").unref();
setTimeout(console.log, 40, "referenced again").unref().ref();
const immediate = setImmediate(() => setTimeout(() => console.log(immediate.hasRef()), 80));
process.once("beforeExit", () => setTimeout(console.log, 1, "after beforeExit"));
