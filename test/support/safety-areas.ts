/** The code that keeps clusters and secrets safe, and its tests. Coverage and mutation runs measure it. */
const areas = {
  gates: {
    sources: ["src/health/gates/*.ts", "src/diff/dangers/*.ts", "src/operations/**/{gate-*,*-gates}.ts"],
    tests: ["test/{diff,health,operations}/**/*.test.ts"],
  },
  engine: {
    sources: ["src/operations/**/*.ts"],
    tests: ["test/operations/**/*.test.ts"],
  },
  approvals: {
    sources: ["src/{action,bot,chatops}/**/*{approval,authorize,permission,verify}*.ts", "src/on-merge/*.ts"],
    tests: ["test/{action/command,action/operate-phase,bot/commands,chatops,on-merge}/**/*.test.ts"],
  },
  redaction: {
    sources: ["src/redaction/**/*.ts"],
    tests: ["test/{redaction,report}/**/*.test.ts"],
  },
};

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
