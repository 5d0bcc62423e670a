import type { Io } from "../../../app/io.ts";
import { EXIT } from "../../../core/outcome.ts";
import { printLines } from "../../../text/layout.ts";
import { type Language, say } from "../../../text/say.ts";
import { openBucket } from "../../buckets/clients/bucket.ts";
import { fleetHeadline, fleetJson } from "../report/fleet/text.ts";
import { OWN_LIMITS, readFleetStatus, writeFleetPage } from "../status.ts";

/** `report index` for a whole bucket: one page for all clusters. */
export async function indexBucket(
  io: Io,
  url: string,
  json: boolean,
  language: Language,
): Promise<number> {
  using opened = openBucket(url, io.env);
  const status = await readFleetStatus(opened, OWN_LIMITS, io.interrupted);
  if (json) io.stdout.write(fleetJson(status));
  else
    io.stdout.write(
      printLines(
        [
          say`${await writeFleetPage(opened, status, language, io.interrupted)}: ${fleetHeadline(status)}`,
        ],
        language,
      ),
    );
  return EXIT.passed;
}
