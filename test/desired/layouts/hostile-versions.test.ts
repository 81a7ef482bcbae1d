import { expect, test } from "vitest";
import type { RepositoryFiles } from "../../../src/desired/cluster/repository-files.ts";
import { readVersions } from "../../../src/desired/layouts/versions/read-versions.ts";

function read(file: string, text: string) {
  const files: RepositoryFiles = { revision: "head", read: async () => text, list: async () => [file] };
  return readVersions({ talos: { file, key: "talos_version" } }, { files, signal: new AbortController().signal });
}

const long = "a".repeat(500_000);

test.for([
  ["a long block name", "a.tf", `${long} {\n${"b=1\n".repeat(50_000)}}`],
  ["a long heredoc marker", "a.tf", `a=<<${long}\nx`],
  ["a long key", "a.yaml", `? ${long}\n:\n${"- 1\n".repeat(25_000)}`],
  ["many aliases", "a.yaml", `x: &a 1.2.3\nversion:\n${"- *a\n".repeat(10_000)}`],
  ["a deep key", "a.toml", `${"a.".repeat(20_000)}a=1`],
  ["many spaces", "a.env", `a=${" ".repeat(200_000)}x\ry`],
  ["leading zeros", "a.env", "talos_version=1.013.9"],
] as const)("refuses a file with %s, and does so quickly", async ([, file, text]) => {
  const before = process.cpuUsage();
  await expect(read(file, text)).rejects.toMatchObject({ code: "version_invalid" });
  expect(process.cpuUsage(before).user / 1000).toBeLessThan(4000);
});

test.for([
  ["a.tf", 'variable "talos_version" {\r\n  default = "1.13.9"\r\n}'],
  ["a.env", "talos_version=1.13.9\r\n"],
  ["a.yaml", "a: &v 1.13.8\nb: &v 1.13.9\ntalos_version: *v\nc: &v 1.13.10"],
] as const)("reads %s with CRLF line ends or an alias", async ([file, text]) => {
  expect((await read(file, text)).talos?.version).toBe("v1.13.9");
});

test("a name in the file can't put a command or a line into the hint", async () => {
  const reading = read("a.yaml", '"version.\\nRun `reset all`": 1.13.9');
  await expect(reading).rejects.toMatchObject({ hint: expect.stringContaining("version.?Run??reset?all?") });
});
