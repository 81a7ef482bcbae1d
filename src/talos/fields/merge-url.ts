/**
 * Merges two URLs as Talos does: each nonempty part of `right`, such as the host or path, replaces that of `left`.
 *
 * Returns undefined if both URLs contain credentials, which Talos can't merge.
 * See Talos v1.13.9, pkg/machinery/config/merge/merge.go, which merges Go's `url.URL` like any other struct.
 */
export function mergeUrls(left: string, right: string): string | undefined {
  const [a, b] = [splitUrl(left), splitUrl(right)];
  if (a.user !== "" && b.user !== "") return undefined;
  return joinUrl({ ...a, ...Object.fromEntries(Object.entries(b).filter(([, part]) => part !== "")) });
}

/** https://www.rfc-editor.org/rfc/rfc3986#appendix-B */
const pattern = /^(?:([A-Za-z][A-Za-z0-9+.-]*):)?(?:\/\/([^/?#]*))?([^?#]*)(?:\?([^#]*))?(?:#(.*))?$/s;

function splitUrl(url: string) {
  const [, scheme = "", authority = "", rest = "", query = "", fragment = ""] = pattern.exec(url) ?? [];
  const at = authority.lastIndexOf("@");
  const isOpaque = scheme !== "" && authority === "" && rest !== "" && !rest.startsWith("/");
  return {
    scheme: scheme.toLowerCase(),
    opaque: isOpaque ? rest : "",
    user: at < 0 ? "" : authority.slice(0, at),
    host: authority.slice(at + 1),
    path: isOpaque ? "" : rest,
    query,
    fragment,
  };
}

function joinUrl(parts: ReturnType<typeof splitUrl>): string {
  const scheme = parts.scheme === "" ? "" : `${parts.scheme}:`;
  const query = parts.query === "" ? "" : `?${parts.query}`;
  const fragment = parts.fragment === "" ? "" : `#${parts.fragment}`;
  if (parts.opaque !== "") return `${scheme}${parts.opaque}${query}${fragment}`;

  const user = parts.user === "" ? "" : `${parts.user}@`;
  const hasAuthority = parts.host !== "" || user !== "" || (scheme !== "" && parts.path !== "");
  const needsSlash = parts.path !== "" && parts.host !== "" && !parts.path.startsWith("/");
  const path = needsSlash ? `/${parts.path}` : parts.path;
  return `${scheme}${hasAuthority ? "//" : ""}${user}${parts.host}${path}${query}${fragment}`;
}
