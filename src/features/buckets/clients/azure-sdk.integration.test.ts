import { expect, test } from "vitest";
import { storeEnv } from "../../../../test/support/store-servers.ts";
import { webServer } from "../../../../test/support/web-server.ts";
import { openStore } from "./open-store.ts";

const METADATA = {
  "empty-folder": "<hdi_isfolder>true</hdi_isfolder>",
  "empty.db": "",
  "ends-the-page": "<Hdi_isfolder>True</Hdi_isfolder>",
};

test.each([false, true])(
  "an empty file is listed, but no folder (by hierarchy: %s)",
  async (folders) => {
    using server = await webServer(({ url = "" }, response) => {
      const blobs = Object.entries(METADATA).map(
        ([name, metadata]) => `<Blob><Name>${name}</Name>
<Properties><Content-Length>0</Content-Length></Properties>
<Metadata>${url.includes("include=metadata") ? metadata : ""}</Metadata></Blob>`,
      );
      response.setHeader("content-type", "application/xml");
      response.end(`<EnumerationResults><Blobs>${blobs.join("")}</Blobs></EnumerationResults>`);
    });
    using store = openStore({ scheme: "az", bucket: "b", key: "" }, storeEnv("az", server.host));
    const { signal } = new AbortController();
    const { objects } = await store.listPage({ prefix: "", folders, token: null }, signal);
    expect(objects.map(({ key }) => key)).toEqual(["empty.db"]);
  },
);
