import { commandTable } from "../../chatops/command-table.ts";
import { rolesToCheck } from "../../chatops/decide-permission.ts";
import { isSubjectToRules, ruleMatches } from "../../chatops/permission.ts";
import type { RawCluster } from "../cluster/settings-schema.ts";

type RawRule = NonNullable<RawCluster["permissions"]>[number];

/** Finds the first permission rule that has no role, users or teams, or that earlier rules make unreachable. */
export function findWrongRule(rules: readonly RawRule[]) {
  const reached = reachedRules(rules);
  for (const [index, rule] of rules.entries()) {
    if (rule.role === undefined && rule.users === undefined && rule.teams === undefined) {
      return { index, message: "has no role, users or teams", hint: "Add at least one of them." };
    }
    if (!reached.has(index)) {
      return {
        index,
        message: "is unreachable: earlier rules match all of its commands",
        hint: "Move it before them. The first matching rule decides.",
      };
    }
  }
  return undefined;
}

/** Returns the indexes of the rules that are the first match for some command and node role. */
function reachedRules(rules: readonly RawRule[]): ReadonlySet<number> {
  const commands = commandTable.filter(isSubjectToRules);
  return new Set(
    commands.flatMap((command) => {
      const isForNodes = command.args.some(({ kind }) => kind === "node" || kind === "nodes");
      const roles = rolesToCheck(command.name, isForNodes ? ["controlplane", "worker"] : []);
      return roles.map((role) => rules.findIndex((rule) => ruleMatches(rule, command, role)));
    }),
  );
}
