# Debian's servers behind the variables and arguments of the official images. "mysql" is MariaDB.
FROM debian:bookworm-slim AS redis
RUN apt-get update && apt-get install -y --no-install-recommends redis-server && rm -rf /var/lib/apt/lists/*
WORKDIR /data
ENTRYPOINT ["sh", "-c", "[ \"${1#-}\" = \"$1\" ] && shift; exec redis-server --protected-mode no \"$@\"", "sh"]
CMD ["redis-server"]

FROM debian:bookworm-slim AS postgres
RUN apt-get update && apt-get install -y --no-install-recommends postgresql-15 \
 && rm -rf /var/lib/apt/lists/* /var/lib/postgresql/15 /usr/lib/postgresql/15/lib/bitcode /usr/lib/*/libLLVM* /usr/lib/*/libz3*
ENV PATH=/usr/lib/postgresql/15/bin:$PATH PGDATA=/var/lib/postgresql/data
COPY --chmod=755 start-postgres /usr/local/bin/
ENTRYPOINT ["start-postgres"]

FROM debian:bookworm-slim AS mysql
RUN apt-get update && apt-get install -y --no-install-recommends mariadb-server && rm -rf /var/lib/apt/lists/* /var/lib/mysql/*
COPY --chmod=755 start-mysql /usr/local/bin/
ENTRYPOINT ["start-mysql"]
