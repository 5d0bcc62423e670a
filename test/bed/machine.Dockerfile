# A kind node that can also be reached by SSH, and that pulls localhost:5001/... from `up registry`.
ARG BASE
FROM $BASE
RUN apt-get update -qq \
 && apt-get install -y -qq --no-install-recommends openssh-server sudo procps \
 && rm -rf /var/lib/apt/lists/* /etc/ssh/ssh_host_* \
 && systemctl mask ssh \
 && mkdir -p /etc/containerd/certs.d/localhost:5001 \
 && echo '[host."http://registry:5001"]' >/etc/containerd/certs.d/localhost:5001/hosts.toml
