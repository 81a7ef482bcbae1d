import { readFileSync } from "node:fs";
import { describe, expect, it } from "vitest";
import { parse } from "yaml";
import { inputDefaults, readInputs } from "../../src/action/job/inputs.ts";
import { outputNames } from "../../src/action/job/outputs.ts";
import { withVariables } from "../support/quiet-job.ts";

interface ActionFile {
  readonly inputs: Readonly<Record<string, { readonly description: string; readonly default: string }>>;
  readonly outputs: Readonly<Record<string, { readonly description: string }>>;
  readonly runs: { readonly using: string; readonly main: string; readonly post: string };
}

const action: ActionFile = parse(readFileSync("action.yml", "utf8"));
const docs = readFileSync("docs/reference/action-reference.md", "utf8");

const expression = (name: string) => ["$", `{{ ${name} }}`].join("");

describe("action.yml", () => {
  it("has the inputs of the schema, with the same defaults", () => {
    const defaults = Object.fromEntries(Object.entries(action.inputs).map(([name, input]) => [name, input.default]));
    expect(defaults).toEqual({ ...inputDefaults, "github-token": expression("github.token") });
    expect(Object.keys(action.inputs)).toEqual(Object.keys(inputDefaults));
  });

  it("declares the outputs that the code sets", () => {
    expect(Object.keys(action.outputs)).toEqual(outputNames);
  });

  it("runs the bundle on Node 24", () => {
    expect(action.runs).toEqual({ using: "node24", main: "dist/action/index.mjs", post: "dist/action/post.mjs" });
  });

  it.each([...Object.keys(inputDefaults), ...outputNames])(
    "is explained in docs/reference/action-reference.md: %s",
    (name) => {
      expect(docs).toContain(`| \`${name}\` |`);
    },
  );
});

describe("readInputs()", () => {
  const environment = (inputs: Readonly<Record<string, string>>) =>
    Object.fromEntries(
      Object.entries({ "github-token": "t", ...inputs }).map(([name, value]) => [`INPUT_${name.toUpperCase()}`, value]),
    );

  it("accepts the defaults from action.yml", () => {
    const given = Object.fromEntries(Object.entries(action.inputs).map(([name, input]) => [name, input.default]));
    expect(withVariables(environment({ ...given, "github-token": "t" }), readInputs)).toEqual(
      withVariables(environment({}), readInputs),
    );
  });

  it("splits the nodes", () => {
    expect(withVariables(environment({ nodes: " a, b\nc " }), readInputs).selectors).toEqual(["a", "b", "c"]);
  });

  it.each([
    { name: "mode", value: "apply" },
    { name: "comment", value: "yes" },
    { name: "github-token", value: "" },
  ])("refuses $name: '$value' without repeating it", ({ name, value }) => {
    const read = () => withVariables(environment({ [name]: value }), readInputs);
    expect(read).toThrow(expect.objectContaining({ code: "input_invalid" }));
    expect(read).toThrow(expect.not.objectContaining({ message: expect.stringContaining(`"${value}"`) }));
  });
});
