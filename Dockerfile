# syntax=docker/dockerfile:1
# docker buildx build --platform linux/amd64,linux/arm64 --tag REGISTRY/firedrill:VERSION --push .
ARG NODE_IMAGE=node:26-bookworm-slim
ARG BASE_IMAGE=debian:bookworm-slim
ARG ETCD_IMAGE=quay.io/coreos/etcd:v3.6.16
# The newest release of etcd, which reads every snapshot.
ARG EXTRA_ETCD_IMAGE=quay.io/coreos/etcd:v3.7.4

# The result is JavaScript, so it is built once for all platforms.
FROM --platform=$BUILDPLATFORM ${NODE_IMAGE} AS build
WORKDIR /src
COPY package.json package-lock.json ./
RUN npm ci --ignore-scripts --no-audit --no-fund
COPY . .
RUN node scripts/prepare.js && mkdir /firedrill && cp -r bin dist kind-configs playbooks schema LICENSE package.json /firedrill

FROM ${NODE_IMAGE} AS node
FROM ${ETCD_IMAGE} AS etcd
FROM ${EXTRA_ETCD_IMAGE} AS extra-etcd

FROM ${BASE_IMAGE} AS tools
COPY scripts/image/tools /tools
RUN --mount=from=etcd,target=/images/etcd --mount=from=extra-etcd,target=/images/extra /tools /out /images/etcd /images/extra

FROM ${BASE_IMAGE}
# libatomic1 is Node's, and the other libraries are git's. tini reaps the guardians and supervisors that outlive a command.
RUN apt-get update \
 && apt-get install -y --no-install-recommends ca-certificates libatomic1 libcurl3-gnutls libexpat1 openssh-client tini xz-utils zstd \
 && rm -rf /var/lib/apt/lists/* /var/cache/debconf/* /var/log/* \
 && find / -xdev -perm /6000 -type f -exec chmod a-s {} + \
 && useradd --uid 1000 --home-dir /home/firedrill firedrill \
 && install -d -o 1000 -g 0 -m 0775 /home/firedrill
COPY --from=tools /out /
COPY --from=node /usr/local/bin/node /usr/local/bin/node
COPY --from=build /firedrill /opt/firedrill
RUN --mount=source=scripts/image/sbom.js,target=/tmp/sbom.mjs \
    ln -s /opt/firedrill/bin/firedrill.js /usr/local/bin/firedrill && node /tmp/sbom.mjs >/opt/firedrill/sbom.cdx.json
LABEL org.opencontainers.image.title=firedrill org.opencontainers.image.licenses=Apache-2.0
ENV HOME=/home/firedrill TMPDIR=/tmp FIREDRILL_ASSETS=/opt/etcd/default:/opt/etcd/3.7 FIREDRILL_OFFLINE=1
USER 1000
WORKDIR /home/firedrill
VOLUME /home/firedrill /tmp
ENTRYPOINT ["tini", "--", "firedrill"]
CMD ["--help"]
