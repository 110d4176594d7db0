/* What all charts share: the numbers of the page, units, colours. Times are in nanoseconds. */
const data = JSON.parse(document.getElementById('data').textContent);
const charts = {};
const OPERATION_COLOURS = { all: '--ink', read: '--median', write: '--candidate', cas: '--leader', sojourn: '--tail', wait: '--candidate' };
const PALETTE = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#8a939e', '#8465c9'];
const DASHES = ['solid', 'dashed', 'dotted'];
const STATE_NAMES = {
  LEARNER: 'learner', FOLLOWER: 'follower', PRE_CANDIDATE: 'pre-candidate', CANDIDATE: 'candidate', LEADER: 'leader',
  UP: 'up', PAUSED: 'paused', DOWN: 'down', STALE: 'dead, but listed', UNLISTED: 'up, but not listed',
};
const TIMES = [[60e9, ' min'], [1e9, ' s'], [1e6, ' ms'], [1e3, ' µs'], [1, ' ns']];
const SIZES = [[1 << 30, ' GiB'], [1 << 20, ' MiB'], [1 << 10, ' KiB'], [1, ' B']];

/** The colour and the dashes of the i-th curve; no two of the first twenty-one look alike. */
const curveColour = i => PALETTE[i % PALETTE.length];
const curveDash = i => DASHES[Math.floor(i / PALETTE.length) % DASHES.length];

const element = id => document.getElementById(id);
/** Colours of the style sheet, each looked up once; they change with the scheme and on paper. */
const colours = new Map();

function colour(name) {
  if (!colours.has(name)) {
    colours.set(name, getComputedStyle(document.documentElement).getPropertyValue(name).trim());
  }
  return colours.get(name);
}

/** The page's font; saved figures have it between double quotes. */
const font = () => getComputedStyle(document.body).fontFamily.replace(/"/g, "'");
const digits = value => String(Number(value.toPrecision(4)));

function inUnits(value, units) {
  const unit = units.find(([size]) => Math.abs(value) >= size) || units[units.length - 1];
  return digits(value / unit[0]) + unit[1];
}

/** A time with a unit; below ten minutes in seconds. */
function time(nanos) {
  return nanos === 0 ? '0 s' : inUnits(nanos, Math.abs(nanos) < 600e9 ? TIMES.slice(1) : TIMES);
}

/**
 * A power of ten on a logarithmic axis, which would not be round in minutes.
 *
 * @param {number} nanos
 */
const timeTick = nanos => inUnits(nanos, TIMES.slice(1));

function quantity(value, unit) {
  switch (unit) {
    case 'NANOSECONDS': return time(value);
    case 'BYTES': return inUnits(value, SIZES);
    case 'PER_SECOND': return digits(value) + '/s';
    case 'SHARE': return digits(100 * value) + ' %';
    default: return digits(value);
  }
}

/** Texts of a scenario are shown, never run. */
function escaped(text) {
  return String(text).replace(/[&<>"']/g, char => '&#' + char.charCodeAt(0) + ';');
}

function base() {
  return {
    animation: false,
    textStyle: { color: colour('--quiet'), fontFamily: font(), fontSize: 13 },
  };
}

function tooltip() {
  return {
    backgroundColor: colour('--card'), borderColor: colour('--line'), confine: true, className: 'tip',
    textStyle: { color: colour('--ink'), fontSize: 13 }, transitionDuration: 0,
  };
}

function axis(extra) {
  return Object.assign({
    type: 'value',
    axisLine: { lineStyle: { color: colour('--line') } },
    axisTick: { show: false },
    splitLine: { lineStyle: { color: colour('--line'), opacity: 0.6 } },
    axisLabel: { color: colour('--quiet') },
    nameTextStyle: { color: colour('--quiet') },
  }, extra);
}

/** The heading above a chart. */
function headingOf(id) {
  const above = [...document.querySelectorAll('h1, h2, h3')].filter(
    heading => heading.compareDocumentPosition(element(id)) & Node.DOCUMENT_POSITION_FOLLOWING);
  return above.length > 0 ? above[above.length - 1].textContent : document.title;
}

const MOST_DESCRIBED = 8;

/**
 * Describes cumulative distributions to readers who cannot see them.
 *
 * @param curves their names and points, each a value and the share of what is at most this
 */
function describe(id, curves, format) {
  const at = (points, share) => (points.find(point => point[1] >= share - 1e-9 && point[0] !== null) || points[points.length - 1] || [0])[0];
  const parts = curves.slice(0, MOST_DESCRIBED).map(({ name, points }) =>
    (name ? name + ': ' : '') + 'half at most ' + format(at(points, 0.5)) + ', 99 % at most ' + format(at(points, 0.99)));
  const more = curves.length - parts.length;
  element(id).setAttribute('aria-label', headingOf(id) + '. ' + parts.join('; ') + (more > 0 ? '; and ' + more + ' more' : '') + '.');
}

/** The functions that draw the page's charts, by the ids of their elements. */
const drawings = new Map();

/** Names the function that draws a chart, if the page has it. */
function addChart(id, draw) {
  if (element(id)) {
    drawings.set(id, draw);
  }
}

/** Draws the charts that are not drawn yet, each after a frame, so that the text is there at once and the page can be scrolled meanwhile. */
function drawNext() {
  const id = [...drawings.keys()].find(each => !charts[each]);
  if (id) {
    requestAnimationFrame(() => setTimeout(() => {
      if (!charts[id]) {
        drawings.get(id)();
      }
      drawNext();
    }));
  }
}

/** Draws a chart again; one that is not drawn yet keeps its turn. */
function redraw(id) {
  if (charts[id]) {
    drawings.get(id)();
  }
}

function redrawAll() {
  colours.clear();
  drawings.forEach((draw, id) => redraw(id));
}

/** Draws all charts for the width of a sheet, or of the window again. */
function fitPaper(isPaper) {
  document.body.classList.toggle('paper', isPaper);
  colours.clear();
  drawings.forEach(draw => draw());
}

/** Draws the charts, now and whenever the window or its colours change. */
function startCharts() {
  drawNext();
  let width = innerWidth;
  addEventListener('resize', () => {
    if (innerWidth !== width) {
      width = innerWidth;
      redrawAll();
    }
  });
  // A folded chart may have been drawn without a width.
  drawings.forEach((draw, id) => element(id).closest('details')?.addEventListener('toggle', () => redraw(id)));
  matchMedia('(prefers-color-scheme: dark)').addEventListener('change', redrawAll);
  addEventListener('beforeprint', () => fitPaper(true));
  addEventListener('afterprint', () => fitPaper(false));
}

/**
 * Draws a chart in the size of its element; the heading above describes it unless the caller sets a label.
 * With lazyUpdate, it is drawn by the next action, which would otherwise draw it a second time.
 */
function show(id, option, lazyUpdate = false) {
  if (!charts[id]) {
    charts[id] = library().init(element(id), null, { renderer: 'svg' });
    element(id).setAttribute('role', 'img');
    element(id).setAttribute('aria-label', 'Chart: ' + headingOf(id));
  }
  // The chart's own resize() would draw the old data once more.
  charts[id].getZr().resize();
  charts[id].setOption(option, { notMerge: true, lazyUpdate });
  return charts[id];
}
