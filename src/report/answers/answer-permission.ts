import type { Rights } from "../../chatops/authorize-command.ts";
import { describeRights } from "../../chatops/explain-permission.ts";
import type { Cluster } from "../../desired/cluster/cluster.ts";
import { isBranchApproval } from "../../desired/cluster/is-branch-approval.ts";
import type { Redactor } from "../../diff/redaction/create-redactor.ts";
import type { SafeAnswer } from "./render-answers.ts";

/** Answers `whoami` for one cluster. */
export function answerRights(cluster: Cluster, { person, rules }: Rights, redactor: Redactor): SafeAnswer {
  return {
    kind: "rights",
    login: redactor.text(person.login),
    role: person.role,
    teams: person.teams.map((team) => redactor.text(team)),
    cluster: redactor.text(cluster.name),
    rights: redactor.data(describeRights(person, { ...cluster, rules })),
    isBranchApproval: isBranchApproval(cluster),
  };
}
