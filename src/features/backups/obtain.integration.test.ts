import { execFileSync } from "node:child_process";
import { randomBytes } from "node:crypto";
import {
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, relative } from "node:path";
import { gzipSync } from "node:zlib";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { datedSnapshot, tarBytes, zipBytes } from "../../../test/support/backup-files.ts";
import { needsPrograms } from "../../../test/support/needs.ts";
import { parseNameTime, seriesName } from "./names.ts";
import { type BackupRequest, detectBackupKind, obtainBackup } from "./obtain.ts";

const never = new AbortController().signal;
let dir = "";
let place = "";
beforeEach(() => {
  dir = mkdtempSync(join(tmpdir(), "fd-obtain-"));
  place = join(dir, "backups");
});
afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(dir, { recursive: true, force: true });
});

/** 03:00 of a day in March 2024, in this machine's zone. */
const night = (day: number): Date => new Date(2024, 2, day, 3);
const PLAIN = Buffer.from(
  "--\n-- PostgreSQL database dump\n--\n\nSELECT 1;\n--\n-- PostgreSQL database dump complete\n--\n",
);
const GLOBALS =
  "--\n-- PostgreSQL database cluster dump\n--\nCREATE ROLE app;\n--\n-- PostgreSQL database cluster dump complete\n--\n";
const CIPHER = Buffer.from("age-encryption.org/v1\n");

function makeArchive(day: number, database = "shop"): Buffer {
  const numbers = [0, 0, 0, 3, day, 2, 124, 0, database.length].flatMap((value) => [
    0,
    value,
    0,
    0,
    0,
  ]);
  return Buffer.concat([
    Buffer.from("PGDMP"),
    Buffer.from([1, 14, 0, 4, 8, 1, ...numbers]),
    Buffer.from(database),
  ]);
}

function put(name: string, writtenOn: number, content: string | Buffer): string {
  const file = join(place, name);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, content);
  utimesSync(file, night(writtenOn), night(writtenOn));
  return file;
}

async function obtain(request: Partial<BackupRequest> = {}) {
  const folder = mkdtempSync(join(dir, "scratch-"));
  const { facts, opened } = await obtainBackup(
    { from: place, kind: "dump", env: {}, folder, ...request },
    never,
  );
  const notes = facts.findings
    .filter(({ answer }) => answer !== "yes")
    .map(({ question, answer, note }) => `${question} ${answer}: ${note}`);
  return { ...facts, name: relative(place, facts.source), opened, notes };
}

const verbose = (day: number): string =>
  `--\n-- PostgreSQL database dump\n--\n\n-- Started on 2024-03-${day} 03:00:00 UTC\n`;
function makeGzipped(day: number): Buffer {
  const bytes = gzipSync(PLAIN);
  bytes.writeUInt32LE(night(day).getTime() / 1000, 4);
  return bytes;
}

test.each([
  ["dump", "content", ["a.dump", makeArchive(11)], ["b.dump", makeArchive(20)]],
  [
    "dump",
    "content",
    ["x-2024-03-25.dump", makeArchive(11)],
    ["x-2024-03-20.dump", makeArchive(20)],
  ],
  ["dump", "content", ["1.sql", verbose(11)], ["2.sql", verbose(20)]],
  ["dump", "content", ["1.sql.gz", makeGzipped(11)], ["2.sql.gz", makeGzipped(20)]],
  ["dump", "name", ["x-20240311.sql.gz", makeGzipped(25)], ["x-20240320.sql", PLAIN]],
  ["dump", "name", ["x-20240311.sql", PLAIN], ["x-20240320.txt", PLAIN]],
  ["etcd", "content", ["1.db", datedSnapshot(night(11))], ["2.db", datedSnapshot(night(20))]],
  [
    "etcd",
    "content",
    ["x-2024-03-25.gz", gzipSync(datedSnapshot(night(11)))],
    ["x-2024-03-20.zip", zipBytes({ a: datedSnapshot(night(20)) })],
  ],
] as const)(
  "an old %s that was copied later loses, by its %s (%#)",
  async (kind, datedBy, [oldName, old], [name, content]) => {
    put(oldName, 25, old);
    put(name, 21, content);
    const found = await obtain({ kind });
    expect(found).toMatchObject({
      name,
      datedBy,
      picked: "newest",
      notes: [expect.stringMatching(`^right warning: .*${oldName}`)],
    });
    expect(Math.abs(Date.parse(found.dataAt ?? "") - night(20).getTime())).toBeLessThan(86_400_000);
  },
);

