import { expect, test } from "vitest";
import { commandOptions } from "../../../src/cli/terminal/command.ts";
import { refuseBusy } from "../../../src/cli/uninstall/refuse-busy.ts";
import { emptyJournal } from "../../support/journals.ts";

const options = commandOptions({ talosconfig: "my config" });
const holder = { name: "ann", identity: "run-1" };
const record = (kind: string) => ({ ...emptyJournal, command: "upgrade all", status: { kind } });
const marked = { name: "m02", cordon: { operation: "1", at: "" } };

function hintFor({ lock = {}, nodes = [] }: { readonly lock?: object; readonly nodes?: readonly object[] }) {
  const cluster = { cluster: { name: "main" }, lock: { kind: "free", ...lock }, kubernetesNodes: nodes };
  try {
    // Only the fields that it reads.
    refuseBusy({ options } as never, cluster as never);
    return undefined;
  } catch (error) {
    return Object(error).hint;
  }
}

test.each([
  {
    when: "an operation runs",
    lock: { kind: "operation", holder },
    hint: "abort --cluster main --talosconfig 'my config'",
  },
  { when: "one is paused", lock: { record: record("paused") }, hint: "talos-chatops continue --cluster main" },
  { when: "one was killed", lock: { kind: "operation", expired: true, record: record("running") }, hint: "abort" },
  {
    when: "one has failed, and owes its Jobs",
    lock: { record: { ...record("failed"), carryover: { afterJobsDue: true } } },
    hint: "Run them with: talos-chatops continue --cluster main",
  },
  { when: "our cordon has no journal", nodes: [{ ...marked, unschedulable: true }], hint: "kubectl uncordon m02" },
])("refuseBusy() refuses if $when", ({ hint, ...state }) => {
  expect(hintFor(state)).toContain(hint);
});

test.each([
  { when: "an operation has failed, and left no cordon", lock: { record: record("failed") } },
  { when: "an earlier uninstall was killed", lock: { kind: "operation", expired: true, holder } },
  { when: "a person has removed our cordon", nodes: [{ ...marked, unschedulable: false }] },
  { when: "a person has cordoned a node", nodes: [{ name: "m02", unschedulable: true }] },
])("refuseBusy() lets it go on if $when", (state) => {
  expect(hintFor(state)).toBeUndefined();
});
