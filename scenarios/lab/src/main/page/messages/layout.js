/* Where the rows of the picture are. Each queue has its name, its messages, its landmarks, its broker, and a lane for each server. */

/**
 * @typedef {{ top: number, bottom: number }} Row
 * @typedef {{ title: Row, strip: Row, flags: Row, broker: Row, lanes: Row[], bottom: number }} Section
 * @typedef {{ queue: number, part: 'strip' | 'flags' | 'broker' | 'lane', server: number }} Spot
 */

/** @param {import('./data.js').Queue[]} queues */
export function layOut(queues) {
  let y = LANE_AXIS;
  const row = (/** @type {number} */ height, gap = 0) => {
    y += gap + height;
    return { top: y - height, bottom: y };
  };
  const pitch = Math.min(44, Math.max(5, 400 / Math.max(1, queues.reduce((sum, { servers }) => sum + servers.length, 0))));
  const gap = pitch > 16 ? 6 : 1;
  return queues.map(({ servers, events }, i) => ({
    title: row(queues.length > 1 ? 18 : 0, i ? 14 : 0),
    strip: row(servers.length ? 54 : 0, 4),
    flags: row(events.some(({ what }) => what !== 'other') ? 18 : 6, 4),
    broker: row(servers.length ? 84 : 48),
    lanes: servers.map((_, lane) => row(pitch - gap, lane ? gap : 22)),
    bottom: y,
  }));
}

/**
 * Returns what is at a height; null if nothing is.
 *
 * @param {Section[]} sections
 * @param {number} y
 * @returns {Spot | null}
 */
export function spotAt(sections, y) {
  const queue = sections.findIndex(({ bottom }) => y <= bottom + 4);
  if (queue < 0 || y < sections[queue].strip.top) {
    return null;
  }
  const { strip, flags, broker, lanes } = sections[queue];
  if (y > broker.bottom + 4) {
    return { queue, part: 'lane', server: lanes.findIndex(({ bottom }) => y <= bottom + 4) };
  }
  return { queue, part: y <= strip.bottom + 2 ? 'strip' : y <= flags.bottom ? 'flags' : 'broker', server: -1 };
}
