/** Stops an npm script on a Node.js that is too old. This is JavaScript, because those versions can't read TypeScript. */
if (Number.parseInt(process.versions.node, 10) < 24) {
  console.error(`error: This script needs Node.js 24, and this is ${process.version}`);
  console.error("hint: Install Node.js 24 from https://nodejs.org, then run npm ci. On Linux, npm ci alone is enough.");
  process.exit(1);
}