test.each([
  ["shop-2024-03-20.sql.gz.gpg", "", /^whole no: .* is empty/],
  ["shop-2024-03-20.sql.gz", gzipSync(""), /^whole no: .* is empty/],
  ["shop-2024-03-20.sql.gz", gzipSync(PLAIN).subarray(0, -9), /^whole no: .* cannot be unpacked/],
  ["shop-2024-03-20/3001.dat.gz", gzipSync("1\n"), /^whole no: .* has no toc.dat/],
  ["shop-2024-03-20.sql.age", CIPHER, /^whole unknown: .* encrypted with age/],
  ["export.bin", CIPHER, /^right unknown: .*export.bin/],
  ["export", Buffer.from([1, 200, 3, 99]), /^right unknown: .*export/],
  ["shop-2024-03-20.sql.part", PLAIN, /^right unknown: .*\.part/],
  ["shop-2024-03-20.log", "done", /^right warning: .*\.log/],
  ["globals-2024-03-20.sql", GLOBALS, /^right warning: .*globals/],
  [
    "etcd-2024-03-20.db",
    datedSnapshot(night(20)),
    /^right warning: backups with a different folder or name pattern .*etcd-2024/,
  ],
])("a newer %s is never skipped silently (%#)", async (name, content, note) => {
  put("shop-2024-03-01.sql", 1, PLAIN);
  put(name, 20, content);
  expect((await obtain()).notes).toEqual([expect.stringMatching(note)]);
});

test("with two databases, one is read with its own series and the other is named", async () => {
  for (const day of [17, 18, 19]) put(`shop/2024-03-${day}.dump`, day, makeArchive(day));
  put("shop/latest.dump", 19, makeArchive(19));
  put("blog/2024-03-12.dump", 12, makeArchive(12, "blog"));
  expect(await obtain()).toMatchObject({
    seriesAt: [19, 18, 17].map((day) => night(day).toISOString()),
    notes: [
      "right warning: backups with a different folder or name pattern were not rehearsed: blog/2024-03-12.dump",
    ],
  });
  expect((await obtain({ database: "blog" })).name).toBe("blog/2024-03-12.dump");
});

test("a link to the newest file or folder is not a separate series", async () => {
  for (const day of [18, 19]) put(`etcd-202403${day}-0259.db`, day, datedSnapshot(night(day)));
  symlinkSync("etcd-20240319-0259.db", join(place, "latest.db"));
  expect(await obtain({ kind: "etcd" })).toMatchObject({ seriesAt: { length: 2 }, notes: [] });
  symlinkSync(
    dirname(put("../elsewhere/etcd.db", 20, datedSnapshot(night(20)))),
    join(place, "2024-03-20"),
  );
  expect((await obtain({ kind: "etcd" })).name).toBe("2024-03-20/etcd.db");
});

test("a directory dump is one backup, also in a tar", async () => {
  put("shop-1.dump", 1, makeArchive(1));
  put("shop-2/toc.dat", 2, makeArchive(2));
  put("shop-2/3001.dat.gz", 2, gzipSync("1\n"));
  expect(await obtain()).toMatchObject({
    name: "shop-2",
    opened: { path: join(place, "shop-2"), format: "directory" },
    notes: [],
  });
  expect((await obtain({ from: join(place, "shop-2/") })).picked).toBe("named");
  put(
    "shop-3.tgz",
    3,
    gzipSync(
      tarBytes({ "toc.dat": makeArchive(3), "3001.dat": Buffer.from("1\n"), "restore.sql": PLAIN }),
    ),
  );
  const { opened, dataAt } = await obtain();
  expect([opened?.format, readdirSync(opened?.path ?? ""), dataAt]).toEqual([
    "directory",
    ["3001.dat", "toc.dat"],
    night(3).toISOString(),
  ]);
});

