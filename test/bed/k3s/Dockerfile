# A machine with k3s where its installer puts it, not yet started. It is a kind node without kubeadm's parts.
ARG BASE
FROM $BASE
ARG FILE=k3s
RUN rm -rf /usr/bin/kube* /usr/local/bin/ctr /usr/local/bin/crictl /usr/local/bin/containerd* /etc/kubernetes /etc/containerd /etc/cni /opt/cni \
      /etc/crictl.yaml /etc/default/kubelet /var/lib/containerd /var/lib/kubelet \
      /etc/systemd/system/kubelet* /etc/systemd/system/containerd.service /etc/systemd/system/multi-user.target.wants/* \
 && curl -fsSL -o /usr/local/bin/k3s "https://github.com/k3s-io/k3s/releases/download/v1.35.1%2Bk3s1/$FILE" \
 && chmod 755 /usr/local/bin/k3s \
 && for tool in kubectl crictl ctr; do ln -sf k3s /usr/local/bin/$tool; done \
 && mkdir -p /etc/rancher/k3s/config.yaml.d \
 && printf 'disable: [traefik, servicelb, metrics-server, local-storage]\nkubelet-arg: [fail-cgroupv1=false]\n' >/etc/rancher/k3s/config.yaml.d/testbed.yaml \
 && touch /etc/systemd/system/k3s.service.env
COPY k3s.service /etc/systemd/system/
