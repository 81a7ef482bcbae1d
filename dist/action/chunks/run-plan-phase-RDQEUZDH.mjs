import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  outcomeOfPlan
} from "./chunk-IX7QAHYC.mjs";
import "./chunk-JPIPBV46.mjs";
import {
  encodeOperations
} from "./chunk-OHX6XALY.mjs";
import "./chunk-WXHCVWCQ.mjs";
import "./chunk-PCH6J7ON.mjs";
import "./chunk-22753Q46.mjs";
import "./chunk-46ODJMBA.mjs";
import {
  writeOutputs,
  writeSummary
} from "./chunk-IVDTT4DL.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import {
  commandPlace,
  openCommand,
  replyPlace
} from "./chunk-VVLXUBHR.mjs";
import {
  decideAccess
} from "./chunk-DYEVXMOF.mjs";
import {
  notAllowedAnything
} from "./chunk-NA3SRWOT.mjs";
import "./chunk-3O5LBUEL.mjs";
import "./chunk-HDKDPZAP.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-PO7WIOW2.mjs";
import {
  readRole
} from "./chunk-XT6VOLEE.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-WPU3XYCU.mjs";
import "./chunk-KU3OFJ6Q.mjs";
import "./chunk-PEQXALIC.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-CYSPWMOK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-ZINHA4WC.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-RIJXBM2P.mjs";
import "./chunk-KLYJRGOZ.mjs";
import "./chunk-GC2NO3K5.mjs";
import "./chunk-N4EH5FYX.mjs";
import "./chunk-YAPXMYYT.mjs";
import "./chunk-QNEGJ2MQ.mjs";
import "./chunk-AAERJ74F.mjs";
import "./chunk-AJEPGMKD.mjs";
import "./chunk-KDJSGY6L.mjs";
import "./chunk-KSJLQQ6B.mjs";
import "./chunk-BYAHRG6R.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";
import "./chunk-GPGF2YYJ.mjs";
import "./chunk-NTXQJOUO.mjs";

// src/action/plan-phase/run-plan-phase.ts
async function runPlanPhase(event, job) {
  const { inputs, publisher, repository } = job;
  const context = openCommand(event, repository, inputs.cluster);
  const results = await answerEvent(context, job);
  const isRefused = await reply(results, context, publisher);
  const operations = results.flatMap(({ operation }) => operation ?? []);
  const diffs = results.flatMap((result) => result.diffs ?? []);
  await writeSummary(results.flatMap(({ summary }) => summary ?? []).join("\n\n"));
  writeOutputs({ operate: String(operations.length > 0), operations: encodeOperations(operations) });
  if (diffs.length > 0) (await import("./write-diff-outputs-6E5J6RD2.mjs")).writeDiffOutputs(diffs, publisher);
  const place = event.pullRequest === void 0 ? "job summary" : "pull request";
  const refusal = isRefused && event.reactTo === void 0 ? [`The command was refused. See the ${place}.`] : [];
  publisher.conclude([...refusal, ...diffs.flatMap(({ failure }) => failure ?? [])]);
  return outcomeOfPlan(results[0] ?? {}, publisher.problems);
}
async function answerEvent(context, job) {
  const { event } = context;
  const { log, react, redactor } = job.publisher;
  const access = event.admitted ? "allowed" : await readAccess(context, log);
  if (access === "ignored") {
    log.info("No reply: the requester has no access");
    return [];
  }
  if (access !== "allowed") return [{ answers: [{ kind: "error", error: redactor.error(notAllowedAnything()) }] }];
  await react(event.reactTo, "eyes");
  const { answerLine } = await import("./answer-line-LE4WTBVZ.mjs");
  const results = [];
  for (const [index, line] of event.lines.entries()) results.push(await answerLine(line, index + 1, context, job));
  return results;
}
async function readAccess(context, log) {
  const { author } = context.event;
  const { github, signal } = context.repository;
  const settings = await context.settings().catch((error) => {
    if (!(error instanceof UserError)) throw error;
    log.failure(error);
    return void 0;
  });
  const rights = await Promise.all((settings?.clusters ?? []).map((cluster) => context.rightsOf(author, cluster)));
  const role = rights[0]?.person.role ?? await readRole(github, author, { signal });
  const isPublic = settings === void 0 || (await context.target()).defaultBranch.isPublic;
  return decideAccess(settings && rights, { role, isPublic });
}
async function reply(results, context, publisher) {
  const { lines, reactTo } = context.event;
  const answers = lines.flatMap(
    (line, index) => (results[index]?.answers ?? []).map((answer) => ({ command: publisher.redactor.text(line), answer }))
  );
  if (answers.length === 0) return false;
  const kinds = new Set(answers.map(({ answer }) => answer.kind));
  const revision = kinds.has("config") || kinds.has("schematic") ? (await context.target()).sha : void 0;
  const { renderAnswers } = await import("./render-answers-3VPLVM65.mjs");
  const parts = renderAnswers(answers, { ...publisher.links, revision });
  const place = replyPlace(context, "answer");
  const isRefused = kinds.has("problem") || kinds.has("error");
  if (publisher.isClean(parts)) {
    if (place === void 0) await writeSummary(parts.join("\n"));
    else if (isRefused && context.event.request) {
      const { writeStatus } = await import("./show-status-SINK665L.mjs");
      await writeStatus(commandPlace(context, 1), parts.join("\n"), publisher);
    } else await publisher.comment(place, parts);
  }
  if (isRefused) await publisher.react(reactTo, "-1");
  return isRefused;
}
export {
  runPlanPhase
};
