import { DefaultReporter, type TestCase, type TestModule, type TestModuleState } from "vitest/node";

/** Prints only failures and the totals. Unlike Vitest's `minimal` reporter, it shows live progress in a terminal. */
export class SummaryReporter extends DefaultReporter {
  protected override printTestModule(file: TestModule): void {
    if (file.state() === "failed") super.printTestModule(file);
  }

  protected override printTestCase(state: TestModuleState, test: TestCase): void {
    if (test.result().state === "failed") super.printTestCase(state, test);
  }
}
