/** A gRPC frame starts with a compression flag, and the message's length in four big-endian bytes. */
export const frameHeaderBytes = 5;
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
    for (let readOffset = 0; readOffset < chunk.length;) {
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
