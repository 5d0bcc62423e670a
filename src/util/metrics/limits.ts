// Parses human-readable metric limits into the metric's unit.
import { formatDuration, parseDuration } from "../duration.ts";
import { formatSize, parseSize } from "../size.ts";

/** "share": 0 to 1. "percent": 0 to 100. "any": whatever unit a query returns. */
export type MetricUnit =
  "seconds" | "milliseconds" | "bytes" | "share" | "percent" | "number" | "any";

/** The unit implied by a metric's name, per Prometheus naming conventions. */
export function inferUnit(name: string): MetricUnit {
  const base = name.replace(/_(total|sum|count|bucket)$/, "");
  const unit = /_(seconds|milliseconds|bytes)$/.exec(base)?.[1] as MetricUnit | undefined;
  if (/_percent(age)?$/.test(base)) return "percent";
  return unit ?? (base.endsWith("_ratio") ? "share" : "number");
}

const SHOULD_BE: Readonly<Record<MetricUnit, string>> = {
  seconds: 'a time such as "10ms"',
  milliseconds: 'a time such as "10ms"',
  bytes: 'a size such as "2GiB"',
  share: 'a share such as "1%"',
  percent: 'a share such as "1%"',
  number: "a plain number",
  any: 'a number, or "10ms", "2GiB", "1%"',
};

/** Parses a limit into the metric's unit. Returns a string on error. */
export function parseLimit(given: string | number, unit: MetricUnit): number | string {
  const text = String(given).trim();
  const plain = text === "" ? Number.NaN : Number(text);
  const wrong = `"${text}" is not ${SHOULD_BE[unit]}`;
  if (Number.isFinite(plain)) {
    // 0 is the same in every unit.
    const fits =
      unit === "number" ||
      unit === "percent" ||
      unit === "any" ||
      plain === 0 ||
      (unit === "share" && plain <= 1);
    return fits ? plain : wrong;
  }
  return parseWithUnit(text, unit) ?? wrong;
}

function parseWithUnit(text: string, unit: MetricUnit): number | null {
  const ms = parseDuration(text);
  const bytes = parseSize(text);
  const percent = /^(\d+(?:\.\d+)?)\s*%$/.exec(text)?.[1];
  if (ms !== undefined && (unit === "seconds" || unit === "any")) return ms / 1000;
  if (ms !== undefined && unit === "milliseconds") return ms;
  if (bytes !== undefined && (unit === "bytes" || unit === "any")) return bytes;
  if (percent !== undefined && unit === "percent") return Number(percent);
  if (percent !== undefined && (unit === "share" || unit === "any")) return Number(percent) / 100;
  return null;
}

/** Formats a value for display, with three significant digits. */
export function formatMetric(value: number, unit: MetricUnit): string {
  if (unit === "seconds")
    return value < 1 ? `${digits(value * 1000)} ms` : formatDuration(value * 1000);
  if (unit === "milliseconds") return formatMetric(value / 1000, "seconds");
  if (unit === "bytes") return formatSize(Math.round(value));
  if (unit === "percent") return `${digits(value)} %`;
  return unit === "share" ? `${digits(value * 100)} %` : digits(value);
}

function digits(value: number): string {
  return Math.abs(value) >= 100 ? String(Math.round(value)) : String(Number(value.toPrecision(3)));
}
