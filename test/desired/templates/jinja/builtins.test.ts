import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { builtins, unsupportedBuiltins } from "../../../../src/desired/templates/jinja/builtins.ts";

const page = readFileSync(new URL("../../../../docs/reference/templates.md", import.meta.url), "utf8");

test.each(["filter", "test", "function"] as const)(
  "docs/reference/templates.md lists every supported and refused %s",
  (kind) => {
    const [, supported, refused] = new RegExp(`^\\| ${kind}s \\|(.*)\\|(.*)\\|$`, "im").exec(page) ?? [];
    expect(supported?.match(/\w+/g)).toEqual([...builtins[kind].keys()].filter((name) => /\w/.test(name)).sort());
    expect(refused?.match(/\w+/g)).toEqual(unsupportedBuiltins[kind]);
  },
);
