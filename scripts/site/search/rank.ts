// Ranks the site's sections for a query. A section need not have every word, or the same form of it.
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";

export interface Section {
  /** The page's path in the site, with the section's anchor. */
  readonly location: string;
  /** The page's title. */
  readonly page: string;
  readonly title: string;
  readonly text: string;
}

export interface Hit extends Section {
  /** The stems that matched. */
  readonly terms: readonly string[];
}

const MAX_HITS = 20;

const FILLER = new Set(
  `a an and are can do does example for from how i in is it my of on or the to what when why with`.split(
    " ",
  ),
);

/** Most readers want a task or a symptom, and reach the reference from there. */
const TEACHING = /^(guides|start|troubleshooting|explanation\/how-it-works)/;

/** These sections only name other pages. */
const SIGNPOST = /^index\.html|#(see-also|next-steps)$/;

export function stem(word: string): string {
  return stemmer(word.toLowerCase());
}

function splitWords(text: string): string[] {
  return text.match(/[\p{L}\p{N}]+/gu) ?? [];
}

function weigh(location: string): number {
  if (SIGNPOST.test(location)) return 0.3;
  return TEACHING.test(location) ? 2 : 1;
}

/** Returns a search that gives each page's best section. */
export function createSearch(sections: readonly Section[]): (query: string) => readonly Hit[] {
  const index = new MiniSearch<Section & { readonly id: number }>({
    fields: ["page", "title", "text"],
    tokenize: splitWords,
    processTerm: (word) => (FILLER.has(word.toLowerCase()) ? null : stem(word)),
    searchOptions: {
      boost: { title: 2, page: 1.5 },
      boostDocument: (id: number) => weigh(sections[id]?.location ?? ""),
      // The last word may be unfinished, and a long one misspelled.
      prefix: (_term, place, terms) => place === terms.length - 1,
      fuzzy: (term) => (term.length > 5 ? 1 : false),
    },
  });
  index.addAll(sections.map((section, id) => ({ ...section, id })));
  return (query) => {
    const hits = index.search(query).flatMap(({ id, terms }) => {
      const section = sections[id as number];
      return section === undefined ? [] : { ...section, terms };
    });
    const pages = Map.groupBy(hits, ({ location }) => location.split("#")[0]);
    return [...pages.values()].slice(0, MAX_HITS).flatMap((ofPage) => ofPage.slice(0, 1));
  };
}
