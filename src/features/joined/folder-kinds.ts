// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { FolderKind } from "../../app/run/folder-kind.ts";
import { folderKinds as exercises } from "../exercises/adds/folder-kinds.ts";

export const featureFolderKinds: readonly FolderKind[] = [...exercises];
