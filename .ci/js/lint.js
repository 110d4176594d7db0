/* ESLint, with the globals of the place where each file runs. */
import js from '@eslint/js';
import { Linter } from 'eslint';
import globals from 'globals';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { declarationsFor, kindOf } from './files.js';
import { declaredNames } from './types.js';

/** @import { Rule } from 'eslint' */
/** @import { Problem } from './checks.js' */

const GLOBALS = { test: globals.nodeBuiltin, tool: globals.nodeBuiltin, worker: globals.worker, page: globals.browser };

/**
 * Rejects comments that turn a check off without saying what for; they would exempt a file that is not on the list.
 *
 * @type {Rule.RuleModule}
 */
const noBlanketExemption = {
  create: context => ({
    Program() {
      for (const comment of context.sourceCode.getAllComments()) {
        const found = /^[\s*/]*(@ts-nocheck|@ts-ignore|eslint-disable(-next-line|-line)?(?=\s*(--|$)))/.exec(comment.value);
        if (found) {
          context.report({
            // Before the first line, where the comment cannot turn this report off.
            loc: { line: 0, column: 0 },
            message: `an exception must be specific, but line ${comment.loc?.start.line} has ${found[1]}: `
              + 'fix the problem, use @ts-expect-error, or name the rule of ESLint',
          });
        }
      }
    },
  }),
};

/**
 * @param {string} file
 * @param {string[]} declared the names in its declaration files; TypeScript decides which may be assigned
 * @returns {Linter.Config}
 */
function configOf(file, declared) {
  const isCommonJs = file.endsWith('.cjs');
  return {
    plugins: { drydock: { rules: { 'no-blanket-exemption': noBlanketExemption } } },
    languageOptions: {
      sourceType: isCommonJs ? 'commonjs' : 'module',
      globals: {
        ...(isCommonJs ? globals.node : GLOBALS[kindOf(file)]),
        ...Object.fromEntries(declared.map(name => [name, 'writable'])),
      },
    },
    linterOptions: { reportUnusedDisableDirectives: 'error' },
    rules: {
      ...js.configs.recommended.rules,
      'drydock/no-blanket-exemption': 'error',
      eqeqeq: ['error', 'always', { null: 'ignore' }],
      'no-var': 'error',
      'prefer-const': 'error',
    },
  };
}

/**
 * @param {string} root
 * @param {string[]} files relative to the root
 * @param {string[]} declarations all declaration files
 * @returns {Problem[]}
 */
export function lint(root, files, declarations) {
  const linter = new Linter({ cwd: root });
  return files.flatMap(file => {
    const declared = declarationsFor(file, declarations).flatMap(each => declaredNames(join(root, each)));
    return linter.verify(readFileSync(join(root, file), 'utf8'), configOf(file, declared), join(root, file))
      .map(({ line, ruleId, message }) => ({ file, line: line || 1, rule: ruleId ?? 'eslint', message }));
  });
}
