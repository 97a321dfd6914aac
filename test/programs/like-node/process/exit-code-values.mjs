for (const value of ["2", 1.5, "text", {}, null, 4])
  try {
    process.exitCode = value;
    console.log(Number(process.exitCode ?? 0));
  } catch ({ code }) {
    console.log(code);
  }
process.exit();
