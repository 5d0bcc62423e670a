FROM node:24-bookworm-slim
COPY notes.js /
ENTRYPOINT ["node", "/notes.js"]
