import { expect, test } from "vitest";
import { applyEdits, NO_FORCED_PULLS, replaceImage } from "./image-edits.ts";
import { qualifiedName, repositoryName } from "./image-name.ts";

const DIGEST = `@sha256:${"ab".repeat(32)}`;
const edit = (name: string, text: string) => applyEdits(text, [replaceImage(name, "mine:1")]);

test.each([
  ["acme.io/shop", "image: acme.io/shop", "image: mine:1"],
  ["acme.io/shop", '- image: "acme.io/shop:v1.2"\n', '- image: "mine:1"\n'],
  ["acme.io/shop", `image: acme.io/shop:1${DIGEST} # pinned`, "image: mine:1 # pinned"],
  ["acme.io/shop", "image: 'acme.io/shop:'", "image: 'mine:1'"],
  ["acme.io/shop", '{"image":"acme.io/shop:1"}', '{"image":"mine:1"}'],
  ["acme.io/shop", "{ image: acme.io/shop:1, name: a }", "{ image: mine:1, name: a }"],
  ["acme.io/shop", "image: >-\n  acme.io/shop:1\n", "image: >-\n  mine:1\n"],
  ["acme.io/shop", "image: &own acme.io/shop:1\r\n", "image: &own mine:1\r\n"],
  ["acme.io/shop", "image: acme.io/shop:${TAG}", "image: mine:1"],
  ["acme.io/shop", "image: acme.io/shop:${TAG:-latest}", "image: mine:1"],
  ["acme.io/shop", "image: acme.io/shop:%!s(<nil>)", "image: mine:1"],
  ["${IMAGE}", "image: ${IMAGE}:__TAG__", "image: mine:1"],
  ["shop", "image: docker.io/library/shop:1", "image: mine:1"],
  ["docker.io/acme/shop", "image: acme/shop", "image: mine:1"],
  ["localhost:5000/shop", "image: localhost:5000/shop:2", "image: mine:1"],
  ["shop:web", "image: shop:web", "image: mine:1"],
])("%s is replaced in %j", (name, text, edited) => {
  expect(edit(name, text)).toBe(edited);
});

test.each([
  ["acme.io/shop", "image: acme.io/shop-worker:1"],
  ["acme.io/shop", "image: acme.io/shop/worker"],
  ["acme.io/shop", "image: acmexio/shop"],
  ["acme.io/shop", "image: mirror.io/acme.io/shop"],
  ["acme.io/shop", "value: acme.io/shop:1"],
  ["shop:web", "image: shop:worker"],
  ["shop:web", "image: shop:web-2"],
])("%s leaves %j alone", (name, text) => {
  expect(edit(name, text)).toBe(text);
});

test("only a forced pull becomes optional", () => {
  const text = 'imagePullPolicy: "Always"\nimagePullPolicy: Never\nrestartPolicy: Always';
  expect(applyEdits(text, [NO_FORCED_PULLS])).toBe(text.replace("Always", "IfNotPresent"));
});

test.each([
  ["shop", "shop", "docker.io/library/shop:latest"],
  ["acme/shop:1", "acme/shop", "docker.io/acme/shop:1"],
  ["localhost/shop:1", "localhost/shop", "localhost/shop:1"],
  ["registry:5000/shop", "registry:5000/shop", "registry:5000/shop:latest"],
])("%s is in %s, and containerd calls it %s", (image, repository, qualified) => {
  expect([repositoryName(image), qualifiedName(image)]).toEqual([repository, qualified]);
});
