/**
 * Preloaded into each program that the playground runs, so that no command or edited file reaches a real network.
 * TLS, HTTP/2 and fetch all connect through this method. It is JavaScript because stripping types slows every start.
 */
import { Socket } from "node:net";

const loopback = /^(localhost|::1|127(\.\d{1,3}){3})$/;
const { connect } = Socket.prototype;

Socket.prototype.connect = function (...args) {
  const [options, second] = args.flat();
  const host = typeof second === "string" ? second : options.host;

  // See `forwardingVariables` in spawn-node.ts. In a reused process, each script has its own value.
  const listener = JSON.parse(process.env.FORWARDED_PORTS ?? "{}")[`${host}:${options.port}`];
  if (listener && loopback.test(listener.host)) return connect.call(this, { ...options, ...listener }, second);

  if (!host || loopback.test(host)) return connect.apply(this, args);
  const error = Object.assign(new Error(`The playground blocked a connection to ${host}`), { code: "ENETUNREACH" });
  console.error(error.message);
  // A failed lookup ends the socket the usual way, before any packet is sent.
  return connect.call(this, { host: "blocked", port: 1, lookup: (_host, _options, done) => setImmediate(done, error) });
};
