import { describe, expect, it } from "vitest";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { renderErrorComment, renderErrorText } from "../../src/report/render-error.ts";
import { UserError } from "../../src/shared/errors.ts";

const redactor = createRedactor();
const runUrl = "https://github.com/example/home-ops/actions/runs/4711";
const error = redactor.error(
  new UserError("Cannot read `talos`: @octocat </details>", {
    code: "config_invalid",
    hint: "::error::Fix it.",
    location: { file: "talos/a.yaml", line: 3 },
  }),
);

describe("renderErrorComment()", () => {
  it("shows the escaped message, location and hint", () => {
    expect(renderErrorComment(error, { runUrl })).toBe(
      [
        "> [!CAUTION]",
        "> **Cannot read \\`talos\\`: @\u2060octocat &lt;/details&gt;**",
        ">",
        "> In `talos/a.yaml:3`",
        ">",
        "> ::error::Fix it.",
        "",
        `<sub>\`config_invalid\` · [workflow run](${runUrl})</sub>`,
        "",
      ].join("\n"),
    );
  });

  it("doesn't show a bug's message", () => {
    const text = renderErrorComment(redactor.error(new Error("token abc is wrong")), { runUrl });
    expect(text).not.toContain("abc");
    expect(text).toContain(runUrl);
  });
});

describe("renderErrorText()", () => {
  it("fits a log", () => {
    expect(renderErrorText(error)).toBe(
      ["error: Cannot read `talos`: @octocat </details>", "  at talos/a.yaml:3", "  hint: \\u{3a}:error::Fix it."].join(
        "\n",
      ),
    );
    expect(renderErrorText({ kind: "bug" })).toMatch(/^error: Internal error/);
  });
});
