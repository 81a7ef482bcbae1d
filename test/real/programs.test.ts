import { expect, test } from "vitest";
import { packages } from "./support/programs.ts";
import { outputOf } from "./support/run-program.ts";

// The machine may have programs of the same names.
test.for([
  { name: "talosctl", command: ["talosctl", "version", "--client"] },
  { name: "kubernetes-helm", command: ["helm", "version"] },
  { name: "kubernetes-client", command: ["kubectl", "version", "--client"] },
  { name: "shellcheck", command: ["shellcheck", "--version"] },
  { name: "minijinja", command: ["python3", "-c", "import importlib.metadata as m; print(m.version('minijinja'))"] },
])("the tests find the pinned version of $name", async ({ name, command: [program = "", ...args] }) => {
  const pin = [...packages.conda, ...packages.python].find((entry) => entry.startsWith(`${name}=`));

  expect(await outputOf(program, args)).toContain(pin?.split(/=+/)[1]);
});
