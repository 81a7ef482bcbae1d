/** Identifies the GitHub issues that talos-chatops opens. The command workflow contains a copy of `markerStart`. */

/** The label that helps users find our issues. No code relies on it, because many repositories prune labels nightly. */
export const issueLabel = "talos-chatops";

const markerStart = "<!-- talos-chatops issue ";

/** Returns the HTML comment that identifies one of our issues. It must be the first line of the body. */
export function issueMarker(key: string): string {
  return `${markerStart}${encodeURIComponent(key)} -->`;
}

/** Checks whether an `author_association` implies repository access. Private organization members aren't detected. */
export function isAssociated(association: unknown): boolean {
  return association === "OWNER" || association === "MEMBER" || association === "COLLABORATOR";
}

/**
 * Checks whether an event's issue is one of ours, and so accepts commands. Each command still needs permission.
 *
 * Anyone can copy the marker, so the author is checked too. A stranger's App passes, because it looks like our own.
 */
export function takesCommands({ body, user, author_association }: Readonly<Record<string, unknown>>): boolean {
  const hasMarker = typeof body === "string" && body.startsWith(markerStart);
  return hasMarker && (Object(user).type === "Bot" || isAssociated(author_association));
}
