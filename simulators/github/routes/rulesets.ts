import { readOwnerFile } from "../code-owners.ts";
import { fullName, presentUser } from "../present.ts";
import { type Answer, type Call, Refusal, type Route, repositoryOf } from "../route.ts";
import type { Ruleset } from "../state.ts";

const base = "/repos/:owner/:repo";

/** Rulesets and classic protection for the default branch. */
export const rulesetRoutes: readonly Route[] = [
  { method: "GET", path: `${base}/rules/branches/:branch`, needs: ["metadata=read"], handle: listRules },
  { method: "GET", path: `${base}/rulesets/:id`, needs: ["metadata=read"], handle: readRuleset },
  { method: "GET", path: `${base}/rulesets`, needs: ["metadata=read"], handle: listRulesets },
  { method: "DELETE", path: `${base}/rulesets/:id`, needs: ["administration=write"], handle: deleteRuleset },
  { method: "POST", path: `${base}/rulesets`, needs: ["administration=write"], handle: createRuleset },
  {
    method: "GET",
    path: `${base}/branches/:branch/protection`,
    needs: ["administration=read"],
    handle: readProtection,
  },
  { method: "GET", path: `${base}/codeowners/errors`, needs: ["metadata=read"], handle: listOwnerErrors },
];

function listOwnerErrors(call: Call): Answer {
  const repository = repositoryOf(call);
  const ref = call.query.get("ref") ?? repository.defaultBranch;
  const file = readOwnerFile(call.state, repository, repository.branches.get(ref) ?? ref);
  if (file === undefined) throw new Refusal(404, "Not Found");

  const errors = file.lines.flatMap(({ number: line, source, unknown }) =>
    unknown.map((name) => {
      const message = `Unknown owner on line ${line}: make sure ${name} exists and has write access to the repository`;
      return { line, column: source.indexOf(name) + 1, kind: "Unknown owner", source, message, path: file.path };
    }),
  );
  return { status: 200, body: { errors } };
}

function rulesetsOf(call: Call): Ruleset[] {
  const { rulesets, isPrivate, plan } = repositoryOf(call);
  if (!isPrivate || plan !== "free") return rulesets;

  throw new Refusal(403, "Upgrade to GitHub Pro or make this repository public to enable this feature.");
}

function listRules(call: Call): Answer {
  const rules = rulesetsOf(call).flatMap(({ id, rules }) => rules.map((rule) => ({ ...rule, ruleset_id: id })));
  return { list: call.parameters["branch"] === repositoryOf(call).defaultBranch ? rules : [] };
}

function rulesetOf(call: Call): Ruleset {
  const ruleset = rulesetsOf(call).find(({ id }) => id === Number(call.parameters["id"]));
  if (ruleset === undefined) throw new Refusal(404, "Not Found");
  return ruleset;
}

/** The list doesn't have the rules. */
function listRulesets(call: Call): Answer {
  const source = fullName(repositoryOf(call));
  return { list: rulesetsOf(call).map(({ id, name }) => ({ id, name, source, enforcement: "active" })) };
}

function readRuleset(call: Call): Answer {
  return { status: 200, body: presentRuleset(call, rulesetOf(call)) };
}

function deleteRuleset(call: Call): Answer {
  const rulesets = rulesetsOf(call);
  rulesets.splice(rulesets.indexOf(rulesetOf(call)), 1);
  return { status: 204 };
}

function createRuleset(call: Call): Answer {
  const ruleset: Ruleset = { id: call.state.nextId(), bypass_actors: [], ...Object(call.body) };
  if (rulesetsOf(call).some(({ name }) => name === ruleset.name)) throw new Refusal(422, "Name must be unique");

  rulesetsOf(call).push(ruleset);
  return { status: 201, body: presentRuleset(call, ruleset) };
}

function readProtection(call: Call): Answer {
  const { protection, defaultBranch } = repositoryOf(call);
  if (!protection || call.parameters["branch"] !== defaultBranch) throw new Refusal(404, "Branch not protected");

  const { reviews, allowsForcePushes = false, exempt } = protection;
  const bypass = exempt && { users: exempt.map((user) => presentUser(user, call.apiUrl)), teams: [], apps: [] };
  const required = reviews && { ...reviews, bypass_pull_request_allowances: bypass };
  const body = { required_pull_request_reviews: required, allow_force_pushes: { enabled: allowsForcePushes } };
  return { status: 200, body: JSON.parse(JSON.stringify(body)) };
}

/** Only those who can change a ruleset see who may bypass it. */
function presentRuleset(call: Call, { bypass_actors, ...ruleset }: Ruleset) {
  const visible = { ...ruleset, enforcement: "active", source: fullName(repositoryOf(call)) };
  return call.token.permissions["administration"] === "write" ? { ...visible, bypass_actors } : visible;
}
