// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { EventReader } from "../../measure/judges/event-reader.ts";
import { eventReaders as backups } from "../backups/adds/event-readers.ts";
import { eventReaders as predictions } from "../predictions/adds/event-readers.ts";
import { eventReaders as runbooks } from "../runbooks/adds/event-readers.ts";

export const featureEventReaders: readonly EventReader[] = [...backups, ...predictions, ...runbooks];
