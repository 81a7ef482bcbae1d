import { spawnSync } from "node:child_process";
import { expect, it } from "vitest";

it.each([
  { version: "22.12.0", status: 1 },
  { version: "24.0.0", status: 0 },
  { version: "26.0.0", status: 0 },
])("require-node.js exits with $status on Node.js $version", ({ version, status }) => {
  const pretend = `data:text/javascript,Object.defineProperty(process.versions, "node", { value: "${version}" })`;
  expect(spawnSync(process.execPath, ["--import", pretend, "scripts/require-node.js"])).toMatchObject({ status });
});

it("tests run on the Node.js major version of the action", () => {
  expect(process.versions.node.split(".")[0], "Install Node.js 24, then run npm ci").toBe("24");
});
