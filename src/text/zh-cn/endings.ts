import { wordOf } from "../word-of.ts";

const causes: Readonly<Record<string, string>> = { signal: "信号", stop: "人工操作", guard: "护栏", error: "错误" };

export const causeText = (by: string): string => wordOf(causes, by);
