import { type ClientHttp2Stream, constants, type IncomingHttpHeaders } from "node:http2";
import { unescape as percentDecode } from "node:querystring";
import { type CallOptions, Code, ConnectError } from "@connectrpc/connect";
import { createDataReader, frameHeaderBytes } from "./create-data-reader.ts";
import type { SessionManager } from "./session-manager.ts";

export type Sessions = Pick<SessionManager, "request" | "notifyResponseByteRead">;

export type DataCallOptions = CallOptions & { readonly timeoutMs: number };

/**
 * Sends an empty request to `path`, and yields the bytes of the `common.Data` messages in the response.
 *
 * @throws ConnectError, or RangeError for a malformed stream
 */
export async function* streamData(
  sessions: Sessions,
  path: string,
  options: DataCallOptions,
): AsyncGenerator<Buffer, void> {
  const { signal, timeoutMs } = options;
  const stream = await openStream(sessions, path, options);
  const checkStatus = watchStatus(stream);

  const cancel = () => stream.close(constants.NGHTTP2_CANCEL);
  const deadline = setTimeout(() => stream.destroy(new ConnectError("timed out", Code.DeadlineExceeded)), timeoutMs);
  signal?.addEventListener("abort", cancel, { once: true });

  try {
    // The listener misses an abort that came while the stream was opening.
    signal?.throwIfAborted();

    const read = createDataReader();
    for await (const chunk of stream) {
      sessions.notifyResponseByteRead(stream);
      const data = read(chunk);
      if (data.length > 0) yield data;
    }
    checkStatus();
  } catch (error) {
    throw asConnectError(error);
  } finally {
    clearTimeout(deadline);
    signal?.removeEventListener("abort", cancel);
    cancel();
  }
}

async function openStream(sessions: Sessions, path: string, options: DataCallOptions): Promise<ClientHttp2Stream> {
  const { headers, timeoutMs } = options;
  const grpcHeaders = { "content-type": "application/grpc", te: "trailers", "grpc-timeout": `${timeoutMs}m` };
  const allHeaders = { ...Object.fromEntries(new Headers(headers)), ...grpcHeaders };
  const stream = await sessions.request("POST", path, allHeaders, {});

  // Errors can still arrive after the reader has stopped.
  stream.on("error", () => undefined);
  // The frame of an empty message.
  stream.end(Buffer.alloc(frameHeaderBytes));
  return stream;
}

/**
 * Returns a function that throws unless the call has ended with the status OK.
 * The status is in the trailers, or in the headers of a response without a body.
 */
function watchStatus(stream: ClientHttp2Stream): () => void {
  let trailers: IncomingHttpHeaders = {};
  let isOtherProtocol = false;
  stream.on("response", (headers) => {
    isOtherProtocol = !headers["content-type"]?.startsWith("application/grpc");
    trailers = { ...headers, ...trailers };
  });
  stream.on("trailers", (received) => {
    trailers = { ...trailers, ...received };
  });

  return () => {
    const status = trailers["grpc-status"];
    // `isNotGrpc` in classify-connection.ts matches the text "unsupported content type".
    if (status === undefined)
      throw new ConnectError(isOtherProtocol ? "unsupported content type" : "no status", Code.Unknown);
    if (status !== "0") throw statusError(String(status), String(trailers["grpc-message"] ?? ""));
  };
}

function statusError(status: string, message: string): ConnectError {
  const code = Number(status) in Code ? Number(status) : Code.Unknown;
  // The metadata tells `classifyFailure` that the server sent this status.
  return new ConnectError(percentDecode(message), code, { "grpc-status": status });
}

function asConnectError(error: unknown): unknown {
  if (error instanceof ConnectError || error instanceof RangeError) return error;
  return new ConnectError("the connection was lost", Code.Unavailable, undefined, undefined, error);
}
