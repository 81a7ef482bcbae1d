/** Calls a method that streams common.Data, and yields its bytes. */
import { type ClientHttp2Stream, constants, type IncomingHttpHeaders } from "node:http2";
import { type CallOptions, Code, ConnectError } from "@connectrpc/connect";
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
  const stream = await sessions.request(
    "POST",
    path,
    { ...Object.fromEntries(new Headers(headers)), ...grpcHeaders },
    {},
  );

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
  return new ConnectError(decode(message), code, { "grpc-status": status });
}

/** Decodes a status message, which gRPC percent-encodes. */
function decode(message: string): string {
  try {
    return decodeURIComponent(message);
  } catch {
    return message;
  }
}

function asConnectError(error: unknown): unknown {
  if (error instanceof ConnectError || error instanceof RangeError) return error;
  return new ConnectError("the connection was lost", Code.Unavailable, undefined, undefined, error);
}

/** A gRPC frame starts with a compression flag, and the message's length in four big-endian bytes. */
const frameHeaderBytes = 5;
/** The field number of `bytes` in common.Data. */
const dataField = 2;
/** From https://protobuf.dev/programming-guides/encoding/. */
const wireTypes = { varint: 0, lengthDelimited: 2 };
const maxMessageBytes = 32 * 1024 * 1024;

/** What the next byte belongs to. */
type Part = "frame" | "tag" | "length" | "data" | "skipped-varint" | "skipped-bytes";

/**
 * Creates a parser that extracts the payload from a gRPC stream of common.Data without assembling the messages.
 *
 * Pass the response's chunks in order. The parser overwrites each chunk with its payload and returns that part, or
 * throws RangeError for a malformed stream. Nodes send a snapshot in 1 KiB messages, and decoding each message would be
 * slower than the network. See Talos v1.13.9, pkg/chunker/stream/stream.go.
 *
 * A chunk can end at any byte, so the parser is a state machine. The payload "hi" passes through these parts:
 *
 *     00 00 00 00 04 | 12  | 02     | 68 69
 *     frame          | tag | length | data
 */
export function createDataReader(): (chunk: Buffer) => Buffer {
  let part: Part = "frame";
  /** The number that is being decoded, and how many of its bytes have been read. */
  let value = 0;
  let valueBytes = 0;
  let fieldNumber = 0;
  let bytesLeftInMessage = 0;
  let bytesLeftInField = 0;

  const begin = (next: Part) => {
    part = next;
    value = 0;
    valueBytes = 0;
  };
  const beginFieldOrFrame = () => begin(bytesLeftInMessage > 0 ? "tag" : "frame");

  const readFrameHeaderByte = (byte: number) => {
    const isCompressionFlag = valueBytes === 0;
    if (isCompressionFlag && byte !== 0) throw new RangeError("a compressed message");
    if (!isCompressionFlag) value = value * 256 + byte;
    valueBytes += 1;
    if (valueBytes < frameHeaderBytes) return;

    if (value > maxMessageBytes) throw new RangeError("a message that is too long");
    bytesLeftInMessage = value;
    beginFieldOrFrame();
  };

  /** A varint has seven bits per byte, lowest first. The top bit means that more follow. We accept five bytes. */
  const readVarintByte = (byte: number, onComplete: (varint: number) => void) => {
    if (bytesLeftInMessage === 0 || valueBytes >= 5) throw new RangeError("a malformed message");
    bytesLeftInMessage -= 1;
    value += (byte & 0x7f) * 2 ** (7 * valueBytes);
    valueBytes += 1;
    if (byte < 0x80) onComplete(value);
  };

  const onTag = (tag: number) => {
    const wireType = tag & 7;
    fieldNumber = tag >>> 3;
    if (wireType === wireTypes.lengthDelimited) return begin("length");
    if (wireType === wireTypes.varint) return begin("skipped-varint");
    throw new RangeError("an unsupported wire type");
  };

  const onLength = (length: number) => {
    if (length > bytesLeftInMessage) throw new RangeError("a field longer than its message");
    if (length === 0) return beginFieldOrFrame();
    bytesLeftInField = length;
    begin(fieldNumber === dataField ? "data" : "skipped-bytes");
  };

  const readByte = (byte: number) => {
    if (part === "frame") readFrameHeaderByte(byte);
    else if (part === "tag") readVarintByte(byte, onTag);
    else if (part === "length") readVarintByte(byte, onLength);
    else readVarintByte(byte, beginFieldOrFrame);
  };

  const readContent = (chunk: Buffer, readOffset: number, writeOffset: number) => {
    const length = Math.min(bytesLeftInField, chunk.length - readOffset);
    const isData = part === "data";
    if (isData) chunk.copyWithin(writeOffset, readOffset, readOffset + length);
    bytesLeftInField -= length;
    bytesLeftInMessage -= length;
    if (bytesLeftInField === 0) beginFieldOrFrame();
    return { bytesRead: length, bytesWritten: isData ? length : 0 };
  };

  return (chunk) => {
    let writeOffset = 0;
    for (let readOffset = 0; readOffset < chunk.length; ) {
      if (part === "data" || part === "skipped-bytes") {
        const { bytesRead, bytesWritten } = readContent(chunk, readOffset, writeOffset);
        writeOffset += bytesWritten;
        readOffset += bytesRead;
      } else {
        readByte(chunk[readOffset] ?? 0);
        readOffset += 1;
      }
    }
    return chunk.subarray(0, writeOffset);
  };
}
