/* Proves that the checks can fail: in a temporary repository they must find every planted fault, and nothing else. */
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { check, describe } from './checks.js';
import { LIST, checksum } from './exemptions.js';
import { git } from './files.js';

const PAGE = 'lab/src/main/page';
const TESTS = 'lab/src/test/js';
const OLD = [`${PAGE}/old.js`, `${PAGE}/deleted.js`, `${PAGE}/reworked.js`];

/**
 * Files that must be accepted, by path.
 *
 * @type {Record<string, string>}
 */
const GOOD = {
  '.gitignore': 'target/',
  'lab/target/generated.js': 'var unused = missing;',
  [`${PAGE}/old.js`]: 'var unused = missing; export function twice(n) { return 2 * n; }',
  [`${PAGE}/globals.d.ts`]: 'declare function laneTime(nanos: number): string; declare var show: (nanos: number) => void;',
  [`${PAGE}/player/good.js`]: `
    import { EditorState } from '@codemirror/state';
    import { twice } from '../old.js';
    /** @param {number} nanos */
    export function show(nanos) {
      document.title = EditorState.create({ doc: laneTime(twice(nanos)) }).doc.toString();
    }
    globalThis.show = show;`,
  [`${PAGE}/good-worker.js`]: 'self.onmessage = event => postMessage(new FileReaderSync().readAsText(event.data));',
  [`${TESTS}/good.test.js`]: `
    import assert from 'node:assert/strict';
    import { test } from 'node:test';
    const same = value => value;
    test('needs no types', () => assert.equal(same(process.pid), process.pid));`,
  'lab/good.cjs': "module.exports = require('node:path').join(__dirname, 'page');",
};

/**
 * Files that must be rejected: the path, the content, and the rules that it breaks.
 *
 * @type {[string, string, ...string[]][]}
 */
const BAD = [
  [`${PAGE}/lint.js`, 'const unused = 1;', 'no-unused-vars'],
  [`${TESTS}/lint.test.mjs`, 'missing();', 'no-undef'],
  ['lab/lint.cjs', 'debugger;', 'no-debugger'],
  [`${PAGE}/type.js`, "laneTime('soon');", 'TS2345'],
  [`${PAGE}/annotation.mjs`, 'export function half(n) { return n / 2; }', 'TS7006'],
  [`${PAGE}/reworked.js`, 'missing();', 'no-undef', 'TS2304'],
  [`${PAGE}/bad-worker.js`, 'postMessage(document.title);', 'no-undef', 'TS2584'],
  [`${PAGE}/no-types.js`, '// @ts-nocheck\nlaneTime();', 'drydock/no-blanket-exemption'],
  [`${PAGE}/no-lint.js`, '/* eslint-disable */\ndebugger;', 'drydock/no-blanket-exemption'],
  ['report/src/main/other-page.js', 'laneTime(1);', 'no-undef', 'TS2304'],
  [LIST, `${OLD[0]}\n${OLD[1]}\ngone ${OLD[2]}\n${PAGE}/player/added.js`, 'exempt-gone', 'exempt-changed'],
];

/**
 * Plants the faults and runs the checks.
 *
 * @returns {{ planted: number, mistakes: string[] }} the number of faults, and what the checks got wrong
 */
export function plantFaults() {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'drydock-javascript-')));
  try {
    for (const [file, content] of [...Object.entries(GOOD), ...BAD, [`${PAGE}/player/added.js`, '']]) {
      mkdirSync(dirname(join(root, file)), { recursive: true });
      writeFileSync(join(root, file), `${content}\n`);
    }
    git(root, 'init');
    git(root, 'add', `${PAGE}/old.js`, `${PAGE}/lint.js`);
    const { problems } = check(root, checksum(OLD));
    const expected = BAD.flatMap(([file, , ...rules]) => rules.map(rule => `${rule} in ${file}`));
    const found = problems.map(({ file, rule }) => `${rule} in ${file}`);
    return {
      planted: expected.length,
      mistakes: [
        ...expected.filter(fault => !found.includes(fault)).map(fault => `not found: ${fault}`),
        ...problems.filter((_, index) => !expected.includes(found[index])).map(problem => `not planted: ${describe(problem)}`),
      ],
    };
  } finally {
    rmSync(root, { recursive: true, force: true });
  }
}
