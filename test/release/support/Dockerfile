# A new user's machine: Node and etcd, and no root.
FROM node:26-bookworm-slim AS plain
COPY --from=quay.io/coreos/etcd:v3.6.16 /usr/local/bin/ /usr/local/bin/
USER node
WORKDIR /home/node

FROM plain AS git
USER root
RUN apt-get -qq update && apt-get -qq install -y --no-install-recommends git \
 && git config --system safe.directory '*'
USER node
