import { createAndDeploy, deployToExisting } from "../targets/kind/deploy.ts";

export const kindDeployers = [{ createAndDeploy, deployToExisting }];
