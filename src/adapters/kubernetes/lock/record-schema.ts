/** The journal's format. Another version of talos-chatops may have written it. */
import * as z from "zod/mini";

/** The largest valid JavaScript date. */
const latestTime = 8.64e15;
const nodes = z.array(z.string());
const roundSchema = z.union([
  z.object({ kind: z.enum(["config", "nodes"]), nodes }),
  z.object({ kind: z.enum(["kubernetes", "talos"]), nodes, version: z.string().check(z.regex(/^[\w.-]+$/)) }),
]);
const baselineSchema = z.object({
  config: z.optional(z.string()),
  system: z.string(),
  kubernetesName: z.optional(z.string()),
  memberId: z.optional(z.string()),
  extensions: z.optional(z.array(z.string())),
  symptoms: z.array(z.string()),
  passedChecks: z.boolean(),
  servedApi: z.optional(z.boolean()),
  endpoints: z.optional(z.array(z.string())),
  abilities: z.optional(
    z.object({
      keys: z.array(z.string()),
      at: z.number(),
      hasRebooted: z.optional(z.boolean()),
      hasOlderLoss: z.optional(z.boolean()),
    }),
  ),
  mustLead: z.optional(z.array(z.enum(["kube-controller-manager", "kube-scheduler"]))),
  effects: z.optional(
    z.object({ names: z.array(z.string()), known: z.array(z.string()), brokeBoot: z.optional(z.boolean()) }),
  ),
});
const openChange = {
  change: z.optional(z.string()),
  before: z.optional(baselineSchema),
  revertsAt: z.optional(z.number()),
};
const phaseSchema = z.union([
  z.object({ kind: z.enum(["pending", "handed-over", "done", "unchanged"]) }),
  z.object({ kind: z.enum(["changing", "failed"]), ...openChange }),
  z.object({ kind: z.literal("stable"), before: baselineSchema }),
  z.object({ kind: z.literal("reverting"), failure: z.string(), ...openChange }),
]);
/** Loose, to keep fields that a newer version added. */
export const recordSchema = z.looseObject({
  version: z.literal(1),
  id: z.string(),
  command: z.string(),
  cluster: z.string(),
  revision: z.string(),
  requester: z.string(),
  startedAt: z.number().check(z.gte(0), z.lte(latestTime)),
  state: z.string(),
  digest: z.string(),
  digestParts: z.record(z.string(), z.string()),
  raftIndex: z.optional(z.number()),
  approval: z.optional(
    z.object({
      kind: z.enum(["merge", "review", "command"]),
      at: z.number(),
      pullRequest: z.optional(z.int()),
      push: z.optional(z.int()),
      requester: z.object({ login: z.string(), id: z.int() }),
      approvedBy: z.array(z.string()),
      rules: z.string(),
      desired: z.optional(z.string()),
    }),
  ),
  pausedAt: z.optional(z.number()),
  verifiedKinds: z.optional(z.record(z.string(), z.int())),
  knownFailures: z.optional(z.array(z.string())),
  oldConfigs: z.optional(z.array(z.string())),
  firstRestartAt: z.optional(z.number()),
  owesAfterJobs: z.optional(z.boolean()),
  hook: z.optional(z.object({ namespace: z.string(), name: z.string() })),
  givenUpBy: z.optional(z.string()),
  formerHosts: z.optional(nodes),
  doubts: z.optional(z.array(z.object({ node: z.string(), at: z.number() }))),
  undone: z.optional(nodes),
  rounds: z.optional(z.array(roundSchema)),
  nodes: z.array(
    z.looseObject({
      name: z.string(),
      phase: phaseSchema,
      step: z.optional(z.string()),
      steps: z.optional(z.array(z.string())),
      disruptedAt: z.optional(z.number()),
      bootTime: z.optional(z.number()),
      ran: z.optional(z.string()),
      image: z.optional(z.string()),
      changedEarlier: z.optional(z.boolean()),
      verifiedBoot: z.optional(z.string()),
      restarted: z.optional(z.boolean()),
      podKeys: z.optional(z.array(z.string())),
      verified: z.optional(z.boolean()),
      sent: z.optional(z.array(z.string())),
      fields: z.optional(z.array(z.string())),
    }),
  ),
});
