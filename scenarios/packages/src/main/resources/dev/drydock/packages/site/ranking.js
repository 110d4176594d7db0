/* Ranks the manual's entries for a query. A classic script, like search.js, which uses it. */
const WORD = /[\p{L}\p{N}]+/gu;

/** Words that readers use for one thing. A match by another word of the group counts less than one by the word itself. */
const SYNONYMS = [
  'backend server host upstream', 'algorithm policy', 'custom own', 'threshold margin tolerance', 'inconclusive unclear undecided',
  'regression slowdown slower', 'drop lose discard', 'reproduce repeat rerun', 'maximum highest', 'slo bound', 'cite citation bibtex',
  'syllabus plan', 'projector lecture', 'skew drift', 'sticky affinity hashing', 'publish share', 'assignment homework lab', 'plot chart figure',
  'multiple several many', 'code status', 'noisy noise busy', 'k8s kubernetes', 'member node',
].map(group => group.split(' '));

/** @type {Map<string, string[]>} */
const knownTerms = new Map();

/**
 * Returns the stem of a word, and those of its parts if it is in camel case; nothing for a word such as "the".
 *
 * @param {string} word
 */
function termsOfWord(word) {
  let terms = knownTerms.get(word);
  if (!terms) {
    terms = [...new Set([word, ...word.split(/(?<=\p{Ll})(?=\p{Lu})/u)])]
      .map(part => new lunr.Token(part.toLowerCase()))
      .filter(token => lunr.stopWordFilter(token))
      .map(token => String(lunr.stemmer(token)));
    knownTerms.set(word, terms);
  }
  return terms;
}

/** @param {string} text */
function termsOf(text) {
  return (text.match(WORD) ?? []).flatMap(termsOfWord);
}

/**
 * Returns a term for each two words that follow each other, so that a phrase counts more than its scattered words.
 *
 * @param {string} text
 */
function pairsOf(text) {
  const stems = (text.match(WORD) ?? []).flatMap(word => termsOfWord(word).slice(0, 1));
  return stems.slice(1).map((stem, place) => `${stems[place]} ${stem}`);
}

/** @param {ManualEntry} entry */
function isChange(entry) {
  return entry.address.startsWith('changelog.html');
}

/**
 * Many rows and lists mention a word; the section that explains it should come before them.
 *
 * @param {ManualEntry} entry
 */
function importance(entry) {
  if (isChange(entry)) {
    return 0.2;
  }
  return entry.kind === 'row' || /^(contents|architecture|glossary|limits)\.html/.test(entry.address) ? 0.5 : 1;
}

/** Indexes the entries, with pauses that let the reader go on typing. */
async function buildIndex() {
  const builder = new lunr.Builder();
  builder.b(0.5);
  builder.field('title', { boost: 2.5 });
  builder.field('above', { boost: 0.7 });
  builder.field('text', { boost: 1 });
  for (const [id, entry] of manualEntries.entries()) {
    builder.add({ id, title: termsOf(entry.title), above: termsOf(entry.above), text: termsOf(entry.text) });
    // Each is indexed as another title, so that a long list does not weaken its words.
    for (const [place, phrase] of entry.keywords.split(', ').filter(Boolean).entries()) {
      builder.add({ id: `${id} ${place}`, title: termsOf(phrase), above: [], text: termsOf(phrase) });
    }
    if (id % 200 === 199) {
      await new Promise(resolve => setTimeout(resolve));
    }
  }
  return builder.build();
}

/**
 * Says how exactly the query names an entry, or 0. From high to low: a page's title or file name; a key or option of the reference;
 * the same at the end of a path (nodes.raft.heartbeat) or without its dashes; a heading; a row of another page.
 *
 * @param {ManualEntry} entry
 * @param {string} query in lower case
 */
