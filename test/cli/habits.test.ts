/** What users of talosctl, kubectl and flux type. */

import { expect, it } from "vitest";
import { readCommandLine } from "../../src/cli/program.ts";

const read = (line: string) => readCommandLine(line.split(" "), 80);

it.each([
  ["status -o json", "--json"],
  ["status -ojson", "--json"],
  ["status --output=json", "--json"],
  ["render node-1 -o yaml", "./yaml"],
  ["upgrade -n node-1", "`talos-chatops upgrade <node>`"],
  ["upgrade --nodes node-1", "`talos-chatops upgrade <node>`"],
  ["-n node-1 -e node-2 reboot", "`talos-chatops reboot <node>`"],
  ["health -n node-1", "doesn't take a node"],
  ["status -A", "`all`"],
  ["apply node-1 -f node-1.yaml", "repository"],
  ["apply node-1 --dry-run=client", "--dry-run without a value"],
  ["upgrade-k8s --to 1.35.3", "argument"],
  ["-n node-1 apply-config --insecure", "`talos-chatops apply <node>`"],
  ["version", "--version"],
  ["get nodes", "`talos-chatops status`"],
  ["etcd members", "`talos-chatops etcd status`"],
  ["reconcile", "`talos-chatops sync`"],
  ["logs kubelet", "talosctl"],
  ["status --bogus", "talos-chatops status --help"],
])("readCommandLine() answers `%s` with a hint that has %s", (line, wanted) => {
  expect(() => read(line)).toThrow(
    expect.objectContaining({ code: "input_invalid", hint: expect.stringContaining(wanted) }),
  );
});

it.each(["render node-1 -o node-1.yaml", "render node-1 -o ./yaml"])("readCommandLine() accepts `%s`", (line) => {
  expect(read(line).kind).toBe("run");
});
