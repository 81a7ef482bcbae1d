/**
 * Keeps tests from dialing the examples' addresses, such as 192.168.42.10, which may exist on a developer's network.
 *
 * Unlike simulators/process/loopback-only.js, it lets host names pass, because nock intercepts them further down.
 */
import { isIP, Socket } from "node:net";
import { networkInterfaces } from "node:os";

const ownAddresses = Object.values(networkInterfaces()).flatMap((addresses = []) =>
  addresses.map((one) => one.address),
);
const isRemote = (host: string) =>
  isIP(host) !== 0 && !/^(127\.|0\.0\.0\.0$|::1?$|::ffff:127\.)/.test(host) && !ownAddresses.includes(host);

const connect = Socket.prototype.connect;

Socket.prototype.connect = function (this: Socket, ...args: unknown[]) {
  // `net.connect` passes its options in an array.
  const [options] = args.flat() as [{ host?: string } | undefined];
  const host = options?.host ?? "";
  if (!isRemote(host)) return Reflect.apply(connect, this, args);

  const error = Object.assign(new Error(`connect ENETUNREACH ${host}`), { code: "ENETUNREACH", syscall: "connect" });
  Object.assign(this, { connecting: true });
  setImmediate(() => this.destroy(error));
  return this;
};
