import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { adaptScript } from "./dump-script.ts";

const ROWS =
  "COPY t (a) FROM stdin;\nDROP ROLE postgres;\n-- PostgreSQL database dump\n\\\\.\n\\.\n";
const SCRIPT = `-- PostgreSQL database cluster dump
DROP ROLE postgres;
CREATE TABLESPACE fast OWNER postgres LOCATION '/fast';
CREATE DATABASE "a b" WITH TEMPLATE = template0 ENCODING = 'UTF8' LOCALE = 'xx' TABLESPACE = fast;
-- PostgreSQL database dump
COPY empty (a) FROM stdin;
\\.
${ROWS}-- PostgreSQL database dump complete
`;
const FITTED = `-- PostgreSQL database cluster dump


CREATE DATABASE "a b" WITH TEMPLATE = template0 ENCODING = 'UTF8' LOCALE = 'C';
-- PostgreSQL database dump
COPY empty (a) FROM stdin;
\\.
${ROWS}-- PostgreSQL database dump complete
`;

test.each([1, 2, 3, 7, 4096])(
  "statements are adapted and rows are left alone, in chunks of %i bytes",
  async (size) => {
    const bytes = Buffer.from(SCRIPT);
    const chunks = Array.from({ length: Math.ceil(bytes.length / size) }, (_, index) =>
      bytes.subarray(index * size, (index + 1) * size),
    );
    const tally = { unfinished: 0 };
    let fitted = "";
    for await (const chunk of adaptScript(
      Readable.from(chunks),
      { user: "postgres", replaceLocale: () => "C" },
      tally,
    ))
      fitted += chunk.toString();
    expect([fitted, tally.unfinished]).toEqual([FITTED, 1]);
  },
);
