/** `npm run check:queries`: checks every GraphQL query in src/ against GitHub's schema. */

import { globSync } from "node:fs";
import { recordCheckRuns } from "../src/adapters/github/check-run.ts";
import { isOriginalComment } from "../src/adapters/github/comments.ts";
import { readDefaultHead } from "../src/adapters/github/commits.ts";
import { addPaths } from "../src/adapters/github/open-pulls.ts";
import { readIdentity } from "../src/adapters/github/own-comments.ts";
import { queryFile } from "../src/adapters/github/query-repository.ts";
import { readBlob } from "../src/adapters/github/read-blobs.ts";
import { readFingerprints } from "../src/adapters/github/read-fingerprints.ts";
import { readOverview } from "../src/adapters/github/read-overview.ts";
import { judgeQueries, type Sender } from "./judge-queries.ts";

const options = { signal: undefined };
const sha = "a".repeat(40);
const checks = {
  names: ["one", "two"],
  repositoryId: "R_1",
  sha,
  title: "Title",
  conclusion: "success" as const,
  summary: "Summary",
};
const file = { path: "talos/node.yaml", kind: "file", sha, bytes: 1 } as const;
const tree = { find: async () => file, below: async () => [file], known: () => [file] };

const senders: readonly Sender[] = [
  (github) => recordCheckRuns(github, checks, options),
  (github) => isOriginalComment(github, { nodeId: "IC_1" }, options),
  (github) => readIdentity(github, options),
  (github) => readDefaultHead(github, options),
  (github) => addPaths(github, [{ number: 1, headSha: sha, fork: false }], options),
  (github) => queryFile(github, "HEAD:settings.yaml", options),
  (github) => readFingerprints(github, [sha], [".", file.path], options),
  (github) => readBlob(github, file, tree, options),
  (github) =>
    readOverview(github, { number: 1, settingsPath: "settings.yaml", files: [`${sha}:${file.path}`] }, options),
];

// These files only pass on the queries of others, or describe their errors.
const exclude = ["connect-github", "connect-toolkit", "describe-request", "require-api-response"].map(
  (name) => `src/adapters/github/${name}.ts`,
);
const files = globSync("src/**/*.ts", { exclude });
const findings = await judgeQueries(files, senders);

for (const finding of findings) console.error(finding);
console.log(`${senders.length} GraphQL queries, ${findings.length} findings`);
if (findings.length > 0) process.exitCode = 1;
