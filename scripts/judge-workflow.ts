/** Checks a workflow or an action.yml with GitHub's own language service. It needs no network. */
import { readFileSync } from "node:fs";
import { registerHooks } from "node:module";
import { TextDocument } from "vscode-languageserver-textdocument";
import { parse } from "yaml";

const service = await importService();
const ownAction = parse(readFileSync(new URL("../action.yml", import.meta.url), "utf8"));

// If the service crashes, it only logs the error, and reports that all is well.
const ignore = () => undefined;
const crash = (message: string) => {
  throw new Error(`GitHub's language service failed: ${message}`);
};
service.registerLogger({ error: crash, warn: ignore, info: ignore, log: ignore });

let judged = 0;

/**
 * Lists the errors and warnings in a file, as `path:line:column: message`.
 *
 * A file named `action.yml` is checked as an action. A step that uses talos-chatops is checked against our inputs.
 */
export async function judgeWorkflow(path: string, text: string): Promise<string[]> {
  // The service caches by address, so each text needs its own.
  judged += 1;
  const document = TextDocument.create(`file:///${judged}/${path}`, "yaml", 1, text);
  const diagnostics = await service.validate(document, {
    actionsMetadataProvider: { fetchActionMetadata },
    fileProvider: { getFileContent },
  });

  const isProblem = (severity = 1) => severity <= 2;
  return diagnostics
    .filter(({ severity }) => isProblem(severity))
    .map(({ range: { start }, message }) => `${path}:${start.line + 1}:${start.character + 1}: ${message}`);
}

/** Our release calls our CI. A user's workflows call only the one for commands. */
async function getFileContent({ path }: { readonly path: string }) {
  const name = path === ".github/workflows/ci.yaml" ? path : "examples/workflows/chatops.yaml";
  return { name, content: readFileSync(new URL(`../${name}`, import.meta.url), "utf8") };
}

/** The inputs of other actions are unknown without the network. */
async function fetchActionMetadata({ name }: { readonly name: string }) {
  return name === "talos-chatops" ? ownAction : { name, description: "" };
}

/** The service is made for bundlers: it imports JSON files without the attribute that Node.js requires. */
async function importService() {
  const hooks = registerHooks({
    resolve(specifier, context, next) {
      const resolved = next(specifier, context);
      return resolved.url.endsWith(".json") ? { ...resolved, importAttributes: { type: "json" } } : resolved;
    },
  });
  return import("@actions/languageservice").finally(() => hooks.deregister());
}
