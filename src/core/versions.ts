// The supported versions, and every image and download that Firedrill uses. Change them here:
// `npm run generate` updates docs/reference/versions.md, and test/integration/repository/versions.test.ts names each other
// file that has to follow.

/** Minor releases. `usual` is downloaded when nothing asks for another. */
export const SUPPORTED = {
  etcd: { oldest: "3.4", usual: "3.6", newest: "3.7" },
  Kubernetes: { oldest: "1.29", usual: "1.34", newest: "1.37" },
  kwok: { oldest: "0.7", usual: "0.7", newest: "0.7" },
} as const;

/** The oldest Node that runs Firedrill itself, and the oldest that runs its probes in a pod. */
export const NODE_JS = { runner: "26", probingPod: "24" } as const;

/** The release that the Action and the GitLab template install. */
export const KIND_VERSION = "0.33.0";

/** The GitLab template installs this one, and the kubectl of the usual node image. */
export const HELM_VERSION = "4.2.0";

/** Names include the registry, because CRI-O may refuse a short name as ambiguous. */
export const IMAGES = {
  pause: "registry.k8s.io/pause:3.10",
  busybox: "docker.io/library/busybox:1.37",
  // Users have mirrored these two tags, so they don't follow `busybox` and `NODE_JS`.
  volumeLedger: "docker.io/library/busybox:1.35",
  serviceProbe: "docker.io/library/node:24-bookworm-slim",
} as const;

export interface KindNode {
  /** A published image. Those of 1.29 to 1.32 are the first that have nft and read mirrors. */
  readonly image: string;
  /** The first release of kind that can start this release of Kubernetes. */
  readonly oldestKind: string;
  /** The first release of kind that starts it when no image is named. */
  readonly defaultFromKind: string;
  /** Its kubelet refuses to start on cgroup v1, unless it is configured otherwise. */
  readonly needsCgroupV2: boolean;
}

/**
 * By minor release of Kubernetes. Images since kind 0.20 need its private cgroup namespaces, and
 * kubeadm 1.37 needs the configuration format v1beta4, which kind writes from 0.32 on.
 */
// biome-ignore format: one row a line
export const KIND_NODES: Readonly<Record<string, KindNode>> = {
  "1.29": { image: "kindest/node:v1.29.14", oldestKind: "0.20", defaultFromKind: "0.21", needsCgroupV2: false },
  "1.30": { image: "kindest/node:v1.30.13", oldestKind: "0.20", defaultFromKind: "0.23", needsCgroupV2: false },
  "1.31": { image: "kindest/node:v1.31.9", oldestKind: "0.20", defaultFromKind: "0.24", needsCgroupV2: false },
  "1.32": { image: "kindest/node:v1.32.5", oldestKind: "0.20", defaultFromKind: "0.26", needsCgroupV2: false },
  "1.33": { image: "kindest/node:v1.33.4", oldestKind: "0.20", defaultFromKind: "0.28", needsCgroupV2: false },
  "1.34": { image: "kindest/node:v1.34.0", oldestKind: "0.20", defaultFromKind: "0.30", needsCgroupV2: false },
  "1.35": { image: "kindest/node:v1.35.0", oldestKind: "0.20", defaultFromKind: "0.31", needsCgroupV2: true },
  "1.36": { image: "kindest/node:v1.36.1", oldestKind: "0.20", defaultFromKind: "0.32", needsCgroupV2: true },
  "1.37": { image: "kindest/node:v1.37.0", oldestKind: "0.32", defaultFromKind: "0.33", needsCgroupV2: true },
};

/** An operating system and a processor, as Go names them. */
export type Platform = `${"linux" | "darwin"}-${"amd64" | "arm64"}`;

export interface Download {
  readonly program: keyof typeof SUPPORTED;
  readonly version: string;
  /** SHA-512 for Kubernetes, else SHA-256. A platform without one gets no download. */
  readonly digests: Readonly<Partial<Record<Platform, string>>>;
}

