// Replaces the theme's search engine, which takes seconds to index this manual after each page load, and cannot find
// a key such as vm.page-cluster. This one scans the text for each word of the query, with its punctuation.

function searchWorker() {
  const [SETUP, READY, RESULT] = [0, 1, 3]; // the theme's types of message
  const escaped = (text) => text.replaceAll("&", "&amp;").replaceAll("<", "&lt;");
  const count = (text, pattern) => text.match(pattern)?.length ?? 0;
  const MAX_QUERY = 200; // characters
  const FEW = 5; // sections
  const FILLER = /^(a|an|and|are|can|do|does|for|how|i|in|is|it|my|of|on|or|the|to|versus|vs\.?|what|which|with)$/i;
  /** A plural also finds its singular, and a hyphen and an underscore find each other, as in the names of sysctls. */
  const spellings = (word) =>
    word
      .replace(/[^\w-]/g, "\\$&")
      .replace(/[-_]/g, "[-_]")
      .replace(/(?<=[a-z]{3})ies$/i, "(?:y|ies)")
      .replace(/(?<=ss|ch|sh|x)es$/i, "(?:e|es)?")
      .replace(/(?<=[a-z]{2}[a-rt-z])s$/i, "s?");
  const anywhere = (words) => new RegExp(words.map(spellings).join("|"), "gi");
  let sections = [];

  /**
   * The sections that have all words, grouped by page, with the best first. If they are few, those that lack one word
   * follow, because a reader does not know which words the manual uses. The theme names the missing word.
   */
  function find(query) {
    const typed = query
      .slice(0, MAX_QUERY)
      .split(/[\s"`]+/)
      .map((word) => word.replace(/(?<=\w)(\(\))?[?,.]?$/, ""))
      .filter(Boolean);
    if (typed.length === 0) return [];
    const telling = typed.filter((word) => !FILLER.test(word));
    const words = telling.length ? telling : typed;
    const patterns = words.map((word) => anywhere([word]));
    const phrase = anywhere([typed.join(" ")]);
    const name = new RegExp(`^${spellings(words.join(" "))}$`, "i");
    const any = new RegExp(`(${anywhere(words).source})`, "i");
    const marked = (text) =>
      text.split(any).map((part, i) => (i % 2 ? `<mark>${escaped(part)}</mark>` : escaped(part))).join("");

    // A word counts most in a heading, and each repetition in the text counts less, above all in a long text.
    const weight = ({ page, title, text }, pattern) => {
      const hits = count(text, pattern);
      const inHeadings = (count(title, pattern) ? 1.5 : 0) + (count(page, pattern) ? 0.5 : 0);
      return inHeadings + hits / (hits + 1 + Math.min(1, text.length / 5000));
    };
    const excerpt = (text) => {
      const hit = text.search(count(text, phrase) ? phrase : any);
      const start = text.lastIndexOf(" ", hit - 40) + 1;
      return (start ? "... " : "") + marked(text.slice(start, start + 160)) + (start + 160 < text.length ? " ..." : "");
    };

    // A row that defines a term or a key is found only by its whole name, and then comes before all sections.
    const definitions = sections
      .filter(({ names }) => names?.some((each) => name.test(each)))
      .map((section, i) => ({ section, score: 1000 - i }));
    const weighed = sections
      .filter(({ names }) => !names)
      .map((section) => ({ section, weights: patterns.map((pattern) => weight(section, pattern)) }));
    const having = (wanted, scale) =>
      weighed
        .filter(({ weights }) => weights.filter(Boolean).length === wanted)
        .map(({ section, weights }) => ({
          section,
          missing: words[weights.indexOf(0)],
          score: scale * section.rank * weights.reduce((sum, each) => sum + each, weight(section, phrase)),
        }))
        .sort((a, b) => b.score - a.score);
    const found = having(words.length, 1);
    if (found.length < FEW && words.length > 1) found.push(...having(words.length - 1, 0.01));
    const pages = new Map();
    for (const { section: { location, page, title, text }, score, missing } of [...definitions, ...found]) {
      const terms = Object.fromEntries(words.map((word) => [word, word !== missing]));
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
