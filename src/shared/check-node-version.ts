/** Checks that `engines` in package.json allows this Node.js, and prints an error otherwise. */
export function checkNodeVersion(program: string): boolean {
  if (Number.parseInt(process.versions.node, 10) >= 26) return true;

  console.error(`error: ${program} needs Node.js 26 or later, and this is ${process.version}`);
  console.error("hint: Install a newer version from https://nodejs.org, or with your version manager.");
  return false;
}
