const paths = ["throws.mjs", "throws.mjs", "rejects.mjs", "rejects.mjs", "wrong-name.mjs", "wrong-syntax.mjs"];
for (const path of [...paths, "missing.mjs"])
  await import(`./parts/${path}`).catch(({ name, code }) => console.log(path, name, code));
for (const name of ["no-such-package", "node:nothing", "./parts"])
  await import(name).catch(({ code }) => console.log(name, code));