/** At most one for each program and minor release. */
export const DOWNLOADS: readonly Download[] = [
  // As Kubespray pins them.
  {
    program: "etcd",
    version: "3.5.33",
    digests: {
      "linux-amd64": "5025b5b24d81a9616b6e284ccd439b9a3df055ef8fdcdc142af3ec8f6a3b3c95",
      "linux-arm64": "0764c5c0acef155f4bfa0487791cc5776adef66315bf16ec0653883bfd463a90",
    },
  },
  {
    program: "etcd",
    version: "3.6.11",
    digests: {
      "linux-amd64": "8756f7a4eaf921668a83de0bf13c0f65cae9186a165696e3ae8396afe6f557ed",
      "linux-arm64": "5302f1a6157c34eb0568c75fba9d06da98353576df04399f08645bef634acd2d",
    },
  },
  // As other public projects pin them: amd64 by several that agree, arm64 by one.
  {
    program: "etcd",
    version: "3.7.2",
    digests: {
      "linux-amd64": "3a3679bc51a4ee9d30bccea1da7cd4fe62c6fc1d2ca1255068d2c53bf3026135",
      "linux-arm64": "5e3ff99d428fabfcefdc95348f6560d1efe835f7b2d1ab3334fe0831076966b7",
    },
  },
  // From "Server Binaries" in Kubernetes' own CHANGELOG/CHANGELOG-1.N.md.
  {
    program: "Kubernetes",
    version: "1.29.5",
    digests: {
      "linux-amd64":
        "05a392b9882a33ee84bf3fc31ea54900e6f9ee48dd18a637fcf92bcd3c7e61052edce85da32a9da1cb530b471907ea16d903907de8ed85d7059acb89161d1f87",
      "linux-arm64":
        "c8e2d743e4ed55ae6a8aded892b8786812bd9d682cc581e5b12d8211c974984b45d663026f06c0faee3aec97cf9aa84b1a19f09efe61b57168c3d7d2c5e1ba51",
    },
  },
  {
    program: "Kubernetes",
    version: "1.30.13",
    digests: {
      "linux-amd64":
        "b4e7d52a49328bc634f00f0787c14cc7e93c6ae0238b938798268c1eab1cb371fc6993981be0274ed0fbfb48161de4625b3c187c032db02ece584e1728b7d3dd",
      "linux-arm64":
        "a060344fe712590792c9054c5e91e723140ed7b37dd3268648e75cd101845105c49c8386e32162787c2b7a4566428d56536e309eec46119cc8d6c7c88cad90ee",
    },
  },
  {
    program: "Kubernetes",
    version: "1.31.13",
    digests: {
      "linux-amd64":
        "a88d6e147f3e82ea57f8cc7257c7f1aae3928caa5421c141d09752d089932ca9ceb73341d0420768ef1d49663c828bbebc1c4a2e0479d2b784094f390c6c6c6e",
      "linux-arm64":
        "88e0eff7da9ee15511784103f6bda284dec8a8317a1499dc68b25e4862bfd9b6bb3d51ac64971fd57a5558582425c8a1d528b94b7cb787e26067fb1d81f3e35d",
    },
  },
  {
    program: "Kubernetes",
    version: "1.32.12",
    digests: {
      "linux-amd64":
        "17db87af8906199c10b7ff2e4844ba5374fada61aa5f63f3c677a2f66bf5207112ec6e9ba285baa79719820c4ab3f77fd75e69d8f704292fbd6a15df086a0d8e",
      "linux-arm64":
        "e6a1c814f7c7878608677584fd340d9e9829a8832a6152c674b882e65a8b56b5c65d04b3f83589c153a384db78ca5a83c82e66db3e799fb4b6c52a19cc0a4b31",
    },
  },
  {
    program: "Kubernetes",
    version: "1.33.12",
    digests: {
      "linux-amd64":
        "5c94d29c09591c151ae9746e06631656190498a2e97cc6e5f7ccd989d529f7f531b67c4d734bf7e4191bcedc650b32d3035d9e33e4e1053eb6ffb7303c78f94f",
      "linux-arm64":
        "f22df0293bdc5c261d1c6c3af6fbea2f8d16756807b088d9bfa82f476ce17fe85880e5f46e4aaccb9fe93dc871b9ba1354d0d064804b6214b91b1b9161629a73",
    },
  },
  {
    program: "Kubernetes",
    version: "1.34.7",
    digests: {
      "linux-amd64":
        "baaf8dd4ff110a384e9dfe3db54a85a04223074fd13da32a38f9883a12b93bcd26ae4d666bbc2f37724f0a6631f3d2e4ddb97caaf909906711a824afd70cec81",
      "linux-arm64":
        "06fa3ac02fa8e90f406d2a054c85d11ad8e323b70aaf158acc0e68da3296490168ec2c7ee6f61bf4e3b14adad5f33f62feeeaf5974b9417b2d34a771e013d4f3",
    },
  },
  {
    program: "Kubernetes",
    version: "1.35.11",
    digests: {
      "linux-amd64":
        "9fe46f549375b0030635b703e366b65e5055b8240c3fb2eac372880145a110c1f545e6851b68b8690eeecd37b85f9f8dcd1da5962429381590263e6437740a7c",
      "linux-arm64":
        "b237eca2ac43b57b81449af6361e4b64addaac28107b628b01742eccd8401adc057ffddbb076d953ff9add86484a24a4ef41c73f41546fda9d734867c87f21a9",
    },
  },
  {
    program: "Kubernetes",
    version: "1.36.7",
    digests: {
      "linux-amd64":
        "2a7d009b70b85f7f629b87e7de583ebda5948414326159c9f29c7072dcab7d298abf8b536c780db80564d46ee7d8884c8af7069cff1191570e4d0aee166b43bc",
      "linux-arm64":
        "ec5e9de51538a76a9b808934c82e601ff218daf9e7d4a4216ded50a4a75d6ec86c0566da42e3de0a3630ce8c1f763d0bb35f5a89c639fe5adb4bec19d8f9203b",
    },
  },
  {
    program: "Kubernetes",
    version: "1.37.2",
    digests: {
      "linux-amd64":
        "0956faf23fbe144f7b7d787bd3c9fa601a2916c30152d7788f4d5155168d1db353e252ee865f196c55c24b5c1e8ef9aa351ce5aa34afe2506ed5f88864f6ce0c",
      "linux-arm64":
        "cd1b134bbc30a3ba07579556ee03b630412adbc443b262d5fe42527c6c316393b1cc4a58ba2fb83b030c571494dcae6a8d49818245c192efc97ffcedd90b0b41",
    },
  },
  // kwok publishes none. Two other public projects agree on amd64, and one pins arm64.
  {
    program: "kwok",
    version: "0.7.0",
    digests: {
      "linux-amd64": "56ca852c4aa5851b44e99019214942ec55c6b6c25cbf85bea91019c1931b3415",
      "linux-arm64": "d66e9a2532ecfecff83de0f68ee1973a941b9c145ca246340cf9e8de8aeca033",
    },
  },
];

/** Cuts a version to "3.6" from "3.6.16". Any other text is returned unchanged. */
export function minorVersion(version: string): string {
  return /^v?(\d+\.\d+)/.exec(version)?.[1] ?? version;
}

/** Whether a version's minor release comes before another's. */
export function isOlderMinor(version: string, other: string): boolean {
  return minorVersion(version).localeCompare(minorVersion(other), "en", { numeric: true }) < 0;
}