function exactness(entry, query) {
  const title = entry.title.toLowerCase();
  if (entry.address === query.replace(/^(?:docs\/)?(.*)\.md/, '$1.html')) {
    return 5;
  }
  if (entry.kind !== 'row') {
    return title !== query || isChange(entry) ? 0 : entry.kind === 'page' ? 5 : 2;
  }
  const names = title.split(', ').map(name => name.startsWith('-') ? name.replace(/[ =[].*/, '') : name);
  if (!entry.address.startsWith('reference-')) {
    return names.includes(query) ? 1 : 0;
  }
  return names.includes(query) ? 4 : names.some(name => name === '--' + query || query.endsWith('.' + name)) ? 3 : 0;
}

/**
 * Returns the score of each entry that has a word or one of its synonyms. Longer words that begin with it count if it may be
 * unfinished and is not a word of the manual.
 *
 * @param {LunrIndex} index
 * @param {string} word
 * @param {boolean} isLast
 */
function scoresOf(index, word, isLast) {
  const [stem] = termsOfWord(word);
  /** @type {Map<ManualEntry, number>} */
  const scores = new Map();
  const add = (/** @type {string} */ term, /** @type {number} */ weight) => {
    for (const { ref, score } of index.query(clauses => clauses.term(term, {}))) {
      const entry = manualEntries[Number.parseInt(ref)];
      scores.set(entry, Math.max(scores.get(entry) ?? 0, weight * score));
    }
  };
  add(stem, 1);
  if (isLast && word.length > 2 && scores.size === 0) {
    add(word.toLowerCase() + '*', 1);
  }
  for (const group of SYNONYMS.map(words => words.flatMap(termsOfWord)).filter(stems => stems.includes(stem))) {
    group.forEach(other => add(other, 0.6));
  }
  return scores;
}

/** @type {Map<ManualEntry, Set<string>>} */
const knownPairs = new Map();

/** @param {ManualEntry} entry */
function pairsIn(entry) {
  const pairs = knownPairs.get(entry) ?? new Set([entry.title, entry.keywords, entry.text].flatMap(pairsOf));
  knownPairs.set(entry, pairs);
  return pairs;
}

/**
 * Returns the entries for a query, exact names first. The others are ranked by lunr's score, by how much of the query they have,
 * where rare words count most, and by the phrases of the query that they have.
 *
 * @param {LunrIndex} index
 * @param {string} query
 */
function find(index, query) {
  const typed = query.match(WORD) ?? [];
  const words = typed.filter(word => termsOfWord(word).length > 0)
    .map(word => scoresOf(index, word, word === typed.at(-1)))
    .filter(scores => scores.size > 0)
    .map(scores => ({ scores, rarity: Math.log(1 + manualEntries.length / scores.size) }));
  const pairs = pairsOf(query);
  const lower = query.toLowerCase();
  const score = (/** @type {ManualEntry} */ entry) => {
    const present = words.filter(word => word.scores.has(entry));
    if (present.length === 0) {
      return 0;
    }
    const share = sum(present.map(word => word.rarity)) / sum(words.map(word => word.rarity));
    // Letter for letter matters for a query such as --watch.
    const isQuoted = typed[0] !== query && `${entry.title} ${entry.text}`.toLowerCase().includes(lower);
    const phrases = (present.length > 1 ? pairs.filter(pair => pairsIn(entry).has(pair)).length : 0) + (isQuoted ? 1 : 0);
    return importance(entry) * sum(present.map(word => word.scores.get(entry) ?? 0)) * share * (1 + 0.3 * phrases);
  };
  return manualEntries.map(entry => ({ entry, exact: exactness(entry, lower), score: score(entry) }))
    .filter(each => each.exact > 0 || each.score > 0)
    .sort((a, b) => b.exact - a.exact || b.score - a.score)
    .map(each => each.entry);
}

/** @param {number[]} numbers */
function sum(numbers) {
  return numbers.reduce((a, b) => a + b, 0);
}

globalThis.ranking = { WORD, termsOfWord, buildIndex, find };
