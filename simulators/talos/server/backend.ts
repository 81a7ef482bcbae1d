/** A control plane node's connection to another node, shared by all forwarded calls. */
import { type ClientHttp2Session, type ClientHttp2Stream, connect, type OutgoingHttpHeaders } from "node:http2";
import { isIP } from "node:net";
import { Code, ConnectError } from "@connectrpc/connect";
import type { CertificatePair } from "../../certificates/authority.ts";
import type { Clock } from "../../clock.ts";
import { createBackOff } from "./back-off.ts";

export interface BackendOptions {
  readonly host: string;
  readonly port: number;
  /** The forwarding node's own host, by which the target's firewall knows it. */
  readonly localAddress: string;
  /** How the target is named in errors. */
  readonly target: string;
  readonly authority: string;
  /** Has the role os:impersonator. */
  readonly client: CertificatePair;
  /** `dial` times the connection attempt, and `backOff` the pause after a failure. */
  readonly clocks: { readonly dial: Clock; readonly backOff: Clock };
  readonly connectTimeoutMs: number;
  readonly maxBackOffMs: number;
}

export interface Backend {
  /** Opens a stream once connected. Rejects with Unavailable. */
  request(headers: OutgoingHttpHeaders): Promise<ClientHttp2Stream>;
  /**
   * Loses the connection without noticing, because the target has lost power. Its calls stay open until another call
   * uses the connection, and the target is back to reset it.
   */
  goSilent(targetIsBack: Promise<void>): void;
  /** Set while the connection is silent. Resolves with the error of its calls when the loss is noticed. */
  silence(): Promise<ConnectError> | undefined;
  close(): void;
}

export function createBackend(options: BackendOptions): Backend {
  const backOff = createBackOff(options.clocks.backOff, options.maxBackOffMs);
  let current: Promise<ClientHttp2Session> | undefined;
  const forget = () => {
    current = undefined;
  };
  const session = () => {
    const failure = backOff.lastFailure();
    if (failure !== undefined) return Promise.reject(unavailable(options, failure));
    current ??= dial(options, forget).then(
      (connected) => {
        backOff.succeeded();
        return connected;
      },
      (error: Error) => {
        forget();
        backOff.failed(error);
        throw unavailable(options, error);
      },
    );
    return current;
  };
  const close = () => {
    current?.then((open) => open.destroy()).catch(() => undefined);
    forget();
  };

  let silence: (PromiseWithResolvers<ConnectError> & { readonly targetIsBack: Promise<void> }) | undefined;
  return {
    request: async (headers) => {
      if (silence === undefined) return (await session()).request(headers);

      await silence.targetIsBack;
      const reset = new ConnectError("error reading from server: connection reset by peer", Code.Unavailable);
      silence?.resolve(reset);
      silence = undefined;
      throw reset;
    },
    goSilent: (targetIsBack) => {
      if (current !== undefined) silence = { ...Promise.withResolvers(), targetIsBack };
      close();
    },
    silence: () => silence?.promise,
    close,
  };
}

/** For a name that doesn't resolve, or an address without a node. */
export function createUnknownBackend(target: string): Backend {
  const message = isIP(target) === 0 ? "name resolver error: produced zero addresses" : undefined;
  const unreachable = { host: target, port: 50_000, target };
  return {
    request: () =>
      Promise.reject(
        message === undefined
          ? unavailable(unreachable, new Error("connect: no route to host"))
          : new ConnectError(message, Code.Unavailable),
      ),
    goSilent: () => undefined,
    silence: () => undefined,
    close: () => undefined,
  };
}

function dial(options: BackendOptions, onClose: () => void): Promise<ClientHttp2Session> {
  return new Promise((resolve, reject) => {
    // Node passes these on to the socket, although its types lack them.
    const socketOptions = { localAddress: options.localAddress };
    const session = connect(`https://${options.host}:${options.port}`, {
      ...socketOptions,
      ca: options.authority,
      cert: options.client.certificate,
      key: options.client.key,
      settings: { enablePush: false },
    });
    session.unref();
    const cancelTimeout = options.clocks.dial.after(options.connectTimeoutMs, () =>
      session.destroy(new Error("i/o timeout")),
    );
    const onFailure = (error: Error) => reject(error);
    session.once("error", onFailure);
    session.once("close", () => {
      cancelTimeout();
      onClose();
      reject(new Error("connection closed"));
    });
    session.once("remoteSettings", () => {
      cancelTimeout();
      session.off("error", onFailure);
      session.on("error", () => undefined);
      resolve(session);
    });
  });
}

function unavailable(
  { target, host, port }: Pick<BackendOptions, "target" | "host" | "port">,
  error: Error,
): ConnectError {
  if (/certificate|altname|self.signed/i.test(error.message)) {
    const reason = `transport: authentication handshake failed: tls: failed to verify certificate: ${error.message}`;
    return new ConnectError(`connection error: desc = "${reason}"`, Code.Unavailable);
  }
  const place = target.includes(":") ? `[${target}]:50000` : `${target}:50000`;
  const reason = error.message
    .replace(`${host}:${port}`, "")
    .replace(/^connect ECONNREFUSED.*/, "connect: connection refused");
  return new ConnectError(
    `connection error: desc = "transport: Error while dialing: dial tcp ${place}: ${reason}"`,
    Code.Unavailable,
  );
}
