// Vitest's default output without its summary. The counts go to the parent process, which prints one summary for all.
import { DefaultReporter } from "vitest/node";

// biome-ignore lint/style/noDefaultExport: Vitest loads a reporter by its default export.
export default class PartReporter extends DefaultReporter {
  constructor() {
    super({ summary: false });
  }

  onTestRunEnd(modules, errors, reason) {
    super.onTestRunEnd(modules, errors, reason);
    const tests = modules.flatMap((module) => [...module.children.allTests()]);
    const failedFiles = modules.filter((module) => !module.ok()).map(({ relativeModuleId }) => relativeModuleId);
    const count = (state) => tests.filter((test) => test.result().state === state).length;
    process.send({ passed: count("passed"), failed: count("failed") + errors.length, failedFiles });
  }

  reportTestSummary() {}
}
