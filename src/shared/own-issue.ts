/** What our issues look like. The workflow of commands repeats the marker's start. */

/** Helps people to find our issues. Nothing else reads it, because many repositories delete unlisted labels each night. */
export const issueLabel = "talos-chatops";

const markerStart = "<!-- talos-chatops issue ";

/** Returns the hidden first line by which we find an issue again. */
export function issueMarker(key: string): string {
  return `${markerStart}${encodeURIComponent(key)} -->`;
}

/** Checks whether an `author_association` shows access to the repository. It hides the private members of an organization. */
export function isAssociated(association: unknown): boolean {
  return association === "OWNER" || association === "MEMBER" || association === "COLLABORATOR";
}

/**
 * Checks whether the issue in an event takes commands. That grants nothing, because each command needs permission.
 *
 * Anyone can copy the marker. But a stranger can neither open an issue as an App, nor edit one that an App has opened.
 */
export function takesCommands({ body, user, author_association }: Readonly<Record<string, unknown>>): boolean {
  const hasMarker = typeof body === "string" && body.startsWith(markerStart);
  return hasMarker && (Object(user).type === "Bot" || isAssociated(author_association));
}
