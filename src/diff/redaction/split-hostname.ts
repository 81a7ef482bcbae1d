/**
 * Splits `m01.plum.example` into the hostname `m01` and the domain `plum.example`, as Talos does.
 *
 * A name of only digits and dots stays whole, because a part such as `10` would match unrelated numbers.
 */
export function splitHostname(name: string): { readonly hostname: string; readonly domain: string } {
  const [hostname = "", ...domain] = /^[\d.]+$/.test(name) ? [name] : name.split(".");
  return { hostname, domain: domain.join(".") };
}
