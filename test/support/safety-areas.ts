/** The code that keeps clusters and secrets safe, and its tests. Coverage and mutation runs measure it. */
const areas = {
  gates: {
    sources: ["src/health/gates/*.ts", "src/diff/dangers/*.ts"],
    tests: ["test/health/**/*.test.ts", "test/diff/find-dangers.test.ts"],
  },
  engine: {
    sources: [
      "src/operations/*.ts",
      "src/operations/engine/{acquire-lock,execute-plan}.ts",
      "src/operations/engine/gates/*.ts",
      "src/operations/engine/rollout/{change-node,process-node,roll-nodes}.ts",
      "src/operations/execution/{await-gates,guarded-write,journal}.ts",
      "src/operations/steps/{disrupt-node,recovery-steps,remove-member,verify-*,wait-for-node}.ts",
    ],
    tests: ["test/operations/**/*.test.ts"],
  },
  approvals: {
    sources: [
      "src/{action,bot,chatops}/**/*{approval,authorize,decide-permission,verify}*.ts",
      "src/on-merge/{decide-sync,read-approval,signatures,verify-merge}.ts",
    ],
    tests: ["test/{action/command,action/operate-phase,bot/commands,chatops,on-merge}/**/*.test.ts"],
  },
  redaction: {
    sources: ["src/redaction/**/*.ts"],
    tests: ["test/{redaction,report}/**/*.test.ts"],
  },
};

/** These take minutes together, and each mutant that survives would run them again. */
export const slowSafetyTests = [
  "test/operations/continue-after-kills.test.ts",
  "test/operations/bootstrap/{helmfile,objects}.test.ts",
  "test/operations/reset/reset.test.ts",
  "test/operations/upgrade-kubernetes/{manifests,upgrade-kubernetes}.test.ts",
  "test/redaction/no-secret-survives.test.ts",
];

/** Returns the globs of the area that `$AREA` names, or of all areas. `$TESTS`, a glob, replaces their tests. */
export function chooseSafetyArea(): { sources: string[]; tests: string[] } {
  const { AREA, TESTS } = process.env;
  const chosen = Object.entries(areas).filter(([name]) => !AREA || name === AREA);
  if (chosen.length === 0) throw new Error(`AREA must be one of ${Object.keys(areas).join(", ")}`);

  return {
    sources: chosen.flatMap(([, area]) => area.sources),
    tests: TESTS ? [TESTS] : chosen.flatMap(([, area]) => area.tests),
  };
}
