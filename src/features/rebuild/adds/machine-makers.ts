import { discardCopies } from "../discard.ts";
import { findCopies, openRebuilder } from "../targets/rebuild.ts";

export const machineMakers = [{ open: openRebuilder, findCopies, discardCopies }];
