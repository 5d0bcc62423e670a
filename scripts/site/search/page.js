// Runs on the search page: reads the generator's index, and lists the hits for the text in the box.
import { createSearch, stem } from "./rank.ts";

const EXCERPT_WORDS = 36;
const WORDS_BEFORE_MATCH = 8;

const box = document.querySelector("#query");
const status = document.querySelector("#status");
const list = document.querySelector("#hits");

function plainText(html) {
  const template = document.createElement("template");
  template.innerHTML = html;
  return template.content.textContent;
}

function element(tag, ...children) {
  const created = document.createElement(tag);
  created.append(...children);
  return created;
}

function drawExcerpt({ text, terms }) {
  const words = text.split(/\s+/);
  const isMatch = (word) => word.split(/\W+/).some((part) => terms.includes(stem(part)));
  const start = Math.max(0, words.findIndex(isMatch) - WORDS_BEFORE_MATCH);
  const shown = words.slice(start, start + EXCERPT_WORDS);
  return element(
    "p",
    start > 0 ? "… " : "",
    ...shown.flatMap((word) => [isMatch(word) ? element("strong", word) : word, " "]),
    start + EXCERPT_WORDS < words.length ? "…" : "",
  );
}

function drawHit(hit) {
  const link = element("a", hit.title === hit.page ? hit.page : `${hit.page} › ${hit.title}`);
  link.href = hit.location;
  return element("li", link, drawExcerpt(hit));
}

async function loadSections() {
  const { items } = await (await fetch("search.json")).json();
  const pages = Map.groupBy(items, ({ location }) => location.split("#")[0]);
  return [...pages.values()].flatMap((sections) =>
    sections.map(({ location, title, text }) => ({
      location,
      page: plainText(sections[0].title),
      title: plainText(title),
      text: plainText(text),
    })),
  );
}

function show(search) {
  const query = box.value.trim();
  const hits = search(query);
  list.replaceChildren(...hits.map(drawHit));
  if (query === "") status.textContent = "Type what you are looking for.";
  else status.textContent = hits.length > 0 ? "Best matches:" : `No page matches "${query}".`;
  history.replaceState(null, "", `?${new URLSearchParams({ q: query })}`);
}

box.value = new URLSearchParams(location.search).get("q") ?? "";
try {
  const search = createSearch(await loadSections());
  box.addEventListener("input", () => show(search));
  show(search);
} catch (error) {
  status.textContent = `The search could not load its index (${error.message}). Open the site from a web server.`;
}
