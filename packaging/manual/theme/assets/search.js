// Replaces the theme's search engine, which takes seconds to index this manual after each page load, and cannot find
// a key such as vm.page-cluster. This one scans the text for each word of the query, with its punctuation.

function searchWorker() {
  const [SETUP, READY, RESULT] = [0, 1, 3]; // the theme's types of message
  const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const count = (text, pattern) => text.match(pattern)?.length ?? 0;
  const MAX_QUERY = 200; // characters
  const MOST_SECTIONS = 60;
  const FILLER = `a an and are be between can do does for how i if in is it mean my of on or own the to versus vs vs.
    what when which why with`.split(/\s+/);
  /** A plural also finds its singular, and a hyphen and an underscore find each other, as in the names of sysctls. */
  const spellings = (word) =>
    word
      .replace(/[^\w-]/g, "\\$&")
      .replace(/[-_]/g, "[-_]")
      .replace(/(?<=[a-z]{3})ies$/i, "(?:y|ies)")
      .replace(/(?<=ss|ch|sh|x)es$/i, "(?:e|es)?")
      .replace(/(?<=[a-z]{2}[a-rt-z])s$/i, "s?");
  /** An ordinary word also finds its other forms, so that "validated" finds "validation". */
  const stem = (word) => word.replace(/^([a-z]{4,}?)(?:ations?|ated|ates?|ions?|ing|ies|e[ds]?|y)$/i, "$1");
  const anywhere = (words) => new RegExp(`(?<![a-z])(?:${words.map((word) => spellings(stem(word))).join("|")})`, "gi");
  let sections = [];

  /**
   * The best sections, grouped by page. A section may lack a word, because a reader does not know which words the
   * manual uses. The theme names the missing ones.
   */
  function find(query) {
    const typed = query
      .slice(0, MAX_QUERY)
      .split(/[\s"`]+/)
      .map((word) => word.replace(/(?<=\w)(\(\))?[?,.]?$/, ""))
      .filter(Boolean);
    if (typed.length === 0) return [];
    const telling = typed.filter((word) => !FILLER.includes(word.toLowerCase()));
    const words = telling.length ? telling : typed;
    const patterns = words.map((word) => anywhere([word]));
    const phrase = anywhere([typed.join(" ")]);
    const name = new RegExp(`^${spellings(words.join(" "))}$`, "i");
    const any = new RegExp(`(${anywhere(words).source})`, "i");
    const marked = (text) =>
      text.split(any).map((part, i) => (i % 2 ? `<mark>${escaped(part)}</mark>` : escaped(part))).join("");

    // A word counts most in a heading, and each repetition in the text counts less, above all in a long text (BM25).
    const weight = ({ page, title, text }, pattern) => {
      const hits = count(text, pattern);
      const inHeadings = (count(title, pattern) ? 1.2 : 0) + (count(page, pattern) ? 0.3 : 0);
      return inHeadings + hits / (hits + 0.5 + text.length / 2000);
    };
    const excerpt = (text) => {
      const hit = text.search(count(text, phrase) ? phrase : any);
      const start = text.lastIndexOf(" ", hit - 40) + 1;
      return (start ? "... " : "") + marked(text.slice(start, start + 160)) + (start + 160 < text.length ? " ..." : "");
    };

    // A row that defines a term or a key is found only by its whole name, and then comes before all sections.
    const definitions = sections
      .filter(({ names }) => names?.some((each) => name.test(each)))
      .map((section, i) => ({ section, score: 1e6 - i }));
    const weighed = sections
      .filter(({ names }) => !names)
      .map((section) => ({ section, weights: patterns.map((pattern) => weight(section, pattern)) }));
    // A word that few sections have says more about the question, so it adds more, and its absence costs more.
    const rarity = words.map((_, i) => Math.log(1 + weighed.length / (1 + weighed.filter((s) => s.weights[i]).length)));
    const total = (weights) => weights.reduce((sum, each, i) => sum + each * rarity[i], 0);
    const found = weighed
      .filter(({ weights }) => weights.some(Boolean))
      .map(({ section, weights }) => ({
        section,
        missing: words.filter((_, i) => !weights[i]),
        score: section.rank * total(weights) * total(weights.map(Boolean)) * (1 + weight(section, phrase) / 2),
      }))
      .sort((a, b) => b.score - a.score)
      .slice(0, MOST_SECTIONS);
    const pages = new Map();
    for (const { section: { location, page, title, text }, score, missing } of [...definitions, ...found]) {
      const terms = Object.fromEntries(words.map((word) => [word, !missing?.includes(word)]));
      const file = location.split("#")[0];
      if (!pages.has(file)) pages.set(file, [{ location: file, title: marked(page), text: "", score, terms }]);
      pages.get(file).push({ location, title: marked(title), text: excerpt(text), score, terms });
    }
    return [...pages.values()];
  }

  self.onmessage = ({ data: { type, data } }) => {
    if (type === SETUP) sections = data.docs;
    self.postMessage(type === SETUP ? { type: READY } : { type: RESULT, data: { items: find(data) } });
  };
}

// The theme reads this variable. A page from a disk may neither fetch the index nor start a worker from a file.
var __search = {
  index: Promise.resolve(searchIndex),
  transform: (query) => query.trim(),
  worker: URL.createObjectURL(new Blob([`(${searchWorker})()`])),
};
