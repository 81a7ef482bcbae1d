import { createRequire as __createRequire } from "node:module"; const require = __createRequire(import.meta.url);
import {
  NodeCallError,
  missingRole,
  readNodeLog
} from "./chunk-ZSS7QRXQ.mjs";
import {
  ApplyConfigurationRequest_Mode,
  Code,
  ConnectError,
  MachineService,
  createClient
} from "./chunk-L5TPSRCI.mjs";
import {
  UserError
} from "./chunk-2GYGV5KD.mjs";

// src/adapters/talos/writing/apply.ts
function apply(node, request, { execute, signal }) {
  const { config: data, mode, dryRun = false, revertAfterSeconds } = request;
  const timeout = revertAfterSeconds === void 0 ? {} : { tryModeTimeout: { seconds: BigInt(revertAfterSeconds) } };
  const operation = {
    action: "apply the config",
    roles: ["os:admin"],
    once: !dryRun && (mode === "auto" || mode === "try"),
    refusals,
    run: async (transport, options) => {
      const { messages } = await createClient(MachineService, transport).applyConfiguration(
        { data, mode: modes[mode], dryRun, ...timeout },
        options
      );
      const answer = messages[0];
      if (answer === void 0) throw new TypeError("an empty response");
      return { resolved: resolvedModes[answer.mode] ?? "no-reboot", warnings: answer.warnings };
    }
  };
  return execute(node, operation, { signal });
}
var modes = {
  auto: ApplyConfigurationRequest_Mode.AUTO,
  "no-reboot": ApplyConfigurationRequest_Mode.NO_REBOOT,
  staged: ApplyConfigurationRequest_Mode.STAGED,
  try: ApplyConfigurationRequest_Mode.TRY
};
var resolvedModes = {
  [ApplyConfigurationRequest_Mode.AUTO]: "no-reboot",
  [ApplyConfigurationRequest_Mode.NO_REBOOT]: "no-reboot",
  [ApplyConfigurationRequest_Mode.REBOOT]: "reboot",
  [ApplyConfigurationRequest_Mode.STAGED]: "staged",
  [ApplyConfigurationRequest_Mode.TRY]: "try"
};
var refusals = [
  {
    ...{ code: Code.InvalidArgument, text: /immediate mode/i, as: "operation_refused" },
    message: "needs a reboot for this change",
    hint: "Use --mode auto, or stage the change and reboot."
  },
  {
    ...{ code: Code.InvalidArgument, as: "config_rejected" },
    message: "rejected it as invalid",
    hint: "Run talosctl apply-config --dry-run to see why. The reason may contain secrets."
  },
  {
    ...{ code: Code.FailedPrecondition, text: /until next reboot|rebooting/i, as: "node_busy" },
    message: "is about to reboot with an earlier change",
    hint: "Try again when it is back."
  },
  {
    ...{ code: Code.FailedPrecondition, as: "node_busy" },
    message: "is busy with another apply",
    hint: "Try again in a moment."
  }
];

// src/adapters/talos/writing/execute.ts
var UnansweredError = class extends UserError {
};
function createExecute(call, roles) {
  const requireRole = (node, operation) => checkRole(node, operation, roles());
  const execute = async (node, operation, waiting) => {
    requireRole(node, operation);
    const [neededRole = admin] = operation.roles;
    const run = (...connection) => settle(node, operation, connection);
    try {
      const settled = await call(node, { ...operation, neededRole, run }, waiting);
      if (settled.kind === "refused") throw settled.error;
      return settled.value;
    } catch (error) {
      throw error instanceof NodeCallError ? failureOf(error, node, operation) : error;
    }
  };
  return Object.assign(execute, { requireRole });
}
var admin = "os:admin";
function checkRole(node, { action, roles }, ours) {
  if (ours.includes(admin) || roles.some((role) => ours.includes(role))) return;
  const { message, hint } = missingRole({ node, action, neededRole: roles[0] ?? admin, roles: ours });
  throw new UserError(message, { code: "credential_invalid", hint });
}
async function settle(node, { action, refusals: refusals2, run }, connection) {
  try {
    return { kind: "done", value: await run(...connection) };
  } catch (error) {
    const refused = error instanceof UserError ? error : refusalIn(error, { node, action, refusals: refusals2 ?? [] });
    if (refused === void 0) throw error;
    return { kind: "refused", error: refused };
  }
}
var codes = {
  credential: "credential_invalid",
  maintenance: "unreachable",
  rebooting: "unreachable",
  refused: "operation_refused",
  timeout: "timeout",
  unreachable: "unreachable",
  unsupported: "operation_unsupported"
};
function failureOf({ problem, unanswered }, node, { action, once }) {
  const cannot = problem.message.startsWith("Cannot ") ? problem.message : `Cannot ${action} on ${node.name}: ${problem.message}`;
  const code = codes[problem.kind];
  if (once === true && unanswered) {
    const hint = "Check the node's state before you try again.";
    return new UnansweredError(`${cannot}. The node may have received the request`, { code, hint });
  }
  return new UserError(cannot, { code, hint: problem.hint });
}
var notInstalled = {
  code: Code.FailedPrecondition,
  as: "operation_refused",
  message: "runs in a container, or Talos isn't installed on it"
};
function refusalIn(error, { node, action, refusals: refusals2 }) {
  if (!(error instanceof ConnectError) || !error.metadata.has("grpc-status") || connectionCodes.has(error.code))
    return void 0;
  const { as, message, hint } = refusals2.find((refusal) => matches(refusal, error)) ?? generalRefusal(error.code);
  return new UserError(`Cannot ${action}: ${node.name} ${message}`, { code: as, hint });
}
var connectionCodes = /* @__PURE__ */ new Set([
  Code.Canceled,
  Code.DeadlineExceeded,
  Code.PermissionDenied,
  Code.Unauthenticated,
  Code.Unavailable
]);
var matches = ({ code, text }, error) => code === error.code && (text === void 0 || text.test(error.rawMessage));
function generalRefusal(code) {
  if (code === Code.Unimplemented) {
    const hint = "Check its Talos version and its role.";
    return { code, as: "operation_unsupported", message: "doesn't support this call", hint };
  }
  return { code, as: "operation_refused", message: `returned an error (${Code[code]})`, hint: readNodeLog };
}

export {
  apply,
  UnansweredError,
  createExecute,
  notInstalled
};
