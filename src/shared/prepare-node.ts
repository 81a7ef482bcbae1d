/**
 * Prepares Node.js for the CLI or the bot. Prints an error if `engines` in package.json excludes this version.
 *
 * @returns whether the program can start
 */
export async function prepareNode(program: string): Promise<boolean> {
  const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
  const isSupported = major > 22 || (major === 22 && minor >= 12) || (major === 20 && minor >= 19);
  if (!isSupported) {
    console.error(`error: ${program} needs Node.js 20.19+, 22.12+ or 24+, and this is ${process.version}`);
    console.error("hint: Install a newer version from https://nodejs.org, or with your version manager.");
    return false;
  }

  if (major < 24) (await import("./older-node.ts")).supportOlderNode();
  return true;
}
