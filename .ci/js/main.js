/* Tests the checks, then runs them on this repository. */
import { join } from 'node:path';
import { check, describe } from './checks.js';
import { ORIGINAL } from './exemptions.js';
import { plantFaults } from './planted.js';

const { planted, mistakes } = plantFaults();
if (mistakes.length > 0) {
  console.error(mistakes.join('\n'));
  console.error('The checks must find exactly the faults of .ci/js/planted.js, but did not: fix the checks, or the planted files.');
  process.exitCode = 1;
} else {
  console.log(`The checks found all ${planted} planted faults, and accepted the good files.`);
}

const { problems, linted, typed, exempt } = check(join(import.meta.dirname, '..', '..'), ORIGINAL);
problems.forEach(problem => console.error(describe(problem)));
console.log(`ESLint checked ${linted} files and TypeScript ${typed}; ${exempt} old files are exempt. Problems: ${problems.length}.`);
if (problems.length > 0) {
  process.exitCode = 1;
}
