/* The list of old files that are not checked. */
import { createHash } from 'node:crypto';

/** @import { Problem } from './checks.js' */

export const LIST = '.ci/js/exempt.txt';

/** The checksum of the paths on the list, gone or not. It never changes, and needs no history of the repository. */
export const ORIGINAL = '4af3edd5dc3051ca14998d68b2e1e84e0bac7433e24085883e57062e0728d7fd';

const GONE = 'gone ';

/**
 * Returns where a file of the list is today. The list has the lab page in its former folder.
 *
 * @param {string} path
 */
function current(path) {
  return path.replace(/^reports\/lab\//, 'scenarios/lab/');
}

/** @param {string[]} paths */
export function checksum(paths) {
  return createHash('sha256').update(paths.map(path => `${path}\n`).join('')).digest('hex');
}

/**
 * Reads the list, and compares it with the original one and with the files that exist.
 *
 * @param {string} text the content of the list
 * @param {string} original the checksum that its paths must have
 * @param {string[]} files the paths that exist
 * @returns {{ exempt: Set<string>, problems: Problem[] }}
 */
export function exemptions(text, original, files) {
  const entries = text.split(/\r?\n/)
    .map((content, index) => ({ content, line: index + 1 }))
    .filter(({ content }) => content !== '' && !content.startsWith('#'))
    .map(({ content, line }) => content.startsWith(GONE)
      ? { path: content.slice(GONE.length), line, gone: true }
      : { path: content, line, gone: false });
  const exempt = entries.filter(entry => !entry.gone).map(entry => ({ ...entry, path: current(entry.path) }));
  const problems = exempt.filter(entry => !files.includes(entry.path)).map(({ path, line }) => ({
    file: LIST,
    line,
    rule: 'exempt-gone',
    message: `an exempt file must exist, but ${path} has gone: write "${GONE}" before its path`,
  }));
  if (checksum(entries.map(entry => entry.path)) !== original) {
    problems.push({
      file: LIST,
      line: 1,
      rule: 'exempt-changed',
      message: 'the list must name the original files, but a path was added, changed or removed: undo that. '
        + `A new or moved file must pass the checks; an old one is taken off by writing "${GONE}" before its path`,
    });
  }
  return { exempt: new Set(exempt.map(entry => entry.path)), problems };
}
