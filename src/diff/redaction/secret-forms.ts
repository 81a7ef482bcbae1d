import { byteForms, decodedBytes, encodedForms } from "./encoded-forms.ts";
import { isOrdinary } from "./looks-secret.ts";

/** Lists the spellings in which a secret can appear: plain, encoded and decoded. */
export function secretForms(part: string): ReadonlySet<string> {
  return new Set([part.trim(), ...encodedForms(part), ...decodedForms(part)]);
}

/** Lists the forms of what a base64 or hex secret decodes to, such as the PEM of a key. */
function decodedForms(part: string): readonly string[] {
  const bytes = decodedBytes(part);
  if (bytes === undefined) return [];
  const text = bytes.toString("utf8");
  return [...byteForms(bytes), ...(isReadable(text) ? [text, ...secretParts(text)].flatMap(encodedForms) : [])];
}

const userAndPassword = /^[^\s:]+:(\S{6,})$/;

/** The value after `name=`, `name: ` or `"name":`. */
const assignment =
  /^[ \t{,]*(?:export )?["']?[\w.-]{1,100}["']?[ \t]{0,9}[:=][ \t]{0,9}["']?([^\s"',}]{8,})["']?[ \t,}]*$/gm;

/** Returns the parts that are secret on their own: long lines, a PEM body, a password, an assigned value. */
export function secretParts(value: string): readonly string[] {
  const password = userAndPassword.exec(value.trim())?.[1];
  const settings = [...value.replace(/[{,]/g, "\n").matchAll(assignment)].map(([, assigned = ""]) => assigned);
  const assignedSecrets = settings.filter((part) => !isOrdinary(part));
  const credentials = password === undefined ? assignedSecrets : [password, ...assignedSecrets];
  if (!value.includes("\n")) return credentials;

  const body = value.replace(/-----(BEGIN|END) [A-Z0-9 ]+-----/g, "");
  const lines = value.split("\n").map((line) => line.trim());
  const longParts = [body, ...lines].filter(
    (part) => part.length >= 16 && !part.startsWith("-----") && !isOrdinary(part),
  );
  return [...longParts, ...credentials];
}

function isReadable(text: string): boolean {
  return text !== "" && !/[^\P{C}\s]/u.test(text);
}
