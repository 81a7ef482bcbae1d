/** The command of 1Password's CLI. It also reads `ref+op://`, so the runner needs no vals for that. */
export const opInject = ["op", "inject"];
