import { describeApi } from "./describe-api.ts";
import { describeApps } from "./describe-apps.ts";
import { describeAudit } from "./describe-audit.ts";
import { describeJobs } from "./describe-jobs.ts";
import { describeLeftovers } from "./describe-leftovers.ts";
import { describeLock } from "./describe-lock.ts";
import { describeManifests } from "./describe-manifests.ts";
import { describeNodes } from "./describe-nodes.ts";
import { describeService, type ServerWithPods } from "./describe-service.ts";

/**
 * Declares the tests that both the simulator and a real control plane must pass.
 *
 * They reach the server only through its API. A test that needs an injected fault doesn't belong here.
 */
export function describeContract(openServer: () => Promise<ServerWithPods>): void {
  describeApi(openServer);
  describeLock(openServer);
  describeNodes(openServer);
  describeApps(openServer);
  describeManifests(openServer);
  describeJobs(openServer);
  describeAudit(openServer);
  describeService(openServer);
  describeLeftovers(openServer);
}
