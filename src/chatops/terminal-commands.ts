/** The commands that only the CLI has, and that `commandTable` therefore lacks. */

const names: readonly string[] = [
  ...["setup", "uninstall", "migrate", "init", "renew", "doctor"],
  ...["validate", "redact", "completion"],
];

/** Says where such a command runs. Undefined for any other word. */
export function adviseOnTerminal(name: string): { readonly message: string; readonly hint: string } | undefined {
  if (!names.includes(name)) return undefined;
  return { message: `${name} runs only in a terminal`, hint: `Run in a terminal: talos-chatops ${name}` };
}
