// The import rules of docs/architecture.md. A stage may import only earlier stages.
const stages = [
  "chatops",
  "cluster",
  "config",
  "diff",
  "go-template",
  "health",
  "jinja",
  "lifecycle",
  "redaction",
  "report",
];

/** The folders that each stage may import, besides the shared files. */
const allowed = {
  chatops: [],
  cluster: ["chatops"],
  jinja: [],
  "go-template": [],
  config: ["jinja", "go-template", "cluster"],
  diff: ["cluster", "config"],
  health: ["cluster", "config", "diff"],
  lifecycle: ["cluster", "config", "diff", "health"],
  report: ["chatops", "cluster", "config", "diff", "health", "lifecycle", "redaction"],
};

const shared = "^src/(consents|errors|memoize|nearest-name)\\.ts$";

const folder = (names) => `^src/(${names.join("|")})/`;

const stageRules = Object.entries(allowed).map(([stage, upstream]) => ({
  name: `${stage}-imports-only-earlier-stages`,
  comment: `${stage}/ may import only ${["the shared files", ...upstream].join(", ")}`,
  severity: "error",
  from: { path: `^src/${stage}/` },
  to: { path: "^src/", pathNot: [shared, folder([stage, ...upstream])] },
}));

export default {
  forbidden: [
    ...stageRules,
    {
      name: "jinja-has-one-entry-point",
      severity: "error",
      from: { path: "^src/", pathNot: "^src/templates/jinja/" },
      to: { path: "^src/templates/jinja/(?!index)" },
    },
    {
      name: "redaction-imports-only-types",
      comment:
        "redaction/ may import types of cluster … lifecycle, and code only of itself, errors.ts and the files that define what is secret and what is equal",
      severity: "error",
      from: { path: "^src/redaction/" },
      to: {
        path: "^src/",
        pathNot: [
          "^src/errors\\.ts$",
          "^src/redaction/",
          "^src/config/(fields/find-field|secrets/find-references|tree/(config-node|secret))\\.ts$",
          "^src/diff/compare-(configs|trees)\\.ts$",
        ],
        dependencyTypesNot: ["type-only"],
      },
    },
    {
      name: "redaction-imports-only-earlier-stages",
      severity: "error",
      from: { path: "^src/redaction/" },
      to: {
        path: "^src/",
        pathNot: ["^src/errors\\.ts$", folder(["redaction", "cluster", "config", "diff", "health", "lifecycle"])],
      },
    },
    {
      name: "stages-import-no-adapter-journey-or-entry-point",
      severity: "error",
      from: { path: folder(stages) },
      to: { path: ["^src/adapters/", "^src/(action|bot|cli|init|inspect|migrate|on-merge|plan|operate)(\\.ts$|/)"] },
    },
    {
      name: "stages-touch-no-network-or-process",
      comment: "clock, environment, files and network arrive as arguments",
      severity: "error",
      from: { path: folder(stages) },
      to: {
        dependencyTypes: ["core"],
        path: "^(node:)?(fs|http|http2|https|net|tls|child_process|process|worker_threads)",
      },
    },
    {
      name: "adapters-are-independent",
      severity: "error",
      from: { path: "^src/adapters/([^/]+)/" },
      to: { path: "^src/adapters/", pathNot: "^src/adapters/$1/" },
    },
    {
      name: "adapters-import-only-types-of-stages",
      comment: "Except for the formats of the records that the bot stores on GitHub",
      severity: "error",
      from: { path: "^src/adapters/" },
      to: {
        path: folder(stages),
        pathNot: "^src/chatops/(request-record|approval-record|run-note)\\.ts$",
        dependencyTypesNot: ["type-only"],
      },
    },
    {
      name: "journeys-never-import-adapters",
      severity: "error",
      from: { path: "^src/(init|inspect|migrate|on-merge|plan|operate)(\\.ts$|/)" },
      to: { path: "^src/adapters/" },
    },
    {
      name: "plan-never-writes",
      severity: "error",
      from: { path: "^src/plan(\\.ts$|/)" },
      to: { path: "^src/operations/steps/" },
    },
    {
      name: "inspect-never-writes",
      comment: "It needs only the lock's type",
      severity: "error",
      from: { path: "^src/inspect(\\.ts$|/)" },
      to: { path: "^src/operations/steps/", dependencyTypesNot: ["type-only"] },
    },
    {
      name: "nothing-imports-an-entry-point",
      severity: "error",
      from: { path: "^(src|test|bench)/" },
      to: { path: "^src/(action|bot|cli)\\.ts$" },
    },
    {
      name: "entry-point-folders-are-private",
      severity: "error",
      from: { path: "^src/", pathNot: "^src/(action|bot|cli)(/|\\.ts$)" },
      to: { path: "^src/(action|bot|cli)/" },
    },
    {
      name: "entry-points-are-independent",
      severity: "error",
      from: { path: "^src/(action|bot|cli)(/|\\.ts$)" },
      to: { path: "^src/(action|bot|cli)/", pathNot: "^src/$1/" },
    },
    {
      name: "bot-cannot-reach-talos",
      severity: "error",
      from: { path: "^src/bot\\.ts$" },
      to: { path: "^src/adapters/talos/", reachable: true },
    },
    {
      name: "action-phases-are-independent",
      severity: "error",
      from: { path: "^src/action/([^/]+)/" },
      to: { path: "^src/action/", pathNot: "^src/action/($1|command|job)/" },
    },
    {
      name: "action-job-knows-no-commands",
      severity: "error",
      from: { path: "^src/action/job/" },
      to: { path: "^src/action/command/" },
    },
    {
      name: "action-cannot-reach-probot",
      severity: "error",
      from: { path: "^src/action\\.ts$" },
      to: { path: "node_modules/probot/", reachable: true },
    },
    {
      name: "product-imports-no-simulator",
      severity: "error",
      from: { path: "^src/" },
      to: { path: "^(simulators|playground|test)/" },
    },
    { name: "no-circular", severity: "error", from: { path: "^src/", pathNot: "/proto/" }, to: { circular: true } },
    { name: "no-folder-cycles", severity: "error", scope: "folder", from: { path: "^src/" }, to: { circular: true } },
    {
      name: "no-orphans",
      severity: "error",
      from: {
        orphan: true,
        path: "^src/",
        pathNot: ["/proto/", "^src/(action|bot|cli)\\.ts$"],
      },
      to: {},
    },
    { name: "not-to-unresolvable", severity: "error", from: {}, to: { couldNotResolve: true } },
  ],
  options: {
    tsPreCompilationDeps: "specify",
    tsConfig: { fileName: "tsconfig.json" },
    doNotFollow: { path: "node_modules" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "node", "default", "types"] },
  },
};
