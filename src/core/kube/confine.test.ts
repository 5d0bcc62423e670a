import { expect, test } from "vitest";
import type { KubeClient, KubeWatchHandlers } from "./client.ts";
import { confineKube } from "./confine.ts";
import type { KubeObject } from "./objects.ts";

function watchTwoNamespaces() {
  const feeds = new Map<string | undefined, KubeWatchHandlers<KubeObject>>();
  const watch = (_resource: string, { namespace }: { namespace?: string }, handlers: object) => {
    feeds.set(namespace, handlers);
    return { [Symbol.dispose]: () => feeds.delete(namespace) };
  };
  const seen: string[] = [];
  const joined = confineKube({ watch } as unknown as KubeClient, ["shop", "pay"]).watch(
    "pods",
    {},
    {
      onSync: ({ items }) => seen.push(items.map(({ metadata }) => metadata.name).join()),
      onState: (state) => seen.push(state),
    },
  );
  const sync = (namespace: string, name: string): void =>
    feeds
      .get(namespace)
      ?.onSync?.({ items: [{ metadata: { namespace, name } }], resourceVersion: "1" });
  return { feeds, seen, sync, joined };
}

test("a joined watch lists all namespaces, also when only one lists again", () => {
  const { feeds, seen, sync, joined } = watchTwoNamespaces();
  sync("shop", "web");
  sync("pay", "till");
  feeds.get("shop")?.onEvent?.("ADDED", { metadata: { namespace: "shop", name: "cart" } });
  sync("pay", "bank");
  expect(seen).toEqual(["web,till", "web,cart,bank"]);
  joined[Symbol.dispose]();
  expect(feeds.size).toBe(0);
});

test("a joined watch is connected only while all of its parts are", () => {
  const { feeds, seen } = watchTwoNamespaces();
  feeds.get("shop")?.onState?.("connected", "");
  feeds.get("pay")?.onState?.("connected", "");
  feeds.get("pay")?.onState?.("lost", "");
  feeds.get("shop")?.onState?.("connected", "");
  expect(seen).toEqual(["connected", "lost"]);
});
