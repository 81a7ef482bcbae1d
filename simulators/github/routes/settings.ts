import { x25519 } from "@noble/curves/ed25519.js";
import { sealedBox } from "../../../src/adapters/github/seal-secret.ts";
import { presentLabel } from "../present-issue.ts";
import { type Answer, type Call, invalid, Refusal, type Route, repositoryOf, requiredText, textOf } from "../route.ts";
import { environmentOf } from "./environments.ts";

const base = "/repos/:owner/:repo";
const scoped = `${base}/environments/:name/secrets`;
const defaults = `${base}/actions/permissions/workflow`;
const forks = `${base}/actions/permissions/fork-pr-contributor-approval`;

/** Secrets, labels and the approval of workflows from forks. */
export const settingsRoutes: readonly Route[] = [
  {
    method: "GET",
    path: `${base}/actions/secrets`,
    needs: ["secrets=read"],
    handle: (call) => listSecrets(call, repositoryOf(call).secrets),
  },
  {
    method: "GET",
    path: `${base}/actions/organization-secrets`,
    needs: ["secrets=read"],
    handle: (call) => listSecrets(call, repositoryOf(call).organizationSecrets),
  },
  { method: "GET", path: `${base}/actions/secrets/public-key`, needs: ["secrets=read"], handle: readKey },
  { method: "PUT", path: `${base}/actions/secrets/:name`, needs: ["secrets=write"], handle: writeSecret },
  { method: "DELETE", path: `${base}/actions/secrets/:name`, needs: ["secrets=write"], handle: deleteSecret },
  {
    method: "GET",
    path: scoped,
    needs: ["environments=read"],
    handle: (call) => listSecrets(call, environmentOf(call).secrets ?? {}),
  },
  { method: "GET", path: `${scoped}/public-key`, needs: ["environments=read"], handle: readKey },
  { method: "PUT", path: `${scoped}/:secret`, needs: ["environments=write"], handle: writeEnvironmentSecret },
  { method: "DELETE", path: `${scoped}/:secret`, needs: ["environments=write"], handle: deleteEnvironmentSecret },
  { method: "GET", path: defaults, needs: ["administration=read"], handle: readDefaults },
  { method: "GET", path: forks, needs: ["administration=read"], handle: readForkApproval },
  { method: "PUT", path: forks, needs: ["administration=write"], handle: writeForkApproval },
  { method: "GET", path: `${base}/labels/:name`, needs: ["issues=read"], handle: readLabel },
  { method: "POST", path: `${base}/labels`, needs: ["issues=write"], handle: createLabel },
  { method: "DELETE", path: `${base}/labels/:name`, needs: ["issues=write"], handle: deleteLabel },
];

const secretKey = new Uint8Array(32).fill(7);

export function unsealSecret(text: string): string {
  const sealed = Buffer.from(text, "base64");
  const sender = sealed.subarray(0, 32);
  const box = sealedBox(x25519.getSharedSecret(secretKey, sender), sender, x25519.getPublicKey(secretKey));
  return Buffer.from(box.open(sealed.subarray(32))).toString();
}

function listSecrets(call: Call, secrets: object): Answer {
  const { createdAt } = repositoryOf(call);
  const list = Object.keys(secrets).map((name) => ({ name, created_at: createdAt, updated_at: createdAt }));
  return { list, wrap: (page) => ({ total_count: list.length, secrets: page }) };
}

function readKey(): Answer {
  return { status: 200, body: { key_id: "1", key: Buffer.from(x25519.getPublicKey(secretKey)).toString("base64") } };
}

function writeSecret(call: Call): Answer {
  const { secrets } = repositoryOf(call);
  const { name = "" } = call.parameters;
  const answer = name in secrets ? { status: 204 } : { status: 201, body: {} };
  secrets[name] = unsealSecret(requiredText(call, "encrypted_value", "Secret"));
  return answer;
}

function writeEnvironmentSecret(call: Call): Answer {
  const environment = environmentOf(call);
  const { secret = "" } = call.parameters;
  const secrets = { ...environment.secrets, [secret]: unsealSecret(requiredText(call, "encrypted_value", "Secret")) };

  repositoryOf(call).environments.set(environment.name, { ...environment, secrets });
  return { status: 201, body: {} };
}

function deleteSecret(call: Call): Answer {
  const { secrets } = repositoryOf(call);
  const { name = "" } = call.parameters;
  if (!(name in secrets)) throw new Refusal(404, "Not Found");

  delete secrets[name];
  return { status: 204 };
}

function deleteEnvironmentSecret(call: Call): Answer {
  const environment = environmentOf(call);
  const { [call.parameters["secret"] ?? ""]: deleted, ...secrets } = environment.secrets ?? {};
  if (deleted === undefined) throw new Refusal(404, "Not Found");

  repositoryOf(call).environments.set(environment.name, { ...environment, secrets });
  return { status: 204 };
}

function readDefaults(call: Call): Answer {
  repositoryOf(call);
  return { status: 200, body: { default_workflow_permissions: "read", can_approve_pull_request_reviews: false } };
}

function readForkApproval(call: Call): Answer {
  return { status: 200, body: { approval_policy: repositoryOf(call).forkApproval } };
}

function writeForkApproval(call: Call): Answer {
  repositoryOf(call).forkApproval = requiredText(call, "approval_policy", "Policy");
  return { status: 204 };
}

function readLabel(call: Call): Answer {
  const repository = repositoryOf(call);
  const label = repository.labels.get(call.parameters["name"] ?? "");
  if (label === undefined) throw new Refusal(404, "Not Found");
  return { status: 200, body: presentLabel({ apiUrl: call.apiUrl, repository }, label) };
}

function createLabel(call: Call): Answer {
  const repository = repositoryOf(call);
  const label = {
    id: call.state.nextId(),
    name: requiredText(call, "name", "Label"),
    color: textOf(call, "color") ?? "ededed",
  };
  if (repository.labels.has(label.name)) throw invalid("Label", "name", "already_exists");
  repository.labels.set(label.name, label);
  return { status: 201, body: presentLabel({ apiUrl: call.apiUrl, repository }, label) };
}

/** Every issue and pull request loses the label too. */
function deleteLabel(call: Call): Answer {
  const { labels, issues } = repositoryOf(call);
  const { name = "" } = call.parameters;
  if (!labels.delete(name)) throw new Refusal(404, "Not Found");

  for (const issue of issues.values()) issue.labels.delete(name);
  return { status: 204 };
}
