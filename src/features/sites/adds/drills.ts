import type { Drill } from "../../../core/drill.ts";
import { siteFence } from "../drills/site-fence/index.ts";
import { siteOutage } from "../drills/site-outage/index.ts";
import { siteSwitch } from "../drills/site-switch/index.ts";

export const drills: readonly Drill[] = [siteFence, siteOutage, siteSwitch];
