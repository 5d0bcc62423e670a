// Amazon S3 and compatible servers.
import type { BucketPlace } from "../../../../util/files/bucket-address.ts";
import type { Env } from "../../../../util/files/user-folders.ts";
import { CONDITION_CODES } from "../conditions.ts";
import type { Connection } from "../connection.ts";
import { notListingError } from "../errors.ts";
import { type ListedObject, rangeHeader, type StoreCalls } from "../store.ts";
import { createSender } from "./request.ts";
import { xmlElements, xmlText } from "./xml.ts";

export function connectS3(place: BucketPlace, env: Env, connection: Connection): StoreCalls {
  const send = createSender(env, connection);
  return {
    listPage: async ({ prefix, folders, token }, signal) => {
      const query = {
        "list-type": "2",
        "encoding-type": "url",
        prefix,
        ...(folders && { delimiter: "/" }),
        ...(token !== null && { "continuation-token": token }),
      };
      const answer = await send({ ...place, key: "" }, { query }, signal);
      const text = typeof answer === "string" ? "" : await answer.text();
      if (!/<(ListBucketResult|IsTruncated|Contents)\b/.test(text)) throw notListingError(place);
      return {
        objects: parseListing(text),
        nextToken:
          xmlText(text, "IsTruncated") === "true" ? xmlText(text, "NextContinuationToken") : null,
      };
    },
    get: async (key, signal) => {
      const answer = await send({ ...place, key }, { expected: ["NoSuchKey"] }, signal);
      return typeof answer === "string"
        ? null
        : { body: Buffer.from(await answer.arrayBuffer()), etag: answer.headers.get("etag") ?? "" };
    },
    put: async (key, { body, contentType, md5, condition, protection }, signal) => {
      const headers = {
        "content-type": contentType,
        "content-md5": md5,
        ...protection,
        ...condition,
      };
      const expected = Object.keys(condition).length === 0 ? [] : CONDITION_CODES;
      const answer = await send({ ...place, key }, { headers, body, expected }, signal);
      if (typeof answer === "string") return answer;
      await answer.arrayBuffer();
      return { etag: answer.headers.get("etag") ?? "" };
    },
    read: async (key, part, signal) => {
      const { status, body } = (await send(
        { ...place, key },
        { headers: rangeHeader(part), etag: part.etag },
        signal,
      )) as Response;
      return { isRange: status === 206, body: (body ?? []) as AsyncIterable<Uint8Array> };
    },
  };
}

function parseListing(text: string): readonly ListedObject[] {
  const isEncoded = xmlText(text, "EncodingType") === "url";
  return [...xmlElements(text, "Contents"), ...xmlElements(text, "CommonPrefixes")].map((entry) => {
    const written = xmlText(entry, "Key") ?? xmlText(entry, "Prefix") ?? "";
    return {
      key: isEncoded ? decodeURIComponent(written.replaceAll("+", " ")) : written,
      sizeBytes: Number(xmlText(entry, "Size") ?? 0),
      modifiedAt: new Date(xmlText(entry, "LastModified") ?? 0),
      etag: xmlText(entry, "ETag") ?? "",
    };
  });
}
