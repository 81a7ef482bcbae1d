import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  openMergeHistory,
  readBranch,
  withMergeContext
} from "./chunk-R3FEIULS.mjs";
import {
  findReviewers
} from "./chunk-CXVPZFJG.mjs";
import {
  followMerges
} from "./chunk-W55IECHG.mjs";
import {
  encodeOperations
} from "./chunk-OHX6XALY.mjs";
import "./chunk-WXHCVWCQ.mjs";
import "./chunk-73L3SMO7.mjs";
import "./chunk-PCH6J7ON.mjs";
import "./chunk-KXZXU36Z.mjs";
import "./chunk-FK3XRUCY.mjs";
import "./chunk-22753Q46.mjs";
import "./chunk-46ODJMBA.mjs";
import "./chunk-EEYSR2QJ.mjs";
import "./chunk-YCZVRTEH.mjs";
import "./chunk-LK5KWYPA.mjs";
import "./chunk-CXV3SX5K.mjs";
import {
  writeOutputs
} from "./chunk-IVDTT4DL.mjs";
import "./chunk-NXK2SKNF.mjs";
import "./chunk-JNLGE3O2.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import "./chunk-SN6B3RQF.mjs";
import "./chunk-OMVYFLHJ.mjs";
import "./chunk-HU5KM55M.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import "./chunk-DYEVXMOF.mjs";
import "./chunk-NA3SRWOT.mjs";
import {
  chooseClusters
} from "./chunk-HDKDPZAP.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-YK3MDV67.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-XT6VOLEE.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-24QZSUY6.mjs";
import "./chunk-WFK2J556.mjs";
import "./chunk-ITS4IO4R.mjs";
import "./chunk-HXVP2OM3.mjs";
import "./chunk-IUVJNCI5.mjs";
import "./chunk-UYZ55EK4.mjs";
import "./chunk-Q5OLEL7S.mjs";
import "./chunk-4AGOQGVK.mjs";
import "./chunk-MKXWBNA5.mjs";
import "./chunk-D7QI4OMT.mjs";
import "./chunk-Z2NULEUA.mjs";
import "./chunk-QFKU2AF2.mjs";
import "./chunk-JZ3KENT4.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-WHYOHV7F.mjs";
import "./chunk-V6OGMSWT.mjs";
import "./chunk-OPPG5E4O.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FCK4NLSK.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-RIJXBM2P.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-RI7MY43D.mjs";
import "./chunk-DQJSBZZ2.mjs";
import "./chunk-G6T3F5SM.mjs";
import "./chunk-LMDZFEGK.mjs";
import "./chunk-USO4Y6NQ.mjs";
import "./chunk-7Y4X7OSY.mjs";
import "./chunk-GNHVIQSY.mjs";
import "./chunk-FU67CD5M.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-JV3HATGO.mjs";
import "./chunk-F6E5SK7H.mjs";
import "./chunk-WZLZ75XA.mjs";
import "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-XBFSCTQ6.mjs";
import "./chunk-WN6776VT.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-I7QBXICL.mjs";
import "./chunk-EDCMZW7G.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/cluster/cluster.ts
function usesSyncWorkflow({ onMerge, windows }) {
  return onMerge !== "plan" || windows.length > 0;
}

// src/action/plan-phase/plan-merges.ts
async function planMerges(job) {
  const { inputs, publisher, repository } = job;
  const { sha, settings } = await readBranch(repository);
  const clusters = chooseClusters(settings, { ...inputs.cluster && { name: inputs.cluster }, selectors: ["all"] });
  const operations = [];
  const failures = [];
  for (const cluster of clusters.filter(usesSyncWorkflow)) {
    try {
      const operation = await planCluster(cluster, sha, job);
      if (operation) operations.push({ ...operation, number: operations.length + 1, cluster: cluster.name });
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      publisher.log.failure(error);
      failures.push(`${cluster.name}: ${error.message}`);
    }
  }
  writeOutputs({ operate: String(operations.length > 0), operations: encodeOperations(operations) });
  if (operations.length === 0) publisher.conclude(failures);
}
async function planCluster(cluster, sha, { connector, publisher, repository }) {
  const branch = { cluster, sha, history: openMergeHistory(cluster, repository, publisher), signal: repository.signal };
  const decision = await withMergeContext(branch, connector, followMerges);
  if (decision.kind === "idle") return void publisher.log.info(`${cluster.name}: ${decision.reason}`);
  if (decision.kind === "execute") {
    const { command, digest: digest2 } = decision.sync;
    return { command, digest: digest2, sha: decision.sync.sha, environment: "" };
  }
  const { notice, plan, pull } = decision;
  const environment = notice.kind === "asked" && await findReviewers(cluster, repository);
  if (!environment || plan === void 0) return void 0;
  const { value: digest, parts } = plan.digest;
  return { command: "sync", digest, parts, sha, environment, pullRequest: pull.number };
}
export {
  planMerges
};
