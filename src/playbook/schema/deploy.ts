// Schema of the application that `spec.target` deploys. The library's options have the same shape.
import { z } from "zod";
import type { DeploySpec } from "../../core/application/deploy.ts";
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

export const deployFields = {
  deploy: z
    .array(z.union([text(), source]))
    .optional()
    .meta({
      description:
        "For kind targets: manifests, Kustomize folders or Helm charts to deploy, in order. Paths start at the playbook's folder.",
      examples: [["./chart"]],
    }),
  loadImages: z
    .array(text())
    .optional()
    .meta({
      description: "For kind targets: images of the local Docker, or .tar files, for the nodes.",
      examples: [["shop:dev"]],
    }),
  deployTimeout: duration().optional().meta({
    description:
      "For kind targets: give up when no further pod has become ready for this long. Defaults to 3m.",
  }),
};

type DeployFields = z.output<z.ZodObject<typeof deployFields>>;

/** Undefined if none of the fields is written. */
export function toDeploySpec({
  deploy,
  loadImages,
  deployTimeout,
}: DeployFields): DeploySpec | undefined {
  if ((deploy ?? loadImages ?? deployTimeout) === undefined) return undefined;
  const sources = (deploy ?? []).map((entry) => {
    const given = typeof entry === "string" ? source.parse({ path: entry }) : entry;
    return {
      path: given.path,
      namespace: given.namespace ?? null,
      release: given.release ?? null,
      values: given.values,
      set: Object.entries(given.set).map(([name, value]) => `${name}=${escapeValue(value)}`),
    };
  });
  return { sources, images: loadImages ?? [], withinMs: deployTimeout ?? null };
}

/** helm would read a comma as the start of another value, and a brace as a list. */
function escapeValue(value: string | number | boolean): string {
  return String(value).replaceAll(/[\\,{]/g, "\\$&");
}
