/* All checks of one repository. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { LIST, exemptions } from './exemptions.js';
import { filesOf, isDeclaration, kindOf } from './files.js';
import { lint } from './lint.js';
import { checkTypes } from './types.js';

/** @typedef {{ file: string, line: number, rule: string, message: string }} Problem */

/**
 * Checks a repository, and counts the files that each check has read.
 *
 * @param {string} root
 * @param {string} original the checksum that the list of exempt files must have
 * @returns {{ problems: Problem[], linted: number, typed: number, exempt: number }}
 */
export function check(root, original) {
  const files = filesOf(root);
  const { exempt, problems } = exemptions(readFileSync(join(root, LIST), 'utf8'), original, files);
  const checked = files.filter(file => !exempt.has(file));
  const linted = checked.filter(file => !isDeclaration(file));
  const typed = checked.filter(file => kindOf(file) !== 'test');
  return {
    problems: [...problems, ...lint(root, linted, checked.filter(isDeclaration)), ...checkTypes(root, typed)],
    linted: linted.length,
    typed: typed.length,
    exempt: exempt.size,
  };
}

/** @param {Problem} problem */
export function describe({ file, line, rule, message }) {
  return `${file}:${line}: ${message} (${rule})`;
}
