for (const work of [() => process.on("SIGKILL", () => undefined), () => process.kill(process.pid, "SIGNONE")])
  try {
    work();
  } catch ({ code }) {
    console.log(code);
  }
process.on("SIGTERM", () => console.log("a listener keeps nothing alive"));
