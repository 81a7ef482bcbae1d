import { describe, expect, it, vi } from "vitest";
import { createRunLog } from "../../../src/action/job/run-log.ts";
import { UserError } from "../../../src/shared/errors.ts";

function open() {
  const written: string[] = [];
  const log = createRunLog((text) => written.push(text));
  return { log, redactor: log.redactor, text: () => written.join("") };
}

describe("createRunLog()", () => {
  it("writes plain lines as they are", () => {
    const { log, text } = open();
    log.info("rendered talos-m01");
    expect(text()).toBe("rendered talos-m01\n");
  });

  it.each(["::set-output name=x::y", "a\n  ::add-mask::b", "x ##[error]y", "a\r::error::b"])(
    "keeps the runner from obeying %j",
    (message) => {
      const { log, text } = open();
      log.info(message);
      // Either commands are disabled, or the text contains none.
      const shown = text().replace(/^::stop-commands::([\w-]{36})\n[\s\S]*\n::\1::\n$/, "");
      expect(shown).not.toMatch(/^\s*::|##\[/m);
      expect(shown).not.toContain("\r");
    },
  );

  it("redacts known secrets", () => {
    const { log, redactor, text } = open();
    redactor.learnValue("correct-horse-battery");
    log.info("it is correct-horse-battery");
    expect(text()).not.toContain("correct-horse");
  });

  it("redacts known secrets in a warning, which the toolkit writes to stdout", () => {
    const write = vi.spyOn(process.stdout, "write").mockReturnValue(true);
    const { log, redactor } = open();
    redactor.learnValue("correct-horse-battery");

    log.warn("it is correct-horse-battery");

    const output = write.mock.calls.join();
    expect(output).toContain("::warning::it is");
    expect(output).not.toContain("correct-horse");
  });

  it("shows a UserError with code and hint", () => {
    const { log, text } = open();
    log.failure(new UserError("Cannot find x", { code: "file_missing", hint: "Add it." }));
    expect(text()).toContain("Cannot find x");
    expect(text()).toContain("Add it.");
  });

  it("shows the stack frames of a bug, but not its message", () => {
    const { log, text } = open();
    log.failure(new TypeError("token is hunter2hunter2"));
    expect(text()).toContain("TypeError");
    expect(text()).not.toContain("hunter2");
    expect(text()).toContain("run-log.test.ts");
  });
});
