import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  reactToComment
} from "./chunk-5OHMMLHD.mjs";
import {
  setFailed
} from "./chunk-VJADHFKF.mjs";
import {
  publishStickyComment
} from "./chunk-YK3MDV67.mjs";
import {
  visibleText
} from "./chunk-PHGQARF4.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/action/job/publisher.ts
var redactionFailed = "> [!CAUTION]\n> Details are omitted because their secrets couldn't be redacted.\n";
function createPublisher(github, links, options) {
  const { log, readOnly } = options;
  const { redactor } = log;
  const problems = [];
  const post = async (write, signal = options.signal) => {
    try {
      return await write(github, { signal });
    } catch (error) {
      if (!(error instanceof UserError)) throw error;
      if (readOnly) log.info(`Not posted, because this run's token is read-only: ${error.message}`);
      else {
        log.warn(error.hint === void 0 ? error.message : `${error.message}. ${error.hint}`);
        problems.push(error);
      }
      return void 0;
    }
  };
  return {
    log,
    redactor,
    links,
    problems,
    post,
    async comment(place, parts, signal) {
      if (place === void 0) return;
      const posted = await post((_, waiting) => publishStickyComment(github, { ...place, parts }, waiting), signal);
      if (posted) log.info(`Comment: ${posted.url}`);
    },
    async react(commentId, content, signal) {
      if (commentId === void 0) return;
      await post((_, waiting) => reactToComment(github, { commentId, content }, waiting), signal);
    },
    finalSignal: () => AbortSignal.timeout(options.signal.aborted ? 2e3 : 6e4),
    isClean(texts, planRedactor) {
      const except = [links.runUrl, links.repositoryUrl];
      const redactors = planRedactor ? [planRedactor, redactor] : [redactor];
      const isClean = texts.every((text) => redactors.every((each) => each.isClean(text, { except })));
      if (!isClean) log.warn("A result is omitted because its secrets couldn't be redacted. Please report this.");
      return isClean;
    },
    conclude(failures) {
      const reasons = [...failures, ...problems.map(({ message }) => message)];
      if (reasons.length > 0) setFailed(visibleText(redactor.text(reasons.join("\n"))));
    }
  };
}

export {
  redactionFailed,
  createPublisher
};
