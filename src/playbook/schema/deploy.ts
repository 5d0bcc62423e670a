// Schema of the application that `spec.target` deploys. The library's options have the same shape.
import { z } from "zod";
import { ALLOWED_HOST_FORM, parseAllowedHost } from "../../core/application/allowed-host.ts";
import type { DeploySource, DeploySpec } from "../../core/application/deploy.ts";
import {
  completeOldSources,
  findInheritedImage,
  type OldSource,
} from "../../core/application/old-release.ts";
import { duration } from "../../core/fields.ts";
import { text } from "./fields.ts";

const source = z.strictObject({
  path: text().meta({
    description: "A file or folder of manifests, a Kustomize folder, or a Helm chart.",
  }),
  namespace: text()
    .optional()
    .meta({ description: "The namespace of objects that name none. Defaults to default." }),
  release: text()
    .optional()
    .meta({ description: "A chart's release name. Defaults to the chart's name." }),
  values: z.array(text()).default([]).meta({ description: "A chart's values files." }),
  set: z
    .record(z.string(), z.union([z.string(), z.number(), z.boolean()]))
    .default({})
    .meta({ description: "A chart's values, by the names that helm --set takes." }),
});

const oldSource = z.strictObject({
  path: source.shape.path,
  values: source.shape.values.unwrap().optional().meta({
    description: "The old chart's values files, instead of the new one's values and set.",
  }),
  set: source.shape.set
    .unwrap()
    .optional()
    .meta({ description: "The old chart's values, instead of the new one's set." }),
});

export const deployFields = {
  deploy: z
    .array(z.union([text(), source]))
    .optional()
    .meta({
      description:
        "For kind targets: manifests, Kustomize folders or Helm charts to deploy, in order. Paths start at the playbook's folder.",
      examples: [["./chart"]],
    }),
  upgradeFrom: z
    .array(z.union([text(), oldSource]))
    .min(1)
    .optional()
    .meta({
      description:
        "For kind targets: the old release of the last entries of deploy. It is installed first, and the upgrade is drilled.",
      examples: [["./old-chart"]],
    }),
  loadImages: z
    .array(text())
    .optional()
    .meta({
      description: "For kind targets: images of the local Docker, or .tar files, for the nodes.",
      examples: [["shop:dev"]],
    }),
  replaceImages: z
    .record(text(), text())
    .optional()
    .meta({
      description:
        "For kind targets: for an image's name in the manifests, the image of the local Docker that runs instead, whatever the tag and pull policy.",
      examples: [{ "ghcr.io/acme/shop": "shop:dev" }],
    }),
  replaceOldImages: z
    .record(text(), text())
    .optional()
    .meta({
      description: "For kind targets: the same for the old release of upgradeFrom.",
      examples: [{ "ghcr.io/acme/shop": "shop:old" }],
    }),
  standIns: z
    .array(text())
    .optional()
    .meta({
      description:
        "For kind targets: files or folders of manifests that replace what only your own clusters have. They are deployed first, and their pods run on the control plane.",
      examples: [["./stand-ins"]],
    }),
  sealed: z.boolean().optional().meta({
    description:
      "For kind targets: with false, deployed pods can reach whatever this machine can. By default, they reach nothing outside the cluster but allowHosts.",
  }),
  allowHosts: z
    .array(
      z.string().refine((each) => parseAllowedHost(each) !== null, {
        error: `expected ${ALLOWED_HOST_FORM}`,
      }),
    )
    .optional()
    .meta({
      description:
        "For kind targets: the hosts outside the cluster that pods may reach, each with its port.",
      examples: [["api.example.com:443"]],
    }),
  deployTimeout: duration().optional().meta({
    description:
      "For kind targets: give up when no further pod has become ready for this long. Defaults to 3m.",
  }),
};

type DeployFields = z.output<z.ZodObject<typeof deployFields>>;

/** Turns the fields into a spec. Undefined if none of them is written. */
export function toDeploySpec(fields: DeployFields): DeploySpec | undefined {
  const { deploy, upgradeFrom, loadImages, deployTimeout } = fields;
  const { standIns, replaceImages, replaceOldImages, sealed, allowHosts } = fields;
  const isChosen = (sealed ?? allowHosts) !== undefined;
  if (
    !isChosen &&
    (deploy ?? loadImages ?? deployTimeout ?? standIns ?? replaceImages) === undefined
  )
    return undefined;
  const sources = toSources(fields);
  return {
    ...(standIns && { standIns }),
    ...(replaceImages && { replaceImages }),
    ...(replaceOldImages && { replaceOldImages }),
    ...(isChosen && { seal: sealed === false ? null : { allowedHosts: allowHosts ?? [] } }),
    sources,
    ...(upgradeFrom && { upgradeFrom: completeOldSources(toOldSources(fields), sources) }),
    images: loadImages ?? [],
    withinMs: deployTimeout ?? null,
  };
}

/** Reports the fields that don't fit together. */
export function checkDeployFields(fields: DeployFields, context: z.RefinementCtx): void {
  const report = (field: keyof DeployFields, message: string): void =>
    context.addIssue({ code: "custom", path: [field], message });
  if (fields.allowHosts !== undefined && fields.sealed === false)
    report("allowHosts", '"allowHosts" lists the exceptions to a seal; remove "sealed: false"');
  if (fields.replaceOldImages !== undefined && fields.upgradeFrom === undefined)
    report("replaceOldImages", '"replaceOldImages" is for an old release; add "upgradeFrom"');
  checkUpgradeFrom(fields, context);
}

function checkUpgradeFrom(fields: DeployFields, context: z.RefinementCtx): void {
  const report = (message: string): void =>
    context.addIssue({ code: "custom", path: ["upgradeFrom"], message });
  const [old, sources] = [toOldSources(fields), toSources(fields)];
  if (old.length > sources.length)
    report(
      'each entry of "upgradeFrom" needs one in "deploy" to upgrade to; add the new release there',
    );
  const image = findInheritedImage(old, sources);
  if (image !== undefined)
    report(
      `"${image}" would also give the old release the new image; name the old one in its own "set"`,
    );
}

function toSources({ deploy = [] }: DeployFields): readonly DeploySource[] {
  return deploy.map((entry) => {
    const given: z.output<typeof source> =
      typeof entry === "string" ? { path: entry, values: [], set: {} } : entry;
    return {
      path: given.path,
      namespace: given.namespace ?? null,
      release: given.release ?? null,
      values: given.values,
      set: toHelmSet(given.set),
    };
  });
}

function toOldSources({ upgradeFrom = [] }: DeployFields): readonly OldSource[] {
  return upgradeFrom.map((entry) => {
    const { path, values, set }: z.output<typeof oldSource> =
      typeof entry === "string" ? { path: entry } : entry;
    return { path, values, set: set && toHelmSet(set) };
  });
}

function toHelmSet(set: z.output<typeof source>["set"]): readonly string[] {
  return Object.entries(set).map(([name, value]) => `${name}=${escapeValue(value)}`);
}

/** helm would read a comma as the start of another value, and a brace as a list. */
function escapeValue(value: string | number | boolean): string {
  return String(value).replaceAll(/[\\,{]/g, "\\$&");
}
