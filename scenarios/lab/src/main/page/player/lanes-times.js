/* Times as text, and the ticks of the time axis. */
const LANE_THIN_SPACE = '\u2009';

/** A moment, exact enough to tell it from its neighbours in a stretch of `span` nanoseconds. */
function laneMoment(nanos, span, own) {
  return own ? `step ${Math.round(nanos / 1e6)}` : laneTime(nanos, 11 - Math.floor(Math.log10(Math.max(1, span))));
}

/** A time in seconds with at least one and at most nine decimals. */
function laneTime(nanos, digits) {
  return `${laneSeconds(nanos, Math.min(9, Math.max(1, digits)))} s`;
}

/** Seconds with this many decimals, in groups of three. */
function laneSeconds(nanos, digits) {
  const [whole, decimals = ''] = (nanos / 1e9).toFixed(digits).split('.');
  return decimals ? `${whole}.${decimals.replace(/(\d{3})(?=\d)/g, `$1${LANE_THIN_SPACE}`)}` : whole;
}

/** How long something took: `1.25 s`, `340 µs`. */
function laneDuration(nanos, own) {
  if (own) {
    const steps = Math.round(nanos / 1e6);
    return steps === 1 ? '1 step' : `${steps} steps`;
  }
  const [size, unit] = nanos >= 1e9 ? [1e9, 's'] : nanos >= 1e6 ? [1e6, 'ms'] : nanos >= 1e3 ? [1e3, 'µs'] : [1, 'ns'];
  return `${Number((nanos / size).toPrecision(3))} ${unit}`;
}

/** The smallest of 1, 2, 5, 10, 20 … that is at least this large. */
function laneRound(least) {
  const ten = 10 ** Math.floor(Math.log10(least) + 1e-9);
  return [1, 2, 5, 10].find(digit => digit * ten >= least * (1 - 1e-9)) * ten;
}

/** The ticks of an axis whose texts do not touch: {step, ticks: [{time, text}]}. The unit suits the whole run. */
function laneTicks(from, until, width, duration, own) {
  const perPixel = (until - from) / Math.max(1, width);
  let step = Math.max(own ? 1e6 : 1, laneRound(perPixel * (own ? 50 : 70)));
  const text = time => {
    if (own) {
      return String(Math.round(time / 1e6));
    }
    const [size, unit] = duration <= 1e6 ? [1e3, 'µs'] : duration <= 1e9 ? [1e6, 'ms'] : [1e9, 's'];
    const digits = Math.max(0, Math.round(Math.log10(size)) - Math.floor(Math.log10(step) + 1e-9));
    return `${laneSeconds(time * 1e9 / size, digits)} ${unit}`;
  };
  while (text(until).length * 7 + 24 > step / perPixel && step < until - from) {
    step = laneRound(step * 1.1);
  }
  const first = Math.ceil(from / step);
  const count = Math.max(0, Math.floor(until / step) - first + 1);
  return { step, ticks: Array.from({ length: count }, (_, k) => ({ time: (first + k) * step, text: text((first + k) * step) })) };
}
