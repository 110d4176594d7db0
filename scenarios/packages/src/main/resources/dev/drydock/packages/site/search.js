/* The manual's search. It imports nothing and is loaded as a classic script, because a page from a disk cannot load a module.
   The entries, the library and ranking.js are loaded when the reader first enters the search field. */
const MOST_RESULTS = 20;
const SNIPPET_LENGTH = 170;

const form = /** @type {HTMLFormElement} */ (document.querySelector('form[role=search]'));
const input = /** @type {HTMLInputElement} */ (form.querySelector('input'));
const panel = /** @type {HTMLElement} */ (form.querySelector('.found'));
const summary = /** @type {HTMLElement} */ (panel.querySelector('p'));
const list = /** @type {HTMLElement} */ (panel.querySelector('ol'));

/** @param {string} src */
function load(src) {
  return new Promise((onload, onerror) => document.head.append(Object.assign(document.createElement('script'), { src, onload, onerror })));
}

/**
 * Returns the words of a text that match the query.
 *
 * @param {string} text
 * @param {string} query
 */
function matchesIn(text, query) {
  const stems = (query.match(ranking.WORD) ?? []).flatMap(word => ranking.termsOfWord(word).slice(0, 1));
  const last = query.match(ranking.WORD)?.at(-1)?.toLowerCase() ?? '';
  return [...text.matchAll(ranking.WORD)].filter(([word]) => ranking.termsOfWord(word).some(term => stems.includes(term))
    || last.length > 2 && word.toLowerCase().startsWith(last));
}

/**
 * Returns the stretch of a text that has the most different words of the query.
 *
 * @param {string} text
 * @param {string} query
 */
function snippet(text, query) {
  const matches = matchesIn(text, query);
  const lead = 40;
  let [best, most] = [0, 0];
  for (const { index } of matches) {
    const near = matches.filter(other => other.index >= index && other.index < index + SNIPPET_LENGTH - lead);
    const different = new Set(near.map(([word]) => ranking.termsOfWord(word)[0])).size;
    if (different > most) {
      [best, most] = [index, different];
    }
  }
  const from = best <= lead || text.length <= SNIPPET_LENGTH ? 0 : text.lastIndexOf(' ', best - lead) + 1;
  const end = text.indexOf(' ', from + SNIPPET_LENGTH);
  return (from > 0 ? '… ' : '') + (end < 0 ? text.slice(from) : text.slice(from, end) + ' …');
}

/**
 * Returns an element with a text, in which the words of the query are marked.
 *
 * @param {string} tag
 * @param {string} text
 * @param {string} query
 */
function marked(tag, text, query) {
  const element = document.createElement(tag);
  let done = 0;
  for (const { 0: word, index } of matchesIn(text, query)) {
    element.append(text.slice(done, index), Object.assign(document.createElement('mark'), { textContent: word }));
    done = index + word.length;
  }
  element.append(text.slice(done));
  return element;
}

/**
 * @param {ManualEntry} entry
 * @param {string} query
 */
function result(entry, query) {
  const link = Object.assign(document.createElement('a'), { href: entry.address });
  link.append(marked('strong', entry.title, query), ' ', marked('small', entry.above, ''), marked('span', snippet(entry.text, query), query));
  const item = document.createElement('li');
  item.append(link);
  return item;
}

/** @type {Promise<LunrIndex> | undefined} */
let building;

/** Shows the results for what is typed now. */
async function search() {
  panel.hidden = !input.value.trim();
  if (!building) {
    summary.textContent = 'Loading the index…';
    building = Promise.all(['lunr.js', 'entries.js', 'ranking.js'].map(load)).then(() => ranking.buildIndex());
  }
  const index = await building.catch(() => null);
  if (!index) {
    summary.textContent = 'The search needs lunr.js, entries.js and ranking.js beside this page, and could not load them.';
    return;
  }
  const query = input.value.trim();
  const entries = ranking.find(index, query);
  summary.textContent = entries.length === 0 ? 'Nothing found. Try another word, or the name of a key or option.'
    : entries.length > MOST_RESULTS ? `The best ${MOST_RESULTS} of ${entries.length} results`
    : `${entries.length} ${entries.length === 1 ? 'result' : 'results'}`;
  list.replaceChildren(...entries.slice(0, MOST_RESULTS).map(entry => result(entry, query)));
  panel.scrollTop = 0;
}

form.hidden = false;
input.addEventListener('focus', search);
input.addEventListener('input', search);
form.addEventListener('submit', async event => {
  event.preventDefault();
  await search();
  list.querySelector('a')?.click();
});
form.addEventListener('keydown', event => {
  const stops = [input, ...list.querySelectorAll('a')];
  if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
    event.preventDefault();
    stops[stops.findIndex(stop => stop === document.activeElement) + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
  } else if (event.key === 'Escape') {
    input.focus();
    panel.hidden = true;
  }
});
list.addEventListener('click', () => { panel.hidden = true; });
for (const type of ['pointerdown', 'focusin']) {
  document.addEventListener(type, event => { panel.hidden ||= !event.composedPath().includes(form); });
}
document.addEventListener('keydown', event => {
  if (event.key === '/' && event.target !== input && !event.ctrlKey && !event.metaKey) {
    event.preventDefault();
    input.focus();
    input.select();
  }
});
