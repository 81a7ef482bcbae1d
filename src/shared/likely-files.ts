/** Patterns for paths that are probably related to Talos. The rest of a large repository is mostly Kubernetes apps. */
const likely = [
  /talos|talconfig|talenv|clusterenv|talsecret|topf|tuppr|system-upgrade/i,
  /machine-?config|control-?plane|schematic|(^|\/)(nodes?|workers?|patches)\//i,
  /just|taskfile|makefile|mise/i,
  /\.(tf|tofu|hcl)$|pulumi|ansible\/(playbooks?|inventory)|(group|host)_vars/i,
  // Any file in the root folder or one level below.
  /^[^/]+(\/[^/]+)?$/,
];

/** Guesses from its path whether a file has to do with building machine configs. */
export function isLikelyFile(path: string): boolean {
  return likely.some((pattern) => pattern.test(path));
}
