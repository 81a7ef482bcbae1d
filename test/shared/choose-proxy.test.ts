import { expect, test } from "vitest";
import { chooseClusterProxy, chooseWebProxy } from "../../src/shared/proxy/choose-proxy.ts";
import { parseProxy } from "../../src/shared/proxy/parse-proxy.ts";

test.each([
  ["api.github.com", "", true],
  ["api.github.com", "*", false],
  ["api.github.com", "other.test, GitHub.com", false],
  ["api.github.com", ".github.com", false],
  ["api.github.com", "*.github.com", false],
  ["api.github.com", "hub.com", true],
  ["github.com", ".github.com", true],
  ["github.com", "github.com:443", false],
  ["github.com", "github.com:80", true],
  ["10.0.0.11", "10.0.0.0/24", false],
  ["10.0.1.11", "10.0.0.0/24", true],
  ["10.0.0.11", "10.0.0.11:443", false],
  ["10.0.0.11", "0.11,10.0.0.0/99,10.0.0.0/,::/0", true],
  ["fd00::11", "fd00::/64", false],
  ["fd00::11", "[fd00:0::11]:443", false],
  ["fd00::11", "fd00::12", true],
  ["localhost", "", false],
  ["127.4.5.6", "", false],
  ["::1", "", false],
])("chooseWebProxy() for %s with no_proxy=%j uses the proxy: %s", (host, no_proxy, isUsed) => {
  expect(chooseWebProxy("https:", { host, port: 443 }, { https_proxy: "proxy", no_proxy }) === "proxy").toBe(isUsed);
});

const target = { host: "10.0.0.11", port: 50_000 };

test.each([
  { environment: { https_proxy: "lower", HTTPS_PROXY: "upper" }, web: "lower", cluster: "upper" },
  { environment: { https_proxy: "", HTTPS_PROXY: "upper" }, web: "upper", cluster: "upper" },
  { environment: { https_proxy: "lower" }, web: "lower", cluster: "lower" },
  { environment: { https_proxy: "lower", NO_PROXY: "*" }, web: undefined, cluster: undefined },
  { environment: { http_proxy: "plain" }, web: undefined, cluster: undefined },
])("with $environment, HTTPS uses $web and the cluster uses $cluster", ({ environment, web, cluster }) => {
  expect(chooseWebProxy("https:", target, environment)).toBe(web);
  expect(chooseClusterProxy(target, { environment })).toBe(cluster);
});

test.each(["http_proxy", "HTTP_PROXY"])("chooseWebProxy() takes %s for plain HTTP", (name) => {
  expect(chooseWebProxy("http:", target, { [name]: "plain", HTTPS_PROXY: "other" })).toBe("plain");
});

test("chooseClusterProxy() lets proxy-url override the environment", () => {
  expect(chooseClusterProxy(target, { proxyUrl: "own", environment: { NO_PROXY: "*" } })).toBe("own");
  expect(chooseClusterProxy(target, { proxyUrl: "direct", environment: { HTTPS_PROXY: "proxy" } })).toBeUndefined();
});

test.each([
  ["proxy.test:3128", "proxy.test:3128"],
  ["alice:secret@proxy.test", "proxy.test:80"],
  ["socks5://[fd00::1]", "[fd00::1]:1080"],
  ["ftp://proxy.test", undefined],
  ["http://alice:123/secret@proxy.test", undefined],
  ["http://alice:100%@proxy.test", undefined],
])("parseProxy() labels %s as %s", (text, label) => {
  expect(parseProxy(text)?.label).toBe(label);
});
