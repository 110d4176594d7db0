/* Times and places as people write them. */

/** "1.196 s". */
function playerTime(nanos) {
  return `${(nanos / 1e9).toFixed(3)} s`;
}

const PLAYER_UNITS = { s: 1e9, ms: 1e6, us: 1e3, 'µs': 1e3, ns: 1, min: 60e9 };
const AMOUNT = '([0-9]+(?:[.,][0-9]+)?)\\s*(min|ms|us|µs|ns|s)?';
const ONE_TIME = new RegExp(`^${AMOUNT}$`);
const TWO_TIMES = new RegExp(`^${AMOUNT}\\s*(?:-|–|\\.\\.|to|until)\\s*${AMOUNT}$`);

/**
 * Reads what was typed to go somewhere: {time}, {from, until}, {entry} or {step}, with times in nanoseconds; null if it is none
 * of them.
 */
function readPlace(text) {
  const typed = text.trim().toLowerCase();
  const numbered = /^(entry|step|slot|index)\s*#?([0-9]+)$/.exec(typed);
  if (numbered) {
    return { [numbered[1] === 'step' ? 'step' : 'entry']: Number(numbered[2]) };
  }
  const nanos = (amount, unit) => Math.round(Number(amount.replace(',', '.')) * PLAYER_UNITS[unit ?? 's']);
  const one = ONE_TIME.exec(typed);
  if (one) {
    return { time: nanos(one[1], one[2]) };
  }
  const two = TWO_TIMES.exec(typed);
  return two ? { from: nanos(two[1], two[2] ?? two[4]), until: nanos(two[3], two[4]) } : null;
}
