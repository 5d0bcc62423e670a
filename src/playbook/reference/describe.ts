// Turns a zod schema's fields into readable rows.
import type { z } from "zod";
import { isObject } from "../../util/json.ts";
import { type JsonSchema, toJsonSchema } from "../schema/json-schema.ts";

export interface FieldRow {
  readonly name: string;
  /** e.g. "duration", "whole number, 1 or more", "leader | follower". */
  readonly type: string;
  readonly required: boolean;
  /** As YAML; null without one. */
  readonly byDefault: string | null;
  /** Its default or else its example, as YAML; null if it has neither. */
  readonly sample: string | null;
  readonly description: string | null;
}

/** One row per field, in definition order; a map's subfields follow it as `map.field`. */
export function fieldRows(schema: z.ZodObject): readonly FieldRow[] {
  return withNested(toJsonSchema(schema));
}

function withNested(schema: JsonSchema): readonly FieldRow[] {
  const properties = isObject(schema["properties"]) ? schema["properties"] : {};
  return propertyRows(schema).flatMap((row) => {
    const inner = properties[row.name];
    const below = isObject(inner) && isObject(inner["properties"]) ? withNested(inner) : [];
    return [row, ...below.map((field) => ({ ...field, name: `${row.name}.${field.name}` }))];
  });
}

/** One row per top-level property of a JSON Schema. */
export function propertyRows(schema: JsonSchema): readonly FieldRow[] {
  const required = Array.isArray(schema["required"])
    ? (schema["required"] as readonly unknown[])
    : [];
  const properties = isObject(schema["properties"]) ? schema["properties"] : {};
  return Object.entries(properties).map(([name, raw]) => {
    const field = isObject(raw) ? raw : {};
    const examples = Array.isArray(field["examples"])
      ? (field["examples"] as readonly unknown[])
      : [];
    // The example may be that of the field's type, such as "leader", which this field can reject.
    const sample = field["default"] ?? examples[0];
    return {
      name,
      type: describeType(field),
      required: required.includes(name),
      byDefault: field["default"] === undefined ? null : inline(field["default"]),
      sample: sample === undefined ? null : inline(sample),
      description: typeof field["description"] === "string" ? field["description"] : null,
    };
  });
}

function describeType(field: JsonSchema): string {
  const reference = field["$ref"];
  if (typeof reference === "string") return referenceName(reference);
  if (Array.isArray(field["allOf"]))
    return [...new Set(field["allOf"].filter(isObject).map((part) => describeType(part)))].join(
      ", ",
    );
  const union = field["anyOf"] ?? field["oneOf"];
  if (typeof field["title"] === "string") return field["title"];
  if (Array.isArray(union))
    return [
      ...new Set(
        union
          .filter(isObject)
          .filter(notExpression)
          .map((part) => describeType(part)),
      ),
    ].join(" | ");
  if ("const" in field) return inline(field["const"]);
  if (Array.isArray(field["enum"])) return field["enum"].map((value) => inline(value)).join(" | ");
  switch (field["type"]) {
    case "array":
      return isObject(field["items"]) && Object.keys(field["items"]).length > 0
        ? `list of ${describeType(field["items"])}`
        : "list";
    case "object":
      return isObject(field["additionalProperties"])
        ? `map of ${describeType(field["additionalProperties"])}`
        : "map";
    case "integer":
      return `whole number${bounds(field)}`;
    case "number":
      return `number${bounds(field)}`;
    case "boolean":
      return "true | false";
    case "string":
      return field["format"] === "uri" ? "URL" : "text";
    case "null":
      return "nothing";
    default:
      return "any value";
  }
}

function referenceName(reference: string): string {
  const name = reference.replace("#/definitions/", "");
  return name.startsWith("assertion.") ? "its parameters" : name;
}

// Expressions are allowed everywhere, so don't list them for each field.
function notExpression(part: JsonSchema): boolean {
  return part["$ref"] !== "#/definitions/expression";
}

function bounds(field: JsonSchema): string {
  const { minimum, maximum, exclusiveMinimum } = field as {
    minimum?: number;
    maximum?: number;
    exclusiveMinimum?: number;
  };
  if (minimum !== undefined && maximum !== undefined) return ` from ${minimum} to ${maximum}`;
  if (minimum !== undefined) return `, ${minimum} or more`;
  if (exclusiveMinimum !== undefined) return `, more than ${exclusiveMinimum}`;
  return maximum === undefined ? "" : `, ${maximum} or less`;
}

/** A value as one-line YAML, which for our values is JSON without the needless quotes. */
export function inline(value: unknown): string {
  if (typeof value === "string")
    return /^[A-Za-z/][\w./-]*$|^\d+(\.\d+)?[A-Za-z]+$/.test(value) &&
      !/^(true|false|null|~)$/i.test(value)
      ? value
      : JSON.stringify(value);
  if (Array.isArray(value))
    return value.length === 0 ? "[]" : `[${value.map((item) => inline(item)).join(", ")}]`;
  if (isObject(value)) {
    const entries = Object.entries(value);
    return entries.length === 0
      ? "{}"
      : `{ ${entries.map(([key, item]) => `${key}: ${inline(item)}`).join(", ")} }`;
  }
  return JSON.stringify(value);
}