for (const program of ["zstd", "xz"]) {
  test(
    `${program} is unpacked to its last frame, and a machine without it does not blame the backup`,
    needsPrograms(program),
    async () => {
      const packed = Buffer.concat(
        [PLAIN.subarray(0, 40), PLAIN.subarray(40)].map((input) =>
          execFileSync(program, [], { input }),
        ),
      );
      const from = put("nightly", 1, packed);
      expect(readFileSync((await obtain({ from })).opened?.path ?? "")).toEqual(PLAIN);
      expect((await obtain({ from: put("cut", 1, packed.subarray(0, -5)) })).notes).toEqual([
        expect.stringMatching(/^whole no/),
      ]);
      vi.stubEnv("PATH", dir);
      const without = await obtain({ from });
      if (program === "zstd") expect(readFileSync(without.opened?.path ?? "")).toEqual(PLAIN);
      else
        expect(without.notes).toEqual([
          expect.stringMatching(/^whole unknown: .*xz, which is not installed/),
        ]);
    },
  );
}

test("a fetch command opens the newest of a folder of encrypted files, or any address", async () => {
  put("shop-2024-03-19.age", 25, Buffer.concat([CIPHER, gzipSync(makeArchive(19))]));
  const newest = put("shop-2024-03-20.age", 20, Buffer.concat([CIPHER, gzipSync(makeArchive(20))]));
  const fetch = `tail -c +${CIPHER.length + 1} "$1"`;
  expect(await obtain({ fetch })).toMatchObject({
    source: newest,
    datedBy: "content",
    opened: { format: "custom" },
  });
  expect(await detectBackupKind(place, { env: {}, fetch }, never)).toBe("dump");
  const elsewhere = {
    from: "store://backups/shop/",
    fetch: `[ "$FIREDRILL_BACKUP" = store://backups/shop/ ] && tail -n +2 ${newest}`,
  };
  expect(await obtain(elsewhere)).toMatchObject({
    picked: "newest",
    dataAt: night(20).toISOString(),
    notes: [],
  });
});

test.each(["echo no key >&2; exit 4", "true", '(head -c 30 "$1"; exit 1) | cat'])(
  "a failing fetch command is inconclusive: %s",
  async (fetch) => {
    put("shop.sql", 1, PLAIN);
    expect(await obtain({ fetch })).toMatchObject({
      opened: null,
      notes: [expect.stringMatching(/^whole unknown: the fetch command failed/)],
    });
  },
);

test.each([
  ["a.db", PLAIN, "dump"],
  ["a.sql", datedSnapshot(night(1)), "etcd"],
  ["a.sql.gz", "", "dump"],
  ["a.sql.age", CIPHER, "dump"],
  ["a.db.age", CIPHER, "etcd"],
])("detects the backup kind of %s (%#)", async (name, content, kind) => {
  const file = put(name, 1, content);
  expect(
    await Promise.all([file, place].map((from) => detectBackupKind(from, { env: {} }, never))),
  ).toEqual([kind, kind]);
});

test.each([
  ["etcd-snapshot-cp-1-1695830400.zip", "2023-09-27T16:00:00Z", "etcd-snapshot-cp-1"],
  ["db2_2024-03-20T03:15:09Z.sql.gz", "2024-03-20T03:15:09Z", "db2"],
  ["daily/2024/03/20/shop.dump", "2024-03-20T00:00:00", "shop"],
  ["shop-20240320-0315.sql", "2024-03-20T03:15:00", "shop"],
  ["Full-0-208.gz", null, "Full"],
])("parses the time and series of %s", (name, at, series) => {
  expect([parseNameTime(name, night(1)), seriesName(name)]).toEqual([
    at === null ? null : new Date(at),
    series,
  ]);
});

test.each([
  ["pg-04_03_2024_01_01_01.gz", 4, new Date(2024, 2, 4, 1, 1, 1)],
  ["pg-03-04-2024.sql", 4, night(4)],
  ["pg_04032024_0105.sql", 4, new Date(2024, 2, 4, 1, 5)],
  ["pg-04-Mar-2024_01_05_01.sql", 4, new Date(2024, 2, 4, 1, 5, 1)],
  ["pg-March 4 2024.sql", 4, night(4)],
  ["ip-10-0-11-12-2024-03-04-03-00-00.db", 20, night(4)],
  // Copied later, so nothing tells 4 March from 3 April.
  ["pg-03-04-2024_03-00.sql", 60, night(4)],
])("%s, written on day %i, is dated %s", (name, writtenOn, at) => {
  expect(parseNameTime(name, night(writtenOn))).toEqual(at);
});

