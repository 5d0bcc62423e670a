FROM node:26-bookworm-slim
COPY notes.js /
ENTRYPOINT ["node", "/notes.js"]
