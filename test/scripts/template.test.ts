import { readFile } from "node:fs/promises";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { type CliOptions, runCli } from "../support/run-cli.ts";
import { temporaryFolder } from "../support/temporary-folder.ts";

const toml = 'autoescape = "none"\ntrim-blocks = true\nlstrip-blocks = true\nnewline = true\n';

const runTemplate = (args: readonly string[], options: CliOptions) =>
  runCli(args, { ...options, script: "template.ts" });

describe("scripts/template.ts", () => {
  test("uses --env, --define and .minijinja.toml", async () => {
    const template = "{% if ENV.ON %}\na: {{ ENV.VALUE }}\n{% endif %}\nb: {{ name }}\nc: ak://talos/KEY\n";
    const directory = await temporaryFolder({ ".minijinja.toml": toml, "talos/a.yaml.j2": template });
    const options = ["-e", "ON=true", "--env", "VALUE", "-D", "name=x=y"];
    const { code, stdout, stderr } = await runTemplate(["talos/a.yaml.j2", ...options], {
      directory,
      environment: { VALUE: "from outside" },
    });
    expect({ code, stderr }).toEqual({ code: 0, stderr: "" });
    expect(stdout).toBe("a: from outside\nb: x=y\nc: ak://talos/KEY\n");
  });

  test("hides the rest of the environment from the template", async () => {
    const directory = await temporaryFolder({ ".minijinja.toml": toml, "a.txt": "[{{ ENV.HIDDEN }}]\n" });
    const { stdout } = await runTemplate(["a.txt"], { directory, environment: { HIDDEN: "token" } });
    expect(stdout).toBe("[]\n");
  });

  test("renders a template in another folder with its includes", async () => {
    const other = await temporaryFolder({ ".minijinja.toml": toml, "a.txt": "{% include 'b.txt' %}\n", "b.txt": "b" });
    const directory = await temporaryFolder();
    const { code, stdout } = await runTemplate([join(other, "a.txt")], { directory });
    expect({ code, stdout }).toEqual({ code: 0, stdout: "b\n" });
  });

  test("uses the settings of the template's repository", async () => {
    const other = await temporaryFolder({
      ".minijinja.toml": toml,
      ".git/HEAD": "",
      "talos/a.yaml.j2": "{{ 'plain' }}\n",
    });
    const { stdout } = await runTemplate([join(other, "talos/a.yaml.j2")], {
      directory: await temporaryFolder(),
    });
    expect(stdout).toBe("plain\n");
  });

  test("renders stdin", async () => {
    const directory = await temporaryFolder({ ".minijinja.toml": toml });
    const { stdout } = await runTemplate(["-", "-D", "a=1"], { directory, stdin: "{{ a }}\n" });
    expect(stdout).toBe("1\n");
  });

  test("reads data files and typed definitions", async () => {
    const directory = await temporaryFolder({ "a.yaml": "a: 1.0\nb: first\n", "b.json": '{"b": "last", "c": 1}' });
    const args = ["-", "a.yaml", "b.json", "-D", "c:=[1, 2]", "-D", "d"];
    const { stdout } = await runTemplate(args, { directory, stdin: "{{ a }} {{ b }} {{ c | sum }} {{ 'on' if d }}" });
    expect(stdout).toBe("1.0 last 3 on\n");
  });

  test("writes a file", async () => {
    const directory = await temporaryFolder({ ".minijinja.toml": toml, "a.txt": "text\n" });
    expect(await runTemplate(["a.txt", "-o", "b.txt"], { directory })).toMatchObject({ code: 0, stdout: "" });
    expect(await readFile(join(directory, "b.txt"), "utf8")).toBe("text\n");
  });

  test.each([
    { name: "a missing file", args: ["nowhere.j2"], error: { code: "file_missing" } },
    { name: "a folder", args: ["."], error: { code: "input_invalid", location: { file: "." } } },
    {
      name: "a broken template, with its line",
      args: ["broken.j2"],
      error: { code: "template_invalid", location: { file: "broken.j2", line: 2 } },
    },
    {
      name: "an undefined name with --strict",
      args: ["open.j2", "--strict"],
      error: { location: { file: "open.j2" } },
    },
    { name: "a variable that is not set", args: ["open.j2", "-e", "NOWHERE"], error: { code: "input_invalid" } },
    { name: "an --env without a name", args: ["open.j2", "-e", "=x"], error: { code: "input_invalid" } },
    { name: "a --define without a name", args: ["open.j2", "-D", "=x"], error: { code: "input_invalid" } },
    { name: "an endless loop", args: ["loop.j2"], error: { code: "template_limit" } },
  ])("refuses $name", async ({ args, error }) => {
    const loops = "{% for a in range(9999) %}{% for b in range(9999) %}{{ a * b }}{% endfor %}{% endfor %}";
    const directory = await temporaryFolder({
      ".minijinja.toml": toml,
      "broken.j2": "a\n{% if %}\n",
      "open.j2": "{{ open }}",
      "loop.j2": loops,
    });
    const { code, stdout } = await runTemplate([...args, "--json"], { directory });
    expect(code).toBe(1);
    expect(JSON.parse(stdout).error).toMatchObject(error);
  });
});
