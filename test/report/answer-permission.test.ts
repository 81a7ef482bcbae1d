import { describe, expect, it } from "vitest";
import type { Person } from "../../src/chatops/permission.ts";
import { readSettings } from "../../src/desired/settings/read-settings.ts";
import { createRedactor } from "../../src/diff/redaction/create-redactor.ts";
import { answerRights } from "../../src/report/answers/answer-permission.ts";
import { renderAnswers } from "../../src/report/answers/render-answers.ts";
import { memoryFiles } from "../support/memory-files.ts";
import { expectGolden } from "./expect-golden.ts";

const settings = `clusters:
  main:
    environment: talos-main
    config: { base: talos/base.yaml.j2 }
    nodes:
      talos-m01: { address: 192.0.2.1, role: controlplane }
      talos-w01: { address: 192.0.2.2, role: worker }
    approvals: { change: environment, destroy: comment }
    permissions:
      - { commands: [upgrade], nodes: controlplane, users: [hubot], teams: [acme/infra] }
      - { commands: [destroy], role: admin }
      - { role: write }
`;
const { clusters } = await readSettings(memoryFiles({ ".github/talos-chatops.yaml": settings }));
const [cluster = expect.unreachable()] = clusters;
const redactor = createRedactor();

function answer(more: Partial<Person> = {}) {
  const person: Person = { id: 1, login: "alice", role: "write", teams: ["acme/infra"], ...more };
  const rules = cluster.permissions.map((rule) => ({ ...rule, ...(rule.users && { userIds: [2] }) }));
  return { command: redactor.text("/talos whoami"), answer: answerRights(cluster, { person, rules }, redactor) };
}

const context = { revision: undefined };

describe("answerRights()", () => {
  it("shows the commands, the person's role and the required approval", () => {
    expectGolden("answers-permission.md", renderAnswers([answer()], context).join("\n"));
  });

  it("escapes markup and mentions in names", () => {
    const hostile = "x|@acme/admins</td> <!-- `";
    const [text = ""] = renderAnswers([answer({ login: hostile, teams: [hostile] })], context);
    expect(text).not.toMatch(/@acme|<\/td>|<!--|[^\\]\|@/);
  });
});
