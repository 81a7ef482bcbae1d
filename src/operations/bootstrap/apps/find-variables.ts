/** The environment variables that the helmfile adapter sets or passes through. */
const providedVariable = /^(ROOT_DIR|KUBECONFIG|TMPDIR|PATH|HOME|(HTTPS?|NO)_PROXY)$/i;

const yamlCommentLine = /^ *#.*/gm;
/** A Go template action, `{{ … }}`, that isn't a comment. */
const templateAction = /\{\{(?!-? *\/\*)[\s\S]*?\}\}/g;
/** Captures `TOKEN` from `env "TOKEN"` or `requiredEnv "TOKEN"`, unless `| default` follows. */
const variableCall = /\b(?:env|requiredEnv) +["`](\w+)["`](?! *\)? *\| *default\b)/g;

/**
 * Finds the environment variables that helmfile's templates read, except for those with a default.
 * @param texts text by path
 * @returns the first file that uses each variable, by the variable's name
 */
export function findVariables(texts: Iterable<readonly [string, string]>): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const [file, text] of texts) {
    const actions = text.replace(yamlCommentLine, "").match(templateAction) ?? [];
    for (const [, name = ""] of actions.join().matchAll(variableCall)) {
      if (!providedVariable.test(name) && !found.has(name)) found.set(name, file);
    }
  }
  return found;
}
