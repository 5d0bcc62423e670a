import { open } from "node:fs/promises";

/** Reads the first `bytes` of a file, or the last if negative. */
export async function readPart(file: string, bytes: number): Promise<Buffer> {
  await using handle = await open(file);
  const length = Math.abs(bytes);
  const position = bytes < 0 ? Math.max(0, (await handle.stat()).size - length) : 0;
  const { buffer, bytesRead } = await handle.read(Buffer.alloc(length), 0, length, position);
  return buffer.subarray(0, bytesRead);
}
