import { say } from "../../text/say.ts";
import { defineRule } from "../rule.ts";

export const kubeletRotation = defineRule({
  id: "kubelet-rotation",
  title: say`Kubelets rotate their certificates`,
  why: say`A kubelet that does not is cut off when its client certificate expires, and its node goes NotReady.`,
  fix: say`Set rotateCertificates: true in the kubelet's configuration and restart it.`,
  severity: "medium",
  needs: ["kubelets"],
  source: "https://kubernetes.io/docs/tasks/tls/certificate-rotation/",
  judge: ({ kubelets }) =>
    kubelets
      .filter(({ rotatesCertificates }) => !rotatesCertificates)
      .map(({ node }) => ({ subject: node, what: say`The kubelet of ${node} does not rotate its certificate.` })),
});