test("day-first names of different nights are one series", () => {
  expect(seriesName("pg-04_03_2024_01_05.gz")).toBe(seriesName("pg-25_03_2024_23_59.gz"));
});

const UPLOAD = randomBytes(2 * 1024 ** 2);

test.each([
  ["app.tar", tarBytes({ "about.yml": CIPHER, "db/database.sql.gz": gzipSync(PLAIN) })],
  ["app.tar.gz", gzipSync(tarBytes({ "about.yml": UPLOAD, "db/data.gz": gzipSync(PLAIN) }))],
  ["app.zip", zipBytes({ "about.yml": UPLOAD, "dump.sql": PLAIN })],
])("the dump in %s is found, and the other files are named", async (name, bytes) => {
  const from = put(name, 1, bytes);
  expect(await detectBackupKind(from, { env: {} }, never)).toBe("dump");
  expect(await obtain({ from })).toMatchObject({
    opened: { format: "plain" },
    notChecked: [{ kind: "file", names: ["about.yml"] }],
  });
});

test.each([
  ["app.tar", tarBytes({ "photo.png": UPLOAD }), "neither an etcd snapshot nor a PostgreSQL dump"],
  ["app.tar", tarBytes({ "db.gz": gzipSync("-- MySQL dump 10.13\n") }), "is a MySQL dump"],
  ["mongo.dump", Buffer.from([0x6d, 0xe2, 0x99, 0x81, 0, 0, 1, 2]), "does not know the format"],
  ["app.cpio", Buffer.concat([Buffer.from("070701\0\0\n"), PLAIN]), "does not know the format"],
])("%s (%#) is refused for the true reason", async (name, bytes, reason) => {
  const from = put(name, 1, bytes);
  const { findings } = await obtain({
    from,
    kind: await detectBackupKind(from, { env: {} }, never),
  });
  expect(findings.at(-1)).toMatchObject({
    answer: "unknown",
    note: expect.stringContaining(reason),
    cure: expect.stringContaining("command://"),
  });
});

test.each([
  [1000, "shop.dump"],
  [0, "postgres.dump"],
])(
  "beside PostgreSQL's stock database, with %i bytes of its own data, %s is read",
  async (bytes, name) => {
    put("postgres.dump", 19, makeArchive(19, "postgres"));
    put("shop.dump", 19, Buffer.concat([makeArchive(19), Buffer.alloc(bytes)]));
    expect((await obtain()).name).toBe(name);
  },
);

function putDataFolder(folder: string, day: number): void {
  put(`${folder}PG_VERSION`, day, "15\n");
  put(`${folder}pg_wal/000000010000000000000002.00000028.backup`, day, "START WAL LOCATION");
  for (const name of ["global/pg_control", "global/pg_filenode.map", "base/1/1259"])
    put(`${folder}${name}`, day, Buffer.alloc(64));
}

test.each(["", "2024-03-20/data/"])("a base backup in %j is named as that", async (folder) => {
  putDataFolder(folder, 20);
  for (const kind of ["dump", "etcd"] as const)
    expect((await obtain({ kind })).notes).toEqual([
      expect.stringMatching(/^whole unknown: .* is a PostgreSQL base backup/),
    ]);
});

test("a dump is rehearsed beside an older base backup", async () => {
  putDataFolder("base/", 11);
  put("shop.sql", 20, PLAIN);
  expect(await obtain()).toMatchObject({ name: "shop.sql", notes: [] });
});

test("a folder of unknown layout could not be checked, but one with only a log has no backup", async () => {
  put("job.log", 20, "failed");
  expect((await obtain()).notes).toEqual([expect.stringMatching(/^right no: there is no dump/)]);
  put("member/snap/db", 20, Buffer.alloc(64));
  put("shop/orders.bson", 20, Buffer.alloc(64));
  await expect(obtain()).rejects.toMatchObject({
    code: "BACKUP_UNREACHABLE",
    message: expect.stringContaining("layout of its files: member/snap/db") as string,
  });
});
