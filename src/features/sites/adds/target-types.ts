import { createSitesType } from "../targets/type.ts";

export const targetTypes = [createSitesType];
