/** Talos files, recipes and whatever is near the root. The rest of a large repository is mostly Kubernetes apps. */
const likely =
  /talos|talconfig|talenv|clusterenv|talsecret|topf|tuppr|system-upgrade|just|taskfile|makefile|mise|^[^/]+(\/[^/]+)?$/i;

/** Guesses from its path whether a file has to do with building machine configs. */
export function isLikelyFile(path: string): boolean {
  return likely.test(path);
}
