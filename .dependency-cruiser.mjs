// The import rules. docs/internals/architecture.md explains the order.

/** The folders of src/, from the bottom. A folder imports only those before it. */
const core = ["shared", "talos", "chatops", "desired", "diff", "health", "plan", "operations", "report"];
const programs = "(action|bot|cli)";
const folders = [...core, "adapters", programs];

/** The shared folders of operations/, in the same order. So none of them can import an operation. */
const operationLayers = ["state", "ports", "rules", "execution", "steps", "engine"].map((name) => `operations/${name}`);

const inside = (...names) => `^src/(${names.join("|")})/`;
const forbid = (name, from, to, scope) => ({ name, severity: "error", from, to, scope });

/** Within `parent`, lets each of the folders import only itself and those before it. */
function keepOrder(names, parent) {
  return names.map((name, index) =>
    forbid(
      `${name} imports only the folders below it`,
      { path: inside(name) },
      { path: parent, pathNot: inside(...names.slice(0, index + 1)) },
    ),
  );
}

const design = [
  ...keepOrder([...core, "adapters"], "^src/"),
  ...keepOrder(operationLayers, "^src/operations/"),
  forbid(
    "the core gets clock, environment, files and network as arguments",
    { path: inside(...core), pathNot: inside("shared") },
    {
      path: [
        "^(node:)?(fs|http|http2|https|net|tls|child_process|process|worker_threads)",
        "^src/shared/(proxy|network)/",
      ],
    },
  ),
  forbid(
    "programs are independent",
    { path: `^src/${programs}[/.]` },
    { path: `^src/${programs}[/.]`, pathNot: "^src/$1/" },
  ),
  forbid(
    "adapters are independent",
    { path: "^src/adapters/([^/]+)/" },
    { path: inside("adapters"), pathNot: "^src/adapters/$1/" },
  ),
  forbid("no circle of files", { pathNot: "/proto/" }, { circular: true }),
  forbid("no circle of folders", { path: "^src/" }, { circular: true }, "folder"),
];

/** What the order alone doesn't forbid. */
const guards = [
  forbid("the bot can't reach a node", { path: "^src/bot\\.ts$" }, { path: inside("adapters/talos"), reachable: true }),
  forbid(
    "the action can't reach Probot",
    { path: "^src/action\\.ts$" },
    { path: "node_modules/probot/", reachable: true },
  ),
  forbid(
    "open-cluster.ts is below the programs",
    { path: "^src/open-cluster\\.ts$" },
    { path: `^src/${programs}[/.]` },
  ),
  forbid(
    "rules and steps know no command",
    { path: inside("operations/(state|ports|rules|execution|steps|engine/rollout)") },
    { path: inside("chatops", "plan") },
  ),
  forbid(
    "only disruptNode takes a node down, because it asks the storage",
    { pathNot: "^src/operations/(steps/(disrupt-node|wipe-without-quorum)|engine/create-execution)\\.ts$" },
    { path: "^src/operations/execution/seal-power\\.ts$", dependencyTypesNot: ["type-only"] },
  ),
  forbid(
    "only restore and reset-cluster wipe a node without asking the storage",
    { pathNot: inside("operations/(restore|reset-cluster)") },
    { path: "^src/operations/steps/wipe-without-quorum\\.ts$" },
  ),
  forbid(
    "only the CLI's shutdown-cluster powers nodes off without the lock, the gates and the storage",
    { pathNot: "^src/(operations/shutdown-cluster/|cli/commands/shutdown-cluster\\.ts$)" },
    { path: inside("operations/shutdown-cluster") },
  ),
  forbid("init and migrate work on files alone", { path: inside("cli/(init|migrate)") }, { path: inside("adapters") }),
  forbid(
    "a report can't start an operation",
    { path: inside("report") },
    { path: inside("operations"), pathNot: inside("operations/state"), dependencyTypesNot: ["type-only"] },
  ),
  forbid(
    "an adapter implements interfaces, and decides nothing",
    { path: inside("adapters") },
    {
      path: inside(...core),
      pathNot: [
        inside("shared"),
        // The formats of the records that an adapter stores.
        "^src/(diff|health|operations/state)/[a-z-]+-schema\\.ts$",
        // Revoking a permit changes the status of the stored journal.
        "^src/operations/state/operation-status\\.ts$",
        // Which API a node has.
        "^src/talos/releases\\.ts$",
      ],
      dependencyTypesNot: ["type-only"],
    },
  ),
  forbid(
    "redaction runs only the code that says what is secret and what is equal",
    { path: inside("diff/redaction") },
    {
      path: "^src/",
      pathNot: [
        inside("diff/redaction"),
        "^src/shared/(errors|without-url-queries)\\.ts$",
        "^src/talos/(fields/find-field|references/find-references|tree/(config-node|secret|subtree-cache))\\.ts$",
        "^src/diff/compare-(configs|trees)\\.ts$",
      ],
      dependencyTypesNot: ["type-only"],
    },
  ),
  forbid(
    "templates are evaluated apart from the rest",
    { path: "^src/desired/templates/([^/]+)/" },
    { path: "^src/", pathNot: ["^src/desired/templates/$1/", inside("shared")] },
  ),
  forbid(
    "Jinja has one entry point",
    { path: "^src/", pathNot: inside("desired/templates/jinja") },
    { path: "^src/desired/templates/jinja/(?!index)" },
  ),
  forbid(
    "the action's phases are independent",
    { path: "^src/action/([^/]+)/" },
    { path: inside("action"), pathNot: "^src/action/($1|command|dashboard|job)/" },
  ),
  forbid("the product imports no simulator or test", { path: "^src/" }, { path: "^(simulators|playground|test)/" }),
];

const tidiness = [
  forbid("each file is in one of the folders", { path: "^src/" }, { path: "^src/[^/]+/", pathNot: inside(...folders) }),
  forbid("each file is used", { orphan: true, path: "^src/", pathNot: "/proto/" }, {}),
  forbid("each import exists", {}, { couldNotResolve: true }),
];

export default {
  forbidden: [...design, ...guards, ...tidiness],
  options: {
    tsPreCompilationDeps: "specify",
    tsConfig: { fileName: "tsconfig.json" },
    doNotFollow: { path: "node_modules" },
    enhancedResolveOptions: { exportsFields: ["exports"], conditionNames: ["import", "node", "default", "types"] },
  },
};
