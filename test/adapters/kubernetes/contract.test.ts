import { startKubernetes } from "../../support/start-kubernetes.ts";
import { describeContract } from "./contract/describe-contract.ts";

// The tests' nodes send no heartbeats.
const timing = { nodeLostMs: 3_600_000 };

describeContract(async () => (await startKubernetes({ timing })).kubernetes);
