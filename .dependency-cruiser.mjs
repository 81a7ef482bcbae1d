// The import rules of docs/architecture.md. A stage may import only earlier stages.
const stages = [
  "chatops",
  "cluster",
  "config",
  "diff",
  "health",
  "layouts",
  "recipes",
  "redaction",
  "report",
  "settings",
  "templates",
];

const journeys = ["announce", "inspect", "migrate", "on-merge", "onboarding/init", "operations", "plan"];

/** The types and records of operations that other folders share. */
const operationData = ["operations/state", "operations/ports"];

/** The shared folders of operations/. Each may import only those before it, so none can import an operation. */
const operationLayers = ["state", "ports", "rules", "execution", "steps", "engine"].map((name) => `operations/${name}`);

/** The folders that each stage may import, besides the shared files. */
const allowed = {
  chatops: [],
  cluster: ["chatops"],
  "templates/jinja": [],
  "templates/go": [],
  config: ["templates", "cluster"],
  diff: ["cluster", "config"],
  recipes: ["chatops", "cluster", "config", "templates"],
  layouts: ["chatops", "cluster", "config", "recipes", "templates"],
  settings: ["chatops", "cluster", "config", "layouts", "recipes", "templates"],
  health: ["cluster", "config", "diff"],
  report: ["chatops", "cluster", "config", "diff", "health", "redaction", ...operationData],
};

const shared =
  "^src/shared/(blob-id|consents|diff-budget|errors|likely-files|managed-by|memoize|nearest-name|publisher|renewal)\\.ts$";

const folder = (names) => `^src/(${names.join("|")})/`;

const stageRules = Object.entries(allowed).map(([stage, upstream]) => ({
  name: `${stage}-imports-only-earlier-stages`,
  comment: `${stage}/ may import only ${["the shared files", ...upstream].join(", ")}`,
  severity: "error",
  from: { path: `^src/${stage}/` },
  to: { path: "^src/", pathNot: [shared, folder([stage, ...upstream])] },
}));

const layerRules = operationLayers.map((layer, index) => ({
  name: `${layer}-imports-only-earlier-layers`,
  severity: "error",
  from: { path: folder([layer]) },
  to: { path: "^src/operations/", pathNot: folder(operationLayers.slice(0, index + 1)) },
}));

export default {
  forbidden: [
    ...stageRules,
    ...layerRules,
    {
      name: "steps-know-no-commands",
      severity: "error",
      from: { path: folder([...operationData, "operations/(rules|execution|steps|engine/rollout)"]) },
      to: {
        path: "^src/",
        pathNot: [shared, folder(["cluster", "config", "diff", "health", "layouts", "operations"])],
      },
    },
    {
      name: "shared-files-import-no-other-folder",
      severity: "error",
      from: { path: "^src/shared/" },
      to: { path: "^src/(?!shared/)" },
    },
    {
      name: "only-the-cli-uses-the-terminal",
      severity: "error",
      from: { path: "^src/", pathNot: "^src/(cli\\.ts$|(cli|terminal|onboarding/(doctor|renew|setup|uninstall))/)" },
      to: { path: folder(["terminal", "onboarding/(doctor|renew|setup|uninstall)"]) },
    },
    {
      name: "jinja-has-one-entry-point",
      severity: "error",
      from: { path: "^src/", pathNot: "^src/desired/templates/jinja/" },
      to: { path: "^src/desired/templates/jinja/(?!index)" },
    },
    {
      name: "redaction-imports-only-types",
      comment:
        "redaction/ may import types of earlier stages, and code only of itself, errors.ts and the files that define what is secret and what is equal",
      severity: "error",
      from: { path: "^src/diff/redaction/" },
      to: {
        path: "^src/",
        pathNot: [
          "^src/shared/errors\\.ts$",
          "^src/diff/redaction/",
          "^src/desired/config/(fields/find-field|secrets/find-references|tree/(config-node|secret|subtree-cache))\\.ts$",
          "^src/diff/compare-(configs|trees)\\.ts$",
        ],
        dependencyTypesNot: ["type-only"],
      },
    },
    {
      name: "redaction-imports-only-earlier-stages",
      severity: "error",
      from: { path: "^src/diff/redaction/" },
      to: {
        path: "^src/",
        pathNot: [
          "^src/shared/errors\\.ts$",
          folder(["redaction", "cluster", "config", "diff", "health", ...operationData]),
        ],
      },
    },
    {
      name: "stages-import-no-adapter-journey-or-entry-point",
      severity: "error",
      from: { path: folder(stages) },
      to: { path: folder(["adapters", "action", "bot", "cli", ...journeys]), pathNot: folder(operationData) },
    },
    {
      name: "stages-touch-no-network-or-process",
      comment: "clock, environment, files and network arrive as arguments",
      severity: "error",
      from: { path: folder([...stages, "operations"]) },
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
        path: folder([...stages, "operations"]),
        pathNot: "^src/chatops/(request-record|approval-record|run-note)\\.ts$",
        dependencyTypesNot: ["type-only"],
      },
    },
    {
      name: "journeys-never-import-adapters",
      severity: "error",
      from: { path: folder(journeys) },
      to: { path: "^src/adapters/" },
    },
    {
      name: "plan-never-writes",
      severity: "error",
      from: { path: "^src/plan/" },
      to: { path: "^src/operations/" },
    },
    {
      name: "inspect-never-writes",
      comment: "It needs only the lock's type",
      severity: "error",
      from: { path: "^src/report/inspect/" },
      to: { path: "^src/operations/", dependencyTypesNot: ["type-only"] },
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
    {
      name: "no-circular",
      severity: "error",
      from: { path: "^(src|playground)/", pathNot: "/proto/" },
      to: { circular: true },
    },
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
