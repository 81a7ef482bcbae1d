import { globSync, readFileSync } from "node:fs";

/**
 * The test files that start servers or child processes. `npm run test:journeys` runs them.
 *
 * `npm test` runs every other file outside test/real/, so a new file is never left out of both.
 */
export const journeyFiles = [
  "{docs,fuzz,journeys,playground,release,simulators}/**/*",
  "action/{action-*,plan-comment,watch-runner}",
  "action/command/{approval-policy,earlier-approval,merge-history,require-approval,verify-*}",
  "action/operate-phase/verify-operation",
  "action/plan-phase/read-commands",
  "adapters/github/!(app-credentials)",
  "adapters/{image-factory,kubernetes,notifications,talos}/*",
  "adapters/secret-stores/{akeyless,create-secret-stores,onepassword}",
  "adapters/{snapshots/open-snapshots,workspace/open-revision}",
  "bot/{start-bot,http/*,deliveries/sweep-deliveries}",
  "bot/commands/{on-comment,on-label,on-rerequest,record-approval}",
  "bot/requests/{any-order,dispatching,follow-request,poll}",
  "cli/!(interrupts)",
  "desired/layouts/topf/read-topf-layers",
  "contract/app-yml",
  "scripts/{patch,template}",
  "operations/on-merge/on-merge",
  "cli/{doctor/doctor,init/init,setup/*,uninstall/uninstall}",
  "operations/bootstrap/{helmfile,objects}",
  "operations/{engine/early-refusals,reset/reset}",
].map((pattern) => `test/${pattern}.test.ts`);

/** Lists the files whose long tests `npm test` only samples. `npm run test:journeys` runs them again, in full. */
export function findSampledFiles(): string[] {
  return globSync("test/**/*.test.ts").filter((file) => readFileSync(file, "utf8").includes('/sample-in-fast-run.ts"'));
}
