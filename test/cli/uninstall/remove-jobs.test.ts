import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { readWorkflow } from "../../../src/adapters/github/read-workflow.ts";
import { removeJobs } from "../../../src/cli/uninstall/remove-jobs.ts";

const example = (name: string) => readFileSync(`examples/workflows/${name}.yaml`, "utf8");
const remove = (text: string) => removeJobs(readWorkflow("talos.yaml", text) ?? expect.unreachable());

test.each(["bot", "chatops", "diff-only", "schedule", "sync"])("removeJobs() leaves nothing of %s.yaml", (name) => {
  expect(remove(example(name))).toBeUndefined();
});

test("removeJobs() keeps the owner's jobs valid without ours", () => {
  const mine = `
  # Mine.
  lint: { runs-on: *runner, steps: [{ run: make lint }] }
  notify: { needs: [operate, lint], runs-on: *runner, steps: [{ run: echo $ROOM }] }
  tidy: { needs: plan, runs-on: *runner, steps: [{ run: make clean }] }
`;
  const text = example("chatops")
    .replace("runs-on: talos", "runs-on: &runner nas")
    .replace("\n\npermissions: {}", "\n  ROOM: lab$&");
  const remaining = remove(text + mine);

  const { env, jobs } = parse(remaining?.text ?? "");
  expect(env).toEqual({ ROOM: "lab" });
  expect(jobs).toEqual({
    lint: { "runs-on": "nas", steps: [{ run: "make lint" }] },
    notify: { needs: ["lint"], "runs-on": "nas", steps: [{ run: "echo $ROOM" }] },
    tidy: { "runs-on": "nas", steps: [{ run: "make clean" }] },
  });
  expect(remaining?.detached).toEqual(["notify", "tidy"]);
  expect(remaining?.text).toContain("# Mine.");
  expect(remaining?.text).not.toMatch(/talos-chatops setup|unauthorized users/);
});
