/* What the page stores of a student's work. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';

/** The page's files have no package.json that would make them modules. */
const load = name => import(`data:text/javascript,${encodeURIComponent(readFileSync(new URL(`../../main/page/lecture/${name}`, import.meta.url), 'utf8'))}`);
const { Notebook, notebookName } = await load('notebook.js');
const { Shelf } = await load('shelf.js');

const lesson = (first = '', second = '') =>
  `# title: Two goals\n* One\n$ group 3\n# Text.\n! Lead.\n! goal: n1 leader\n\n${first}* Two\n$ group 1\n! Stop.\n! goal: n1 down\n${second}`;

/** Returns a storage, and what opens the lesson in a new tab on it. */
function browser(items = new Map()) {
  const storage = { getItem: key => items.get(key) ?? null, setItem: (key, text) => items.set(key, text), removeItem: key => items.delete(key) };
  return { storage, tab: (shelf = new Shelf(() => storage, () => {})) => new Notebook(shelf, 'two') };
}

test('tabs add to each other, and an answer that one replaces can be brought back', () => {
  const { tab } = browser();
  tab().keep(lesson('$ a\n'), 1, false, '');
  tab().keep(lesson('', '$ b\n'), 2, false, '');
  tab().keep(lesson('$ a\n$ c\n'), 1, false, '$ a\n');
  assert.equal(tab().filled(lesson()), lesson('$ a\n$ c\n', '$ b\n'));
  assert.deepEqual(tab().others(lesson('$ a\n$ c\n'), 1), []);
  tab().keep(lesson('$ d\n'), 1, false, '');
  assert.deepEqual(tab().others(lesson('$ d\n'), 1), [{ commands: '$ a\n$ c\n', reached: false }]);
});

test('an answer that reached its goal outlasts any number of other attempts, and is handed in', () => {
  const notebook = browser().tab();
  notebook.keep(lesson('$ right\n'), 1, true, '');
  notebook.keep(lesson(), 1, false, '$ right\n');
  for (let attempt = 0; attempt < 20; attempt++) {
    notebook.keep(lesson(`$ wrong ${attempt}\n`), 1, false);
  }
  assert.equal(notebook.others(notebook.filled(lesson()), 1).length, 6);
  assert.deepEqual(notebook.toHandIn(notebook.filled(lesson())), { text: lesson('$ right\n'), earlier: [1] });
});

test('the answers of a link are shown as they are, and stored only after a command', () => {
  const { tab } = browser();
  tab().keep(lesson('$ mine\n'), 1, true, '');
  const [notebook, theirs] = [tab(), lesson('', '$ theirs\n')];
  notebook.isOwn = notebook.agreesWith(theirs);
  assert.equal(notebook.filled(theirs), theirs);
  assert.equal(notebook.toHandIn(theirs).text, theirs);
  notebook.keep(lesson('$ new\n', '$ theirs\n'), 1, false, '');
  assert.equal(tab().toHandIn(lesson()).text, lesson('$ mine\n', '$ theirs\n'));
});

test('a lesson is recognized with other text and answers, but not with another goal', () => {
  const course = [{ name: 'two', text: lesson() }];
  assert.equal(notebookName(lesson('$ a\n').replace('Text', 'Other').replaceAll('\n', '\r\n'), course), 'two');
  const other = lesson().replace('n1 down', 'n1 up');
  assert.notEqual(notebookName(other, course), 'two');
  assert.equal(notebookName(`${other}$ a\n`, course), notebookName(other, course));
  assert.equal(notebookName(`$ mend\n${lesson()}`, [{ name: 'heals', text: `$ heal\n${lesson()}` }]), 'heals');
});

test('ticks of earlier versions are shown, and damaged entries break nothing', () => {
  for (const damaged of ['{', '7', '[null, {"commands": "* One"}]']) {
    const notebook = browser(new Map([['drydock-goals', '["two/2"]'], ['drydock-lesson/two/goal/One/1', damaged], ['drydock-lesson/two/questions', damaged]])).tab();
    assert.deepEqual(notebook.progress(lesson()).map(goal => goal.onlyTick), [false, true]);
    assert.equal(notebook.filled(lesson()), lesson());
    assert.equal(notebook.choice('Who?'), undefined);
    const bringBack = notebook.forget(lesson());
    assert.ok(!notebook.progress(lesson())[1].onlyTick);
    bringBack();
    assert.ok(notebook.progress(lesson())[1].onlyTick);
  }
});

test('what the storage refuses is reported, held, and stored once there is room', () => {
  const { storage, tab } = browser();
  const { setItem } = storage;
  const problems = [];
  const shelf = new Shelf(() => storage, () => problems.push(shelf.problem));
  storage.setItem = () => { throw new DOMException('', 'QuotaExceededError'); };
  tab(shelf).keep(lesson('$ a\n'), 1, true, '');
  assert.equal(tab(shelf).filled(lesson()), lesson('$ a\n'));
  storage.setItem = setItem;
  tab(shelf).choose('Who?', 'n1');
  assert.deepEqual(problems, ['This browser’s storage is full', '']);
  assert.equal(tab().filled(lesson()), lesson('$ a\n'));
});
