// Generated from ../index.ts by `npm run generate`. Don't edit.
import type { KindDeployer } from "../../targets/kind/deployer.ts";
import { kindDeployers as applications } from "../applications/adds/kind-deployers.ts";

export const featureKindDeployers: readonly KindDeployer[] = [...applications];
