FROM node:26-bookworm-slim
COPY server.js /app/server.mjs
USER 1000
CMD ["node", "/app/server.mjs"]
