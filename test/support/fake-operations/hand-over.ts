// No people work on the fake cluster, so these undos always put the old state back. salvage.test.ts
// has the other cases.
import type { handOverOperations } from "../../../src/core/operations/hand-over.ts";
import { member as findMember } from "../fake-cluster.ts";
import { machineCertificates } from "../fake-machines.ts";
import { expiryDate } from "../fake-pki.ts";
import type { Fakes } from "./world.ts";

export const handOverFakes: Fakes<typeof handOverOperations> = {
  "member.unhold": () => ({}),
  "member.startWithData": ({ member }, { perform }) => perform({ op: "member.start", member }),
  "data.mark": () => ({}),
  "data.damage": (op, { perform }) => perform({ ...op, op: "data.setAside" }),
  "data.salvage": ({ members, tag }, { cluster, perform }) =>
    members.map((member) => {
      if (!findMember(cluster, member).running) perform({ op: "data.bringBack", member, tag });
      return perform({ op: "member.start", member });
    }),
  "data.discardCopy": (op, { perform }) => perform({ ...op, op: "data.discardAside" }),
  "pki.keepServing": ({ node, tag }, { perform }) =>
    perform({ op: "pki.copyAside", node, tag: `${tag}-serving` }),
  "pki.unexpire": ({ node, tag }, { site, perform }) => {
    const isExpired = machineCertificates(site, node).some(({ notAfter, servedNotAfter }) =>
      [notAfter, servedNotAfter].includes(expiryDate(2020)),
    );
    perform({ op: "pki.bringBack", node, tag: `${tag}-serving` });
    perform({ op: "pki.discardAside", node, tag });
    if (isExpired) perform({ op: "component.stop", component: `apiserver-${node}`, how: "kill" });
    return perform({ op: "component.start", component: `apiserver-${node}` });
  },
};
