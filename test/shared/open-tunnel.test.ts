import { expect, test } from "vitest";
import { openTunnel } from "../../src/shared/proxy/open-tunnel.ts";

test("openTunnel() refuses an invalid URL without quoting its password", async () => {
  const opening = openTunnel("http://alice:secret#@127.0.0.1:1", { host: "factory.test", port: 443 }, 60_000);
  await expect(opening).rejects.toThrow(/^the proxy's address isn't a valid http, https or socks5 URL$/);
});
