// The few fields of etcd's rpc.proto that the frequent probes need, in protobuf's wire format and gRPC's framing.

/** Wire type 2, length-delimited. */
const BYTES = 2;
const GRPC_PREFIX_BYTES = 5;

/** A gRPC message with one `PutRequest`: key is field 1, value field 2. */
export function putFrame(key: string, value: string): Buffer {
  return frame([...bytesField(1, key), ...bytesField(2, value)]);
}

/** A gRPC message with one `RangeRequest` for a single key: key is field 1, serializable field 7. */
export function rangeFrame(key: string, serializable: boolean): Buffer {
  return frame([...bytesField(1, key), ...(serializable ? [Buffer.from([7 << 3, 1])] : [])]);
}

/**
 * Reads revision (field 3) and raft term (field 4) from the `ResponseHeader`, field 1 of every reply. The header holds only four numbers, so its
 * length fits in one byte.
 */
export function readHeader(answer: Buffer): { readonly revision: number; readonly term: number } {
  const [tag, length = 0] = answer.subarray(GRPC_PREFIX_BYTES);
  if (tag !== ((1 << 3) | BYTES)) return { revision: 0, term: 0 };
  const start = GRPC_PREFIX_BYTES + 2;
  const numbers = varints(answer.subarray(start, start + length));
  const field = (wanted: number): number => numbers.find((_, index) => index % 2 === 1 && numbers[index - 1] === wanted << 3) ?? 0;
  return { revision: field(3), term: field(4) };
}

/** Seven bits per byte, lowest first. The high bit marks a continuation. */
function varints(bytes: Uint8Array): readonly number[] {
  const found: number[] = [];
  let [value, scale] = [0, 1];
  for (const byte of bytes) {
    value += (byte & 0x7f) * scale;
    scale *= 128;
    if (byte >= 0x80) continue;
    found.push(value);
    [value, scale] = [0, 1];
  }
  return found;
}

function bytesField(field: number, text: string): readonly Buffer[] {
  const bytes = Buffer.from(text);
  const head = [(field << 3) | BYTES];
  let { length } = bytes;
  for (; length >= 0x80; length >>>= 7) head.push((length & 0x7f) | 0x80);
  head.push(length);
  return [Buffer.from(head), bytes];
}

/** The prefix is a compression flag (0) followed by the length. */
function frame(parts: readonly Buffer[]): Buffer {
  const prefix = Buffer.alloc(GRPC_PREFIX_BYTES);
  prefix.writeUInt32BE(
    parts.reduce((sum, { length }) => sum + length, 0),
    1,
  );
  return Buffer.concat([prefix, ...parts]);
}
