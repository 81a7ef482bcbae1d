import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  commandTable,
  rebootModes
} from "./chunk-HV6TDKEL.mjs";
import {
  _enum,
  _gte,
  _minLength,
  _positive,
  _regex,
  any,
  array,
  boolean,
  describe,
  exactOptional,
  int,
  meta,
  nullable,
  record,
  refine,
  strictObject,
  string
} from "./chunk-2WDRPNCP.mjs";

// src/chatops/permission.ts
var permissionRisks = ["read", "change", "destroy"];
function isRuled(entry) {
  return permissionRisks.some((risk) => risk === entry.risk);
}
var permissionNames = [
  ...permissionRisks,
  ...commandTable.filter(isRuled).map(({ name: name2 }) => name2)
];
function ruleMatches({ commands, nodes }, command, nodeRole) {
  const isNamed = commands === void 0 || commands.includes(command.name) || commands.includes(command.risk);
  return isNamed && (nodes === void 0 || nodes === nodeRole);
}

// src/cluster/windows.ts
var weekdays = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];
var minuteMs = 6e4;
var dayMinutes = 24 * 60;
function isWindowOpen(windows, now) {
  return windows.length === 0 || windows.some((window2) => contains(window2, wallClock(now, window2.timezone)));
}
function nextWindow(windows, now) {
  if (isWindowOpen(windows, now)) return void 0;
  return windows.map((window2) => nextOpening(window2, now)).sort((a, b) => a.opensAt - b.opensAt)[0];
}
function isTimezone(name2) {
  try {
    formatFor(name2);
    return true;
  } catch {
    return false;
  }
}
function nextOpening(window2, now) {
  for (let minute = Math.floor(now / minuteMs); ; ) {
    const clock = wallClock(minute * minuteMs, window2.timezone);
    if (contains(window2, clock)) return { opensAt: minute * minuteMs, text: clock.text };
    minute += Math.min(30 - minute % 30, minutesUntil(clock.time, window2.from));
  }
}
function contains({ days = weekdays, from, to }, { day, time: time2 }) {
  const openedOn = weekdays.at(time2 >= from ? day : day - 1);
  return days.some((one) => one === openedOn) && minutesUntil(from, time2) % dayMinutes < minutesUntil(from, to);
}
function minutesUntil(from, to) {
  const minutesOf = (time2) => Number(time2.slice(0, 2)) * 60 + Number(time2.slice(3));
  return (minutesOf(to) - minutesOf(from) + dayMinutes) % dayMinutes || dayMinutes;
}
function wallClock(now, timezone) {
  const parts = formatFor(timezone).formatToParts(now);
  const { weekday, year, month, day, hour, minute } = Object.fromEntries(parts.map((part) => [part.type, part.value]));
  const time2 = `${hour}:${minute}`;
  return {
    day: weekdays.findIndex((name2) => weekday?.toLowerCase().startsWith(name2)),
    time: time2,
    text: `${weekday} ${year}-${month}-${day} ${time2} ${timezone}`
  };
}
var formats = /* @__PURE__ */ new Map();
var dateParts = { weekday: "short", year: "numeric", month: "2-digit", day: "2-digit" };
var timeParts = { hour: "2-digit", minute: "2-digit", hourCycle: "h23" };
function formatFor(timeZone) {
  const key = timeZone.toLowerCase();
  const format = formats.get(key) ?? new Intl.DateTimeFormat("en-US", { timeZone, ...dateParts, ...timeParts });
  formats.set(key, format);
  return format;
}

