/** The code that keeps clusters and secrets safe, and its tests. Coverage and mutation runs measure it. */

/** All of these are globs. */
interface SafetyArea {
  /** Every condition of these files is mutated. */
  readonly sources: string[];
  /** The tests of these files are slow, so only the conditions that lead to an error are mutated. */
  readonly guards?: string[];
  readonly tests: string[];
}

const areas: Readonly<Record<string, SafetyArea>> = {
  gates: {
    sources: ["src/health/gates/*.ts", "src/diff/dangers/*.ts"],
    tests: ["test/health/**/*.test.ts", "test/diff/find-dangers.test.ts"],
  },
  storage: {
    sources: [
      "src/health/{operators,storage}/*.ts",
      "src/operations/{engine/gates/gate-storage,restore/gate-wiped-copies,steps/wait-for-storage-status}.ts",
      "src/operations/{execution/create-storage-guard,rules/await-drain,rules/await-storage,rules/awaited-refreshes}.ts",
    ],
    tests: [
      "test/{health,operations}/storage/*.test.ts",
      "test/health/{advise-on-blocked,gates/gate-budgets}.test.ts",
      "test/operations/steps/drain{,-node,-rules}.test.ts",
    ],
  },
  checks: {
    sources: [
      "src/health/gates/{check-failure,run-checks}.ts",
      "src/operations/engine/gates/{find-failing-checks,gate-checks,gate-flags,list-exempt,with-accepted-failures}.ts",
      "src/operations/rules/{accepted-failures,failing-checks}.ts",
    ],
    tests: [
      "test/health/run-checks.test.ts",
      "test/operations/{accepted-failures,checks-and-changes,gate-flags,rules/decide,rules/start-next,storage/*}.test.ts",
    ],
  },
  rules: {
    sources: ["src/operations/rules/{can-revert,start-next}.ts"],
    tests: ["test/operations/rules/{decide,reverts,start-next}.test.ts"],
  },
  engine: {
    guards: ["src/operations/**/*.ts"],
    sources: ["src/operations/execution/{await-gates,guarded-write}.ts", "src/operations/engine/rollout/roll-out.ts"],
    tests: ["test/operations/**/*.test.ts"],
  },
  approvals: {
    sources: [
      "src/action/admit-author.ts",
      "src/action/command/{*approval*,verify-*,command-context,refuse-*,request-event}.ts",
      "src/action/{operate-phase/{approved,verify}-operation,plan-phase/admit-request,plan-phase/decide-plan}.ts",
      "src/adapters/github/{environment,people,read-request,request-runs,reviews}.ts",
      "src/bot/relay/{decide-request,read-access}.ts",
      "src/chatops/{authorize-command,decide-permission,require-own-comment}.ts",
    ],
    tests: [
      "test/{action/command,action/operate-phase,action/plan-phase,adapters/github,bot/relay,chatops}/**/*.test.ts",
      "test/action/admit-author.test.ts",
    ],
  },
  comments: {
    sources: [
      "src/chatops/find-command-lines.ts",
      "src/action/{strangers,command/screen-authors,operate-phase/abort-inbox}.ts",
      "src/adapters/github/follow-comments.ts",
    ],
    tests: [
      "test/chatops/find-command-lines.test.ts",
      "test/action/{action-abort,admit-author,strangers}.test.ts",
      "test/adapters/github/{comments,follow-comments}.test.ts",
    ],
  },
  evidence: {
    sources: ["src/operations/{engine/redact-logs,steps/read-failure-log}.ts"],
    tests: ["test/operations/{redact-evidence,failure-evidence}.test.ts"],
  },
  merges: {
    sources: [
      "src/operations/on-merge/{find-approver,signatures,verify-merge}.ts",
      "src/operations/{rules/failed-changes,rules/last-applied,state/approval}.ts",
    ],
    tests: ["test/operations/on-merge/*.test.ts", "test/action/command/earlier-approval.test.ts"],
  },
  redaction: {
    sources: ["src/diff/redaction/**/*.ts"],
    tests: ["test/diff/redaction/**/*.test.ts", "test/report/{neutralise,render-comment,render-error}.test.ts"],
  },
};

/** These take minutes together, and each mutant that survives would run them again. */
export const slowSafetyTests = [
  "test/operations/continue-after-kills.test.ts",
  "test/operations/bootstrap/{helmfile,objects}.test.ts",
  "test/operations/reset/reset.test.ts",
  "test/operations/upgrade-kubernetes/{manifests,upgrade-kubernetes}.test.ts",
  "test/diff/redaction/{independent-of-secrets,no-secret-survives,operations-and-secrets}.test.ts",
];

/** Returns the globs of the area that `$AREA` names, or of all areas. `$TESTS`, a glob, replaces their tests. */
export function chooseSafetyArea(): Required<SafetyArea> {
  const { AREA, TESTS } = process.env;
  const chosen = Object.entries(areas).filter(([name]) => !AREA || name === AREA);
  if (chosen.length === 0) throw new Error(`AREA must be one of ${Object.keys(areas).join(", ")}`);

  return {
    sources: chosen.flatMap(([, area]) => area.sources),
    guards: chosen.flatMap(([, area]) => area.guards ?? []),
    tests: TESTS ? [TESTS] : chosen.flatMap(([, area]) => area.tests),
  };
}
