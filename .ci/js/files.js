/* Finds the JavaScript of a repository, and decides where each file runs. */
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join, posix } from 'node:path';

/** @typedef {'test' | 'tool' | 'worker' | 'page'} Kind */

/**
 * Runs git in a folder, without the variables by which a hook would point it to another repository.
 *
 * @param {string} root
 * @param {string[]} words
 */
export function git(root, ...words) {
  const env = { ...process.env, GIT_DIR: undefined, GIT_WORK_TREE: undefined, GIT_INDEX_FILE: undefined };
  return execFileSync('git', words, { cwd: root, env, encoding: 'utf8', maxBuffer: Infinity, stdio: 'pipe' });
}

/**
 * Lists the scripts and declaration files that git does not ignore, added or not, relative to the root.
 *
 * @param {string} root
 */
export function filesOf(root) {
  const all = git(root, 'ls-files', '-z', '--cached', '--others', '--exclude-standard').split('\0');
  return [...new Set(all)].filter(file => /\.([mc]?js|d\.ts)$/.test(file) && existsSync(join(root, file))).sort();
}

/** @param {string} file */
export function isDeclaration(file) {
  return file.endsWith('.d.ts');
}

/**
 * @param {string} file relative to the root
 * @returns {Kind}
 */
export function kindOf(file) {
  if (/(^|\/)src\/test\/|\.test\.[mc]?js$/.test(file)) {
    return 'test';
  }
  if (/^\.ci\/|\.cjs$/.test(file)) {
    return 'tool';
  }
  return /(^|\/)worker\/|(^|[/-])worker\.(m?js|d\.ts)$/.test(file) ? 'worker' : 'page';
}

/**
 * Selects the declaration files that apply to a file: those of its kind, in its folder and above.
 *
 * @param {string} file
 * @param {string[]} files
 */
export function declarationsFor(file, files) {
  return files.filter(other => isDeclaration(other) && kindOf(other) === kindOf(file)
    && !posix.relative(posix.dirname(other), file).startsWith('../'));
}
