/** The schema of `.github/talos-chatops.yaml`. The JSON schema and docs/reference/settings.md are generated from it. */

import * as z from "zod/mini";
import { rebootModes } from "../../chatops/command.ts";
import { permissionNames } from "../../chatops/permission.ts";
import { labelSelector, nodeSelector } from "../../chatops/read-value.ts";
import { storageNames } from "../../shared/storage-names.ts";
import { isGoPattern, silencesEverything } from "./silence-rules.ts";
import { isTimezone, weekdays } from "./windows.ts";

const described = z.describe;

function optional<Schema extends z.ZodMiniType>(schema: Schema, description?: string) {
  return z.exactOptional(description === undefined ? schema : schema.check(described(description)));
}

const matching = (pattern: RegExp, rule: string) => z.string().check(z.regex(pattern, rule));
const nonEmpty = z.string().check(z.minLength(1, "must not be empty"));

const nameRule = "must be a name of letters, digits, dots, dashes and underscores";
export const namePattern = /^[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?$/;
const name = matching(namePattern, nameRule);

const reserved = new Set(["all", "controlplane", "workers"]);

/** Appends `-node` to a name that is reserved as a selector, such as `all`. */
export const usableName = (text: string): string => (reserved.has(text) ? `${text}-node` : text);

const nodeName = name.check(
  z.refine((text) => !reserved.has(text), "must not be all, controlplane or workers: these words are selectors"),
);

export const addressPattern = /^([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[0-9A-Fa-f]*:[0-9A-Fa-f.]*:[0-9A-Fa-f:.]*)$/;
const addressRule = "must be a host name or an IP address, without a port or prefix length";
const address = matching(addressPattern, addressRule);

/** Matches a relative path inside the repository, whose only placeholders are `{node}` and `{role}`. */
const pathPattern = /^(?!\/)(?!.*(^|\/)\.\.?(\/|$))(?!.*\\)([^{}?]|\{node\}|\{role\})+$/;
/** Like `pathPattern`, but allows the trailing `?` of an optional patch: `patches/{node}.yaml?`. */
const patchPattern = new RegExp(pathPattern.source.replace(/\$$/, "\\??$"));

const pathRule = "must be a path below the repository's root; {node} and {role} are its only placeholders";
const path = matching(pathPattern, pathRule);
const patchPath = matching(patchPattern, pathRule);
const patches = z.array(
  z.union([patchPath, z.strictObject({ inline: nonEmpty.check(described("The patch as text.")) })]),
);

const texts = z.record(nonEmpty, z.string());

const url = matching(/^https?:\/\/[^\s/?#@]+(\/[^\s?#]*)?$/, "must be an http or https URL");

const role = z.enum(["controlplane", "worker"]);

const workers = z.array(matching(nodeSelector, "must be a worker's name, a glob such as gpu-*, or workers"));

const node = z.strictObject({
  address: optional(
    address,
    "Host name or IP address of the Talos API (default: from the node's patch, otherwise the node's name).",
  ),
  role: optional(role, "The node's role (default: from {role} in its path, or machine.type)."),
  rebootMode: optional(z.enum(rebootModes), "Overrides operations.rebootMode for this node."),
  fileName: optional(name, "Value of {node} in paths (default: the node's name)."),
  schematic: optional(path, "Overrides config.schematic for this node."),
  patches: optional(patches, "Overrides config.patches for this node."),
  variables: optional(texts, "Adds to or overrides config.variables for this node."),
});

const generate = z.strictObject({
  secretsBundle: path.check(described("The file from talosctl gen secrets, with SOPS or secret references.")),
  clusterName: nonEmpty.check(described("Name of the cluster in the configs.")),
  endpoint: nonEmpty.check(described("URL of the Kubernetes API.")),
  talosVersion: nonEmpty.check(
    described("The Talos version that the config is generated for, as in talosctl gen config."),
  ),
  kubernetesVersion: nonEmpty.check(described("Version of the Kubernetes images.")),
  installImage: nonEmpty.check(described("Installer image, with its tag.")),
  installDisk: optional(z.string(), "Disk to install Talos on (default: /dev/sda)."),
  additionalSans: optional(
    z.array(nonEmpty),
    "Additional subject alternative names for the Talos and Kubernetes API certificates.",
  ),
});

const config = z.strictObject({
  base: optional(
    path,
    "Template of the machine config that all nodes share. Set one of base, topf, talhelper and generate.",
  ),
  topf: optional(path, "Path of topf.yaml."),
  talhelper: optional(path, "Path of talconfig.yaml."),
  envFiles: optional(
    z.array(path),
    "Files of NAME=value lines, such as the file for op run. With talhelper, they replace talenv.yaml and talenv.sops.yaml.",
  ),
  secretsBundle: optional(path, "Replaces talsecret.sops.yaml, or secretsPath and secretsProvider of topf.yaml."),
  generate: optional(generate, "Options for talosctl gen config. The generated config is used instead of base."),
  patches: optional(
    patches,
    "Strategic merge patches or JSON patches, in order. Paths may contain {node} and {role}. A trailing ? marks an optional file. Use inline to write a patch directly in the settings.",
  ),
  plainPatches: optional(
    z.boolean(),
    "Read patches as plain files instead of rendering them as templates (default: false).",
  ),
  schematic: optional(path, "Template of the image factory schematic."),
  roleNames: optional(
    z.strictObject({
      controlplane: optional(name, "For control plane nodes (default: controlplane)."),
      worker: optional(name, "For workers (default: worker)."),
    }),
    "Value of {role} in paths (default: controlplane and worker).",
  ),
  variables: optional(
    z.record(nonEmpty, z.nullable(z.string())),
    "The values of ENV.* in templates. Each value is a template that can use node.",
  ),
  definitions: optional(
    z.record(nonEmpty, z.any()),
    "Top-level template variables, like minijinja-cli -D. Each string is a template that can use node.",
  ),
  definitionFiles: optional(
    z.array(path),
    "YAML, JSON, TOML or dotenv files whose top-level keys become template variables.",
  ),
  todo: optional(
    z.array(z.string()),
    "Open questions from init. Until you answer and remove the questions, only an offline diff works.",
  ),
  strict: optional(
    z.boolean(),
    "Fail on undefined variables in templates (default: from .minijinja.toml, otherwise false).",
  ),
});

const versionSource = z.strictObject({
  file: matching(/^(?!\/)(?!.*(^|\/)\.\.?(\/|$))[^{}?\\]+$/, "must be a path below the repository's root").check(
    described("A YAML, JSON, TOML or Terraform file, or a file with lines such as NAME=value."),
  ),
  key: nonEmpty.check(described("The value's name, or its dotted path, such as spec.talos.version.")),
});

const versions = z.strictObject({
  talos: optional(
    versionSource,
    "Location of the Talos version in the repository (default: the nodes keep their version).",
  ),
  kubernetes: optional(
    versionSource,
    "Location of the Kubernetes version in the repository (default: the cluster keeps its version).",
  ),
});

const variable = matching(/^[A-Za-z_][A-Za-z0-9_]*$/, "must be the name of an environment variable, without $");

const secrets = z.strictObject({
  akeyless: optional(
    z.strictObject({
      gateway: optional(url, "API address (default: https://api.akeyless.io)."),
      accessId: optional(z.string(), "Access ID (default: $AKEYLESS_ACCESS_ID)."),
      accessType: optional(
        z.enum(["api_key", "github"]),
        "Use github to sign in with the job's OIDC token. The role must then require the default branch and the environment (default: api_key if the key is set, otherwise github).",
      ),
      audience: optional(z.string(), "Audience of the job's OIDC token (default: set by GitHub)."),
    }),
    "ak:// references.",
  ),
  onepassword: optional(
    z.strictObject({ host: url.check(described("Address of the 1Password Connect server.")) }),
    "op:// references.",
  ),
  file: optional(
    z.strictObject({
      directory: z.string().check(z.minLength(1), described("Folder that holds one file per secret.")),
    }),
    "file:// references.",
  ),
  environment: optional(z.array(variable), "The only environment variables that env:// references may read."),
  commands: optional(
    z.record(
      matching(/^[a-z][a-z0-9+.-]*$/, "must be a scheme such as op or sops"),
      z.array(z.string()).check(z.minLength(1, "must specify a program")),
    ),
    "A command for each scheme. It reads references from stdin and prints their values.",
  ),
  commandEnvironment: optional(
    z.array(variable),
    "Extra environment variables for these commands. PATH, HOME and the program's own variables, such as OP_*, are always passed.",
  ),
});

const durationRule = "must be a duration such as 90s or 10m";
/** Go's durations, without a sign and without units below `ms`. */
export const durationPattern = /^(\d+(\.\d+)?(ms|s|m|h))+$/;
const duration = matching(durationPattern, durationRule);

const selector = z.strictObject({
  matchLabels: optional(z.record(z.string(), z.string()), "Labels that an object must have."),
  matchExpressions: optional(
    z.array(
      z.strictObject({
        key: z.string().check(described("The label's name.")),
        operator: z.enum(["In", "NotIn", "Exists", "DoesNotExist"]).check(described("How the label is compared.")),
        values: optional(z.array(z.string()), "Values for In and NotIn."),
      }),
    ),
    "Conditions that an object's labels must meet.",
  ),
});

const guards = optional(
  z.enum(["all", "reboots"]),
  "Which changes the check blocks: all of them, or only Kubernetes upgrades and changes that take a node down (default: all).",
);

export const checkSchema = z.strictObject({
  apiVersion: nonEmpty.check(described("API version of the objects, such as ceph.rook.io/v1.")),
  kind: nonEmpty.check(described("Kind of the objects, such as CephCluster.")),
  name: optional(nonEmpty, "Name of one object (default: all objects of the kind)."),
  namespace: optional(nonEmpty, "Namespace of the objects (default: all namespaces)."),
  labelSelector: optional(selector, "Selects objects by label. Can't be used with name."),
  expr: z
    .string()
    .check(described("CEL expression that must be true for every object. It can use object, self and status.")),
  allowEmpty: optional(z.boolean(), "Pass if no object matches. The kind must still exist (default: false)."),
  timeout: optional(
    duration,
    "How long an operation waits for the check to pass before pausing or rolling back (default: the storage rule's limit for a storage check, otherwise 10m).",
  ),
  onFailure: optional(
    z.enum(["wait", "revert"]),
    "Whether to wait or roll back when the check passed before a change but keeps failing afterwards (default: wait).",
  ),
  guards,
  storage: optional(
    z.enum(storageNames),
    "The replicated storage that this check answers for while talos-chatops can't read that storage itself.",
  ),
  description: optional(z.string(), "The check's name in reports (default: kind and name)."),
});

const job = z.strictObject({
  file: path.check(described("Manifest of a batch/v1 Job. It is read from the default branch.")),
  when: z
    .enum(["check", "before", "after"])
    .check(described("When the Job runs: as a check, or before or after an operation that takes a node down.")),
  timeout: optional(duration, "How long the Job may take, and how long an operation waits for a check (default: 10m)."),
  guards,
});

const approvals = z.strictObject({
  change: optional(
    z.enum(["environment", "comment", "none"]),
    "Approval method for changes, such as upgrade (default: environment).",
  ),
  destroy: optional(
    z.enum(["environment", "comment", "cli"]),
    "Approval method for destructive commands, such as reset (default: environment).",
  ),
});

const permission = z.strictObject({
  commands: optional(
    z.array(z.enum(permissionNames)).check(z.minLength(1, "must list at least one command")),
    "Names of commands, or read, change or destroy for all commands of that kind (default: all commands).",
  ),
  nodes: optional(role, "The rule applies only to commands for nodes of this role (default: both roles)."),
  role: optional(
    z.enum(["read", "triage", "write", "maintain", "admin"]),
    "Minimum role in the repository (default: write, but none for Apps and team members).",
  ),
  users: optional(z.array(nonEmpty), "Allowed logins (default: anyone)."),
  teams: optional(
    z.array(matching(/^[^/\s]+\/[^/\s]+$/, "must be organization/team")),
    "Allowed teams, as organization/team (default: anyone).",
  ),
});

const bucket = z.strictObject({
  url: matching(/^https?:\/\/[\w.:[\]-]+(\/[\w.-]+)?\/?$/, "must be a URL such as https://s3.example.com/bucket").check(
    described("The bucket's URL, with its name in the host or as the path."),
  ),
  region: optional(name, "The bucket's region (default: us-east-1)."),
  prefix: optional(
    matching(/^\w[\w.-]*(\/\w[\w.-]*)*\/?$/, "must be a folder such as backups/etcd"),
    "Folder in the bucket.",
  ),
});

const retention = z
  .strictObject({
    last: optional(
      z.int().check(z.minimum(1, "must be at least 1")),
      "Number of daily snapshots to keep (at least two). The first snapshot of each day is kept, plus the newest snapshot. Days without a snapshot don't count (default: 7).",
    ),
    days: optional(z.int().check(z.minimum(1, "must be at least 1")), "Also keep every snapshot for this many days."),
  })
  .check(z.refine(({ last, days }) => (last ?? days) !== undefined, "must have last or days"));

const snapshotFields = z.strictObject({
  directory: optional(
    nonEmpty,
    "Folder for snapshots (default: the run's temporary folder, or the user's data folder for the CLI).",
  ),
  s3: optional(bucket, "Upload snapshots to an S3-compatible bucket."),
  artifact: optional(z.boolean(), "Upload snapshots as workflow artifacts (default: false)."),
  keep: optional(retention, "Which snapshots to keep (default: all)."),
  recipients: optional(
    z.array(matching(/^age1[0-9a-z]+$/, "must be an age recipient, age1…")),
    "age recipients that snapshots are encrypted to. Required for uploads and public repositories.",
  ),
  beforeControlPlanes: optional(
    z.boolean(),
    "Take a snapshot before the first control plane node changes (default: true).",
  ),
});

const snapshots = snapshotFields.check(
  z.refine(
    ({ directory, s3, artifact }) => [directory, s3, artifact].filter(Boolean).length <= 1,
    "must have only one of directory, s3 and artifact",
  ),
  z.refine(
    ({ s3, artifact, recipients = [] }) => !(s3 || artifact) || recipients.length > 0,
    "must have recipients, because uploaded snapshots are always encrypted",
  ),
);

const limitRule = "must be a whole number from 1 without quotes, or a percentage from 1% to 100%";
const workerLimit = z.union(
  [z.int(limitRule).check(z.gte(1, limitRule)), matching(/^([1-9]\d?|100)%$/, limitRule)],
  limitRule,
);

/** https://kubernetes.io/docs/concepts/overview/working-with-objects/labels/#syntax-and-character-set */
const labelKey = matching(
  /^([a-z0-9]([a-z0-9.-]{0,251}[a-z0-9])?\/)?[A-Za-z0-9]([A-Za-z0-9._-]{0,61}[A-Za-z0-9])?$/,
  "must be the key of a label, such as topology.kubernetes.io/zone",
);

const podSelectors = z.array(matching(labelSelector, "must be a label selector such as app=postgres"));

/**
 * The default image of the test pod. By default, Talos already pulls the Kubernetes images from this registry.
 * See Talos v1.13.9, pkg/machinery/constants/constants.go.
 */
export const defaultTestPodImage = "registry.k8s.io/e2e-test-images/busybox:1.36.1-1";
const testPodRule = "must be the name of an image with BusyBox, or false";

const operations = z.strictObject({
  lockNamespace: optional(name, "Namespace of the lock's Lease and of the test pods (default: talos-chatops)."),
  drain: optional(
    z.boolean(),
    "Evict the pods before a node goes down. Disable this for a single-node cluster (default: true).",
  ),
  drainExclude: optional(
    podSelectors,
    "Label selectors for pods that a drain doesn't evict. They stop with their node.",
  ),
  drainDelete: optional(
    podSelectors,
    "Label selectors for pods that a drain deletes if a disruption budget still blocks them after drainTimeout.",
  ),
  exclude: optional(workers, "Workers that operations skip, unless the command selects them by name."),
  mayBeOff: optional(workers, "Workers that operations skip while they are offline. A later sync updates them."),
  drainTimeout: optional(duration, "How long a drain waits without any pod or volume leaving the node (default: 10m)."),
  rebootTimeout: optional(
    duration,
    "How long to wait for a rebooting node that is making no progress (default: 15m). Upgrades from Talos 1.12 or older also get `installTimeout`, because they install during this wait.",
  ),
  restartTimeout: optional(
    duration,
    "Like rebootTimeout, but for a node or a rollout after a change without a reboot (default: 5m, or rebootTimeout if that is shorter).",
  ),
  rebootMode: optional(
    z.enum(rebootModes),
    "How nodes reboot: default uses kexec, powercycle goes through the firmware (default: default).",
  ),
  installTimeout: optional(duration, "Time limit for an image pull, an install or an etcd snapshot (default: 15m)."),
  stabilization: optional(
    duration,
    "How long a changed node has to stay healthy before the next node starts (default: 30s).",
  ),
  autoRevert: optional(
    z.boolean(),
    "Automatically roll back a node that fails after a change (default: true). A network change is always rolled back while it is in try mode.",
  ),
  testPod: optional(
    z.union([matching(/^[a-z0-9[][\w.:/@[\]-]*$/, testPodRule), z.literal(false)], testPodRule),
    `The BusyBox image of the pod that tests a node before and after its change, or false to disable the test pod (default: ${defaultTestPodImage}).`,
  ),
  maxUnavailable: optional(
    workerLimit,
    "How many workers may change or be down at once: a number, or a percentage such as 25% (default: 1).",
  ),
  topologyKey: optional(labelKey, "The Node label that identifies a worker's zone. Only one zone changes at a time."),
});

const time = matching(/^([01]\d|2[0-3]):[0-5]\d$/, 'must be a time such as "02:00"');

const window = z.strictObject({
  days: optional(
    z.array(z.enum(weekdays)).check(z.minLength(1, "must list at least one day")),
    "Days on which the window opens, mon to sun (default: every day).",
  ),
  from: time.check(described("Local time when the window opens, such as 02:00.")),
  to: time.check(
    described("Local time when the window closes. With from 22:00 and to 02:00, the window closes on the next day."),
  ),
  timezone: z
    .string()
    .check(z.refine(isTimezone, "must be a time zone such as Europe/Berlin"), described("IANA time zone.")),
});

const fixedPath = matching(
  /^(?!\/)(?!.*(^|\/)\.\.?(\/|$))[^{}?*\\]*[^{}?*\\/]$/,
  "must be a path below the repository's root, without wildcards or a trailing slash",
);

const bootstrap = z.strictObject({
  directory: optional(
    fixedPath,
    "Folder with resources and helmfiles (default: the bootstrap or kubernetes/bootstrap nearest to config.base).",
  ),
  appsDirectory: optional(
    fixedPath,
    "Folder with one folder per namespace (default: the kubernetes/apps or apps nearest to config.base).",
  ),
  resources: optional(
    z.array(fixedPath),
    "Templates of Kubernetes objects, and folders with a kustomization (default: *.yaml.j2 and *.sops.yaml in the directory, and in its folders resources and kustomize).",
  ),
  crds: optional(
    z.array(fixedPath),
    "Helmfiles whose CRDs are applied (default: files in helmfile.d or helmfile with crd in their name).",
  ),
  apps: optional(
    z.array(fixedPath),
    "Helmfiles whose releases are installed (default: the other files there, and helmfile.yaml).",
  ),
  include: optional(z.array(fixedPath), "Additional files and folders that helmfile or kustomize reads."),
  variables: optional(
    z.record(variable, z.string()),
    "Environment variables for helmfile, and ENV.* in resources. Values can be secret references.",
  ),
  timeout: optional(duration, "Time limit for each of the stages crds, apps and flux (default: 10m, 30m and 10m)."),
});

const alertLabel = matching(/^[A-Za-z_]\w*$/, "must be the name of a label, such as alertname");
const alertMatchers = z
  .record(alertLabel, nonEmpty.check(z.refine(isGoPattern, "must be a regular expression, such as Ceph.*")))
  .check(
    z.refine(
      (labels) => !silencesEverything(labels),
      "must specify a label and match only some alerts, such as alertname: Ceph.*",
    ),
  );

const notification = z
  .strictObject({
    type: z.enum(["ntfy", "discord", "slack", "webhook", "alertmanager"]).check(described("The kind of service.")),
    secret: optional(
      // Restricting the name prevents an unrelated secret from being sent to a service by mistake.
      matching(/^TALOS_[A-Z0-9_]+_URL$/, "must be the name of a secret such as TALOS_NTFY_URL, and not the URL itself"),
      "Name of the secret or environment variable with the URL (default: TALOS_NTFY_URL for ntfy, and so on).",
    ),
    also: optional(
      z.array(z.enum(["started", "succeeded"])),
      "Also send a notification when an operation starts or succeeds (default: only when action is required). Not supported for Alertmanager.",
    ),
    service: optional(
      matching(/^[a-z0-9-]+\/[a-z0-9-]+$/, "must be a namespace and a Service, such as monitoring/alertmanager"),
      "Namespace and Service of an in-cluster Alertmanager. Used instead of secret.",
    ),
    silence: optional(
      z.array(alertMatchers),
      "For Alertmanager: the alerts to silence while nodes are down. Each entry maps labels to regular expressions.",
    ),
  })
  .check(
    z.refine(
      ({ type, service, silence }) => type === "alertmanager" || (service ?? silence) === undefined,
      "can have service and silence only with the type alertmanager",
    ),
    z.refine(
      ({ type, also }) => type !== "alertmanager" || also === undefined,
      "can't use the setting also with Alertmanager",
    ),
    z.refine(({ secret, service }) => !(secret && service), "must have only one of secret and service"),
  );

const notifications = z.array(notification).check(
  z.superRefine((targets, context) => {
    const keys = targets.map(({ type, secret, service }) => `${type} ${service ?? secret ?? defaultSecretOf(type)}`);
    const index = keys.findIndex((key, at) => keys.indexOf(key) !== at);
    const message = "has the same type and address as an earlier target. Remove it, or give it its own secret";
    if (index >= 0) context.addIssue({ code: "custom", path: [index], message, input: targets });
  }),
);

/** Returns the default name of the secret that holds a notification target's URL, such as `TALOS_NTFY_URL`. */
export function defaultSecretOf(type: string): string {
  return `TALOS_${type.toUpperCase()}_URL`;
}

const cluster = z.strictObject({
  context: optional(z.string(), "Context of the talosconfig (default: the active context)."),
  environment: optional(z.string(), "GitHub environment whose reviewers approve changes."),
  runner: optional(nonEmpty, "Label of the runner that changes this cluster (default: the workflow's runner)."),
  talosVersion: optional(
    matching(/^v?\d+\.\d+(\.\d+)?(-[0-9A-Za-z.-]+)?$/, "must be a version such as v1.13.8"),
    "Talos version for patching and validation (default: from the install image).",
  ),
  versions: optional(
    versions,
    "Location of the Talos and Kubernetes versions, for clusters without machine configs (default: in the configs).",
  ),
  config: optional(z.nullable(config), "The files that make up a node's config (default: each node keeps its config)."),
  nodes: optional(
    z.record(nodeName, z.nullable(node)),
    "All nodes of the cluster (default: one for each file that matches a patch path with {node}).",
  ),
  maintenanceAddresses: optional(
    z.record(nodeName, matching(/^[A-Za-z0-9.:[\]-]+$/, "must be a host name or an IP address, with an optional port")),
    "Address of each machine in maintenance mode, such as its DHCP address (default: the node's address).",
  ),
  factory: optional(url, "Image factory (default: https://factory.talos.dev)."),
  secrets: optional(secrets, "Secret stores used to resolve secret references."),
  checks: optional(z.array(checkSchema), "Custom health checks that must pass before the next node is changed."),
  jobs: optional(z.array(job), "Kubernetes Jobs that run as checks, or before and after an operation."),
  notifications: optional(notifications, "Where to send notifications when action is required, in addition to GitHub."),
  approvals: optional(approvals, "How commands are approved (default: by the environment's reviewers)."),
  onMerge: optional(
    z.enum(["plan", "ask", "sync"]),
    "What happens after a merge or push: plan changes nothing, ask requests approval for a sync, and sync treats the merge or push as approval and syncs automatically (default: plan).",
  ),
  after: optional(
    z.union([name, z.array(name).check(z.minLength(1, "must list at least one cluster"))]),
    "Clusters that must be running a commit and be healthy before it is automatically synced to this cluster.",
  ),
  soak: optional(
    duration,
    "How long the clusters listed in after must have run a commit before it is synced to this cluster (default: 0s).",
  ),
  permissions: optional(
    z.array(permission),
    "Who may run each command. With onMerge: sync and no reviewer, a push or merge needs no permission. The first matching rule decides (default: admin for destroy, otherwise write).",
  ),
  snapshots: optional(
    snapshots,
    "Where etcd snapshots are stored (default: a temporary folder, or the user's data folder for the CLI, unencrypted).",
  ),
  bootstrap: optional(bootstrap, "What bootstrap installs in a new cluster (default: found in the bootstrap folder)."),
  operations: optional(operations, "Timeouts, reboot mode and lock (default: see each setting)."),
  dashboard: optional(
    z.boolean(),
    "Maintain a dashboard issue that shows the cluster's status and accepts commands (default: true).",
  ),
  acceptDowntime: optional(
    z.boolean(),
    "Let sync take down the only control plane node without --accept-downtime (default: false).",
  ),
  windows: optional(
    z.array(window),
    "Maintenance windows in which sync may reboot nodes and upgrade Kubernetes (default: at any time).",
  ),
});

const bot = z.strictObject({
  appId: z
    .int()
    .check(
      z.positive("must be the ID of a GitHub App"),
      described("ID of the bot's GitHub App. Bots that run as another App ignore this repository."),
    ),
  workflow: optional(
    matching(/^[A-Za-z0-9._-]+\.ya?ml$/, "must be the name of a file in .github/workflows"),
    "File in .github/workflows that the bot starts (default: talos-chatops.yaml).",
  ),
});

export const settingsSchema = z.strictObject({
  clusters: z.record(name, cluster).check(described("One entry for each Talos cluster of the repository.")),
  bot: optional(bot, "Set this if the repository uses the bot."),
});

export type RawSettings = z.infer<typeof settingsSchema>;
export type RawCluster = z.infer<typeof cluster>;
