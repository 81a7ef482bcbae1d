import { join } from "node:path";
import { temporaryFolder } from "../../support/temporary-folder.ts";
import { outputOf } from "./run-program.ts";

/** Lets age-keygen write a key file for one test. */
export async function generateAgeKey(flags: readonly string[] = []) {
  const file = join(await temporaryFolder(), "key.txt");
  await outputOf("age-keygen", [...flags, "-o", file]);
  return { file, recipient: (await outputOf("age-keygen", ["-y", file])).trim() };
}
