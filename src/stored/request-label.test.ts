import { expect, test } from "vitest";
import { withRequestTarget } from "./request-label.ts";

const PLACED = { probe: "customers", subject: "shop/web", connection: "new", node: "w-1" } as const;

test.each([
  ["GET http://web:8080/a/b", { protocol: "http", host: "web:8080", pagePath: "/a/b" }],
  ["GET https://web/ (404)", { protocol: "https", host: "web", pagePath: "/" }],
  ["POST http://web/cart", { protocol: "http", host: "web" }],
  ["gRPC cart:7070/shop.Cart (UNIMPLEMENTED)", { protocol: "grpc", host: "cart:7070" }],
  ["PostgreSQL db:5432", { protocol: "postgres", host: "db:5432" }],
  ["Redis cache:6379", { protocol: "redis", host: "cache:6379" }],
  ["TCP web:80", { protocol: "tcp", host: "web:80" }],
])("an old journal's %s has the target %o", (request, target) => {
  expect(withRequestTarget({ ...PLACED, request })).toEqual({ ...PLACED, request, ...target });
});

test("a journaled target counts, whatever the label says", () => {
  const placed = { ...PLACED, request: "GET http://web/", protocol: "tcp", host: "db:1" } as const;
  expect(withRequestTarget(placed)).toEqual(placed);
});
