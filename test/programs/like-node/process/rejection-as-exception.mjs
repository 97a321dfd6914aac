process.once("uncaughtException", (error, origin) => {
  console.log(error.code, origin);
  setTimeout(() => Promise.reject(new Error("ends the process")), 1);
});
process.on("exit", (code) => console.log("exit", code));
void Promise.reject("not an error");
