for (const name of ["./parts/throws.cjs", "./parts/throws.cjs", "./missing", "no-such-package", "node:nothing", 7])
  try {
    require(name);
  } catch ({ name, code, message }) {
    console.log(name, code ?? message);
  }