// src/cluster/settings-schema.ts
var described = describe;
function optional(schema, description) {
  return exactOptional(description === void 0 ? schema : schema.check(described(description)));
}
var matching = (pattern, rule) => string().check(_regex(pattern, rule));
var nonEmpty = string().check(_minLength(1, "must not be empty"));
var nameRule = "must be a name of letters, digits, dots, dashes and underscores";
var namePattern = /^[A-Za-z0-9]([A-Za-z0-9._-]{0,251}[A-Za-z0-9])?$/;
var name = matching(namePattern, nameRule);
var reserved = /* @__PURE__ */ new Set(["all", "controlplane", "workers"]);
var usableName = (text) => reserved.has(text) ? `${text}-node` : text;
var nodeName = name.check(
  refine((text) => !reserved.has(text), "must not be all, controlplane or workers: these words are selectors")
);
var addressPattern = /^([A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?|[0-9A-Fa-f]*:[0-9A-Fa-f:.]*:[0-9A-Fa-f:.]*)$/;
var addressRule = "must be a host name or an IP address, without a port or prefix length";
var address = matching(addressPattern, addressRule);
var pathPattern = /^(?!\/)(?!.*(^|\/)\.\.?(\/|$))(?!.*\\)([^{}?]|\{node\}|\{role\})+$/;
var patchPattern = new RegExp(pathPattern.source.replace(/\$$/, "\\??$"));
var pathRule = "must be a path below the repository's root; {node} and {role} are its only placeholders";
var path = matching(pathPattern, pathRule);
var patchPath = matching(patchPattern, pathRule);
var texts = record(nonEmpty, string());
var url = matching(/^https?:\/\/[^\s/?#@]+(\/[^\s?#]*)?$/, "must be an http or https URL");
var role = _enum(["controlplane", "worker"]);
var node = strictObject({
  address: optional(address, "Host name or IP address of the Talos API (default: from the node's patch)."),
  role: optional(role, "The node's role (default: from {role} in its path, or machine.type)."),
  rebootMode: optional(_enum(rebootModes), "Overrides operations.rebootMode for this node."),
  fileName: optional(name, "What {node} stands for in paths (default: the node's name)."),
  schematic: optional(path, "Overrides config.schematic for this node."),
  variables: optional(texts, "Adds to or overrides config.variables for this node.")
});
var generate = strictObject({
  secretsBundle: path.check(described("The file from talosctl gen secrets, with SOPS or secret references.")),
  clusterName: nonEmpty.check(described("Name of the cluster in the configs.")),
  endpoint: nonEmpty.check(described("URL of the Kubernetes API.")),
  talosVersion: nonEmpty.check(described("Decides the form of the config, like --talos-version.")),
  kubernetesVersion: nonEmpty.check(described("Version of the Kubernetes images.")),
  installImage: nonEmpty.check(described("Installer image, with its tag.")),
  installDisk: optional(string(), "Disk to install Talos on (default: /dev/sda)."),
  additionalSans: optional(array(nonEmpty), "More names for the certificates of Talos and the Kubernetes API.")
});
var config = strictObject({
  base: optional(path, "Template of the machine config that all nodes share. Set one of base, topf and generate."),
  topf: optional(path, "Path of topf.yaml."),
  secretsBundle: optional(path, "Replaces secretsPath and secretsProvider of topf.yaml."),
  generate: optional(generate, "Options of talosctl gen config. Its result takes the place of base."),
  patches: optional(
    array(patchPath),
    "Strategic merge patches or JSON patches, in order. Paths may contain {node} and {role}. A trailing ? marks an optional file."
  ),
  schematic: optional(path, "Template of the image factory schematic."),
  roleNames: optional(
    strictObject({
      controlplane: optional(name, "For control plane nodes (default: controlplane)."),
      worker: optional(name, "For workers (default: worker).")
    }),
    "What {role} stands for in paths (default: controlplane and worker)."
  ),
  variables: optional(
    record(nonEmpty, nullable(string())),
    "The values of ENV.* in templates. Each value is a template that can use node."
  ),
  definitions: optional(
    record(nonEmpty, any()),
    "Top-level names in templates, like minijinja-cli -D. Each string is a template that can use node."
  ),
  definitionFiles: optional(
    array(path),
    "YAML, JSON, TOML or dotenv files whose top-level keys become names in templates."
  ),
  todo: optional(array(string()), "Open questions from init. No node renders until you remove them."),
  strict: optional(
    boolean(),
    "Refuse undefined names in templates (default: from .minijinja.toml, otherwise false)."
  )
});
var variable = matching(/^[A-Za-z_][A-Za-z0-9_]*$/, "must be the name of an environment variable, without $");
var secrets = strictObject({
  akeyless: optional(
    strictObject({
      gateway: optional(url, "API address (default: https://api.akeyless.io)."),
      accessId: optional(string(), "Access ID (default: $AKEYLESS_ACCESS_ID)."),
      accessType: optional(
        _enum(["api_key", "github"]),
        "Use github to sign in with the job's OIDC token (default: api_key if the key is set, otherwise github)."
      ),
      audience: optional(string(), "Audience of the job's OIDC token (default: set by GitHub).")
    }),
    "ak:// references."
  ),
  onepassword: optional(
    strictObject({ host: url.check(described("Address of the 1Password Connect server.")) }),
    "op:// references."
  ),
  file: optional(
    strictObject({
      directory: string().check(_minLength(1), described("Folder that holds one file per secret."))
    }),
    "file:// references."
  ),
  environment: optional(array(variable), "The only environment variables that env:// references may read."),
  commands: optional(
    record(
      matching(/^[a-z][a-z0-9+.-]*$/, "must be a scheme such as op or sops"),
      array(string()).check(_minLength(1, "must name a program"))
    ),
    "A command for each scheme. It reads references from stdin and prints their values."
  ),
  commandEnvironment: optional(
    array(variable),
    "Extra environment variables for these commands. They always get PATH, HOME and their own, such as OP_*."
  )
});
var durationRule = "must be a duration such as 90s or 10m";
var duration = matching(/^(\d+(\.\d+)?(ms|s|m|h))+$/, durationRule);
var selector = strictObject({
  matchLabels: optional(record(string(), string()), "Labels that an object must have."),
  matchExpressions: optional(
    array(
      strictObject({
        key: string().check(described("The label's name.")),
        operator: _enum(["In", "NotIn", "Exists", "DoesNotExist"]).check(described("How the label is compared.")),
        values: optional(array(string()), "Values for In and NotIn.")
      })
    ),
    "Conditions that its labels must meet."
  )
});
var check = strictObject({
  apiVersion: nonEmpty.check(described("API version of the objects, such as ceph.rook.io/v1.")),
  kind: nonEmpty.check(described("Kind of the objects, such as CephCluster.")),
  name: optional(nonEmpty, "Name of one object (default: all objects of the kind)."),
  namespace: optional(nonEmpty, "Namespace of the objects (default: all namespaces)."),
  labelSelector: optional(selector, "Selects objects by label. Can't be used with name."),
  expr: string().check(described("CEL that must be true for every object. It can use object, self and status.")),
  timeout: optional(duration, "How long to wait for it between two nodes (default: 10m)."),
  description: optional(string(), "The check's name in reports (default: kind and name).")
});
var approvals = strictObject({
  change: optional(_enum(["environment", "comment", "none"]), "For changes, such as upgrade (default: environment)."),
  destroy: optional(
    _enum(["environment", "comment", "cli"]),
    "For destructive commands, such as reset (default: environment)."
  )
});
var permission = strictObject({
  commands: optional(
    array(_enum(permissionNames)).check(_minLength(1, "must name a command")),
    "Names of commands, or the risks read, change and destroy (default: all commands)."
  ),
  nodes: optional(role, "Only for commands on nodes of this role (default: both roles)."),
  role: optional(
    _enum(["read", "triage", "write", "maintain", "admin"]),
    "Minimum role in the repository (default: any role)."
  ),
  users: optional(array(nonEmpty), "Allowed logins (default: anyone)."),
  teams: optional(
    array(matching(/^[^/\s]+\/[^/\s]+$/, "must be organisation/team")),
    "Allowed teams, as organization/team (default: anyone)."
  )
});
var bucket = strictObject({
  url: matching(/^https?:\/\/[\w.:[\]-]+(\/[\w.-]+)?\/?$/, "must be a URL such as https://s3.example.com/bucket").check(
    described("The bucket's URL, with its name in the host or as the path.")
  ),
  region: optional(name, "The bucket's region (default: us-east-1)."),
  prefix: optional(
    matching(/^\w[\w.-]*(\/\w[\w.-]*)*\/?$/, "must be a folder such as backups/etcd"),
    "Folder in the bucket."
  )
});
var retention = strictObject({
  last: optional(int().check(_gte(1, "must be at least 1")), "Keep this many of the newest snapshots."),
  days: optional(int().check(_gte(1, "must be at least 1")), "Keep all snapshots of this many days.")
}).check(refine(({ last, days }) => (last ?? days) !== void 0, "must have last or days"));
var snapshotFields = strictObject({
  directory: optional(nonEmpty, "Folder for snapshots (default: the run's temporary folder)."),
  s3: optional(bucket, "Upload snapshots to an S3-compatible bucket."),
  artifact: optional(boolean(), "Upload snapshots as workflow artifacts (default: false)."),
  keep: optional(retention, "Which snapshots to keep (default: all)."),
  recipients: optional(
    array(matching(/^age1[0-9a-z]+$/, "must be an age recipient, age1\u2026")),
    "age recipients that snapshots are encrypted to. Needed for uploads and public repositories."
  ),
  beforeControlPlanes: optional(
    boolean(),
    "Take a snapshot before the first control plane node changes (default: true)."
  )
});
var snapshots = snapshotFields.check(
  refine(
    ({ directory, s3, artifact }) => [directory, s3, artifact].filter(Boolean).length <= 1,
    "must have only one of directory, s3 and artifact"
  ),
  refine(
    ({ s3, artifact, recipients = [] }) => !(s3 || artifact) || recipients.length > 0,
    "must have recipients, because uploaded snapshots are always encrypted"
  )
);
var operations = strictObject({
  lockNamespace: optional(name, "Namespace of the lock's Lease (default: kube-system)."),
  drainTimeout: optional(duration, "How long a node may take to drain (default: 10m)."),
  rebootTimeout: optional(duration, "How long a node may take to become healthy after a reboot (default: 15m)."),
  rebootMode: optional(
    _enum(rebootModes),
    "How nodes reboot: default uses kexec, powercycle goes through the firmware (default: default)."
  ),
  installTimeout: optional(duration, "Time limit for an image pull, an install or an etcd snapshot (default: 15m).")
});
var time = matching(/^([01]\d|2[0-3]):[0-5]\d$/, 'must be a time such as "02:00"');
var window = strictObject({
  days: optional(
    array(_enum(weekdays)).check(_minLength(1, "must name a day")),
    "Days on which the window opens, mon to sun (default: every day)."
  ),
  from: time.check(described("Local time when the window opens, such as 02:00.")),
  to: time.check(described("When it closes. If this isn't after from, it closes on the next day.")),
  timezone: string().check(refine(isTimezone, "must be a time zone such as Europe/Berlin"), described("IANA time zone."))
});
var fixedPath = matching(
  /^(?!\/)(?!.*(^|\/)\.\.?(\/|$))[^{}?*\\]*[^{}?*\\/]$/,
  "must be a path below the repository's root, without wildcards or a trailing slash"
);
var bootstrap = strictObject({
  directory: optional(
    fixedPath,
    "Folder with resources and helmfiles (default: the bootstrap or kubernetes/bootstrap nearest to config.base)."
  ),
  appsDirectory: optional(
    fixedPath,
    "Folder with one folder per namespace (default: the kubernetes/apps or apps nearest to config.base)."
  ),
  resources: optional(
    array(fixedPath),
    "Templates of Kubernetes objects (default: *.yaml.j2 and *.sops.yaml in the directory, and in its folders resources and kustomize)."
  ),
  crds: optional(
    array(fixedPath),
    "Helmfiles whose CRDs are applied (default: files in helmfile.d or helmfile with crd in their name)."
  ),
  apps: optional(
    array(fixedPath),
    "Helmfiles whose releases are installed (default: the other files there, and helmfile.yaml)."
  ),
  include: optional(array(fixedPath), "Additional files and folders that helmfile reads."),
  variables: optional(
    record(variable, string()),
    "Environment variables for helmfile, and ENV.* in resources. Values can be secret references."
  ),
  timeout: optional(duration, "Time limit for each of the stages crds, apps and flux (default: 10m, 30m and 10m).")
});
var cluster = strictObject({
  context: optional(string(), "Context of the talosconfig (default: the active context)."),
  environment: optional(string(), "GitHub environment whose reviewers approve changes."),
  talosVersion: optional(
    matching(/^v?\d+\.\d+(\.\d+)?(-[0-9A-Za-z.-]+)?$/, "must be a version such as v1.13.8"),
    "Talos version for patching and validation (default: from the install image)."
  ),
  config: config.check(
    meta({
      description: "The files that make up a node's config.",
      oneOf: ["base", "topf", "generate"].map((key) => ({ required: [key] }))
    })
  ),
  nodes: optional(
    record(nodeName, nullable(node)),
    "All nodes of the cluster (default: one for each file that matches a patch path with {node})."
  ),
  maintenanceAddresses: optional(
    record(nodeName, matching(/^[A-Za-z0-9.:[\]-]+$/, "must be a host name or an IP address, with an optional port")),
    "Where each machine listens until it has a config, such as its DHCP address (default: the node's address)."
  ),
  factory: optional(url, "Image factory (default: https://factory.talos.dev)."),
  secrets: optional(secrets, "How secret references are looked up."),
  checks: optional(array(check), "Additional health checks."),
  approvals: optional(approvals, "How commands are approved (default: by the environment's reviewers)."),
  onMerge: optional(
    _enum(["plan", "ask", "sync"]),
    "After a merge: change nothing (plan), ask for approval of a sync (ask), or treat the merge as the approval (sync) (default: plan)."
  ),
  permissions: optional(
    array(permission),
    "Who may run each command. The first matching rule decides (default: admin for destroy, otherwise write)."
  ),
  snapshots: optional(snapshots, "Where etcd snapshots go (default: a temporary folder, unencrypted)."),
  bootstrap: optional(bootstrap, "What bootstrap installs in a new cluster (default: found in the bootstrap folder)."),
  operations: optional(operations, "Timeouts, reboot mode and lock (default: see each setting)."),
  acceptDowntime: optional(
    boolean(),
    "Let sync take down the only control plane node without --accept-downtime (default: false)."
  ),
  windows: optional(array(window), "When sync may reboot nodes and upgrade Kubernetes (default: at any time).")
});
var bot = strictObject({
  appId: int().check(
    _positive("must be the ID of a GitHub App"),
    described("ID of the bot's GitHub App. Runs accept requests only from this app.")
  ),
  workflow: optional(
    matching(/^[A-Za-z0-9._-]+\.ya?ml$/, "must be the name of a file in .github/workflows"),
    "File in .github/workflows that the bot starts (default: talos-chatops.yaml)."
  ),
  expires: optional(duration, "How long a request can wait before it starts (default: 24h).")
});
var settingsSchema = strictObject({
  clusters: record(name, cluster).check(described("One entry for each Talos cluster of the repository.")),
  bot: optional(bot, "Set this if the repository uses the bot.")
});

export {
  isRuled,
  ruleMatches,
  nextWindow,
  namePattern,
  usableName,
  settingsSchema
};
