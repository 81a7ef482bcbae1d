import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  explainProblem
} from "./chunk-RQ3UYZ5S.mjs";
import {
  requireNamedCommit
} from "./chunk-PCH6J7ON.mjs";
import {
  parseCommand
} from "./chunk-22753Q46.mjs";
import {
  formatCommand
} from "./chunk-46ODJMBA.mjs";
import "./chunk-CBV4JZS7.mjs";
import {
  outcomeOfError
} from "./chunk-IVDTT4DL.mjs";
import "./chunk-5OHMMLHD.mjs";
import "./chunk-VJADHFKF.mjs";
import "./chunk-7YJGBFTD.mjs";
import "./chunk-H3CZWQ7T.mjs";
import {
  onlyInTerminal
} from "./chunk-NA3SRWOT.mjs";
import "./chunk-2N5CZWJR.mjs";
import "./chunk-5CQYKC2S.mjs";
import "./chunk-NYJXBBS6.mjs";
import "./chunk-CLBPKZDL.mjs";
import "./chunk-PO7WIOW2.mjs";
import "./chunk-PHGQARF4.mjs";
import "./chunk-RLKUKFCG.mjs";
import "./chunk-3A5EYTHE.mjs";
import "./chunk-OKPUAPBQ.mjs";
import "./chunk-53EUKHB5.mjs";
import "./chunk-7X62TLF2.mjs";
import "./chunk-FFUMUOPK.mjs";
import "./chunk-A7HESRIH.mjs";
import "./chunk-BB7ZNWSR.mjs";
import "./chunk-RIJXBM2P.mjs";
import {
  isCredentialCommand
} from "./chunk-YAPXMYYT.mjs";
import "./chunk-DZNSPNPI.mjs";
import "./chunk-GXZPFVKY.mjs";
import "./chunk-ZM5X5IIR.mjs";
import "./chunk-WN6776VT.mjs";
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

// src/action/plan-phase/answer-line.ts
async function answerLine(line, number, context, job) {
  const { log, redactor } = job.publisher;
  const parsed = parseCommand(line);
  if (parsed.kind !== "command") {
    const { problem } = parsed;
    return { answers: [explainProblem(line, problem, redactor)], outcome: { outcome: "refused", code: problem.code } };
  }
  try {
    if (parsed.command.commit !== void 0) requireNamedCommit(parsed.command, await context.target());
    return await route(parsed.command, number, context, job);
  } catch (error) {
    context.repository.signal.throwIfAborted();
    log.failure(error);
    return { answers: [{ kind: "error", error: redactor.error(error) }], outcome: outcomeOfError(error) };
  }
}
async function route(command, number, context, job) {
  const { connector, publisher } = job;
  const { redactor } = publisher;
  const readOnly = () => import("./read-commands-F4FRHWXF.mjs");
  if (isCredentialCommand(command)) throw onlyInTerminal(formatCommand(command));
  switch (command.name) {
    case "help":
      return { answers: [{ kind: "help", ...command.topic !== void 0 && { topic: command.topic } }] };
    case "whoami":
    case "can":
      return { answers: await (await readOnly()).describePermissions(command, context, redactor) };
    case "render":
    case "schematic":
      return { answers: [await (await readOnly()).describeNode(command, context, redactor)] };
    case "status":
    case "health":
    case "etcd status":
      return { answers: [await (await readOnly()).inspect(command, context, connector, redactor)] };
    case "etcd snapshots": {
      const { listSnapshots } = await import("./list-snapshots-CAAWG44J.mjs");
      return { answers: [await listSnapshots(command, context, connector, redactor)] };
    }
    case "download-image":
      return { answers: [await (await import("./link-images-HHA7O36P.mjs")).linkImages(command, context, redactor)] };
    case "diff": {
      const selection = await (await readOnly()).selectAuthorized(command, context);
      return (await import("./diff-event-D5CCNT4S.mjs")).diffCommand(selection, job);
    }
    case "approve":
    case "reject":
      throw new UserError(`Cannot ${command.name} by comment: it needs the bot, and this workflow runs without it`, {
        code: "operation_unsupported",
        hint: "Open the workflow run and select Review deployments."
      });
    case "lock":
    case "unlock":
    case "continue":
    case "abort":
      return (await import("./lock-commands-F425LD6D.mjs")).answerLockCommand({ command, number }, context, connector, publisher);
    default:
      return (await import("./propose-operation-MGD56FXN.mjs")).proposeOperation(
        { command, number },
        context,
        connector,
        publisher
      );
  }
}
export {
  answerLine
};
