// Runs one step of the build, in a process of its own: `node scripts/build/step.mjs NAME`. See parts.mjs.
const steps = {
  generated: async () => (await import("./run-bundled.mjs")).runBundled("scripts/build/write-generated.ts"),
  code: async () => (await import("./bundle-code.mjs")).writeCode(),
  commonjs: async () => (await import("./bundle-code.mjs")).writeCommonJs(),
  declarations: async () => (await import("./bundle-declarations.mjs")).writeDeclarations(),
  editor: async () => (await import("./write-editor.mjs")).writeEditor(),
  lessons: async () => (await import("./write-lessons.mjs")).writeLessons(),
};

try {
  await steps[process.argv[2]]();
} catch (error) {
  // A bundler's message shows the line with the mistake, and its stack only hides that.
  console.error(error.errors === undefined ? error : error.message);
  process.exitCode = 1;
}
