/* Draws the queues over time, and the way of the chosen message on top. */
import { grouped, LANDMARK_KINDS, messageAt } from './data.js';

/** @import { Curves, Way } from './data.js' */
/** @import { Row, Section } from './layout.js' */

const FONT = 'system-ui, sans-serif';
/** With more messages in view than this, a column shows only its slowest. */
const MOST_DOTS = 1500;
/** The share of a server's lane that shows its handlers; the messages that it fetched ahead are above. */
const HANDLER_SHARE = 0.3;
const HANDLER_ENDS = ['done', 'done_again', 'failed', 'interrupted'];

/** @param {Float32Array} values */
const highest = values => values.reduce((most, value) => Math.max(most, value), 0);
/** @param {Row} row */
const middleOf = ({ top, bottom }) => (top + bottom) / 2;

export class MessagePainter {
  /**
   * By queue: the time from publishing to the end that fills its strip.
   *
   * @type {number[]}
   */
  #tallest = [];
  /**
   * By queue: the number of messages that fills the row of its broker.
   *
   * @type {number[]}
   */
  #longest = [];
  /**
   * Texts that go on top of the curves.
   *
   * @type {{ text: string, x: number, y: number, colour: string }[]}
   */
  #notes = [];

  /**
   * @param {HTMLCanvasElement} canvas
   * @param {Curves[]} curves
   * @param {Section[]} sections
   * @param {LaneView} view
   * @param {QueueColours} colours
   */
  constructor(canvas, curves, sections, view, colours) {
    this.context = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d'));
    this.curves = curves;
    this.sections = sections;
    this.view = view;
    this.colours = colours;
  }

  /**
   * @param {Way | null} way
   * @param {[number, number] | null} stretch that the reader is marking
   * @param {number | null} time of the cursor
   */
  draw(way, stretch, time) {
    const { context, view, colours } = this;
    const ratio = window.devicePixelRatio || 1;
    context.setTransform(ratio, 0, 0, ratio, 0, 0);
    context.textBaseline = 'middle';
    this.#box(0, view.width, { top: 0, bottom: view.height }, colours.card);
    context.save();
    context.beginPath();
    context.rect(view.left - 5, 0, view.right - view.left + 10, view.height);
    context.clip();
    this.#notes = [];
    this.curves.forEach((curves, i) => {
      this.#bands(curves, this.sections[i]);
      this.#strip(curves, i);
      this.#broker(curves, i);
      this.#servers(curves, this.sections[i].lanes);
      this.#flags(curves, this.sections[i]);
    });
    this.#notes.forEach(({ text, x, y, colour }) => this.#note(text, x, y, colour));
    const all = { top: LANE_AXIS, bottom: view.height };
    if (stretch) {
      this.#box(view.x(stretch[0]), view.x(stretch[1]), all, colours.waiting, 0.15);
    }
    if (time !== null) {
      this.#box(view.x(time) - 0.5, view.x(time) + 0.5, all, colours.ink, 0.7);
    }
    if (way?.lines.length) {
      this.#way(way);
    }
    context.restore();
    this.curves.forEach((curves, i) => this.#names(curves, i, way?.queue === i ? way : null));
    this.#axis();
  }

  /**
   * @param {number} left
   * @param {number} right
   * @param {Row} row
   * @param {string} colour
   */
  #box(left, right, { top, bottom }, colour, alpha = 1) {
    const { context } = this;
    context.globalAlpha = alpha;
    context.fillStyle = colour;
    context.fillRect(left, top, right - left, bottom - top);
    context.globalAlpha = 1;
  }

  /** @param {number} time returns its pixel, within the picture */
  #x(time) {
    const { view } = this;
    return Math.min(view.right, Math.max(view.left, view.x(time)));
  }

  /**
   * Fills a row from its bottom, column by column. What is above zero gets at least a pixel.
   *
   * @param {Float32Array} values
   * @param {number} most the value that fills the row
   * @param {Row} row
   * @param {string} colour
   */
  #area(values, most, { top, bottom }, colour) {
    const { context, view: { left } } = this;
    context.beginPath();
    context.moveTo(left, bottom);
    let y = bottom;
    values.forEach((value, x) => {
      const next = value > 0 ? bottom - Math.max(1, Math.min(1, value / most) * (bottom - top)) : bottom;
      if (next !== y) {
        context.lineTo(left + x, y);
        context.lineTo(left + x, y = next);
      }
    });
    context.lineTo(left + values.length, y);
    context.lineTo(left + values.length, bottom);
    context.fillStyle = colour;
    context.fill();
  }

  /** @param {import('./data.js').Points} points */
  #columns(points) {
    const { view } = this;
    return points.columns(view.from, view.until, Math.max(1, view.right - view.left));
  }

  /**
   * @param {string} text
   * @param {number} x
   * @param {number} y
   * @param {string} colour
   */
  #note(text, x, y, colour) {
    const { context } = this;
    context.font = `11px ${FONT}`;
    context.textAlign = 'left';
    this.#box(x - 3, x + context.measureText(text).width + 3, { top: y - 7, bottom: y + 7 }, this.colours.card, 0.8);
    context.fillStyle = colour;
    context.fillText(text, x, y + 0.5);
  }

  /**
   * Draws what lasts: outages, rebalances, and the faults of servers.
   *
   * @param {Curves} curves
   * @param {Section} section
   */
  #bands({ queue }, { broker, lanes, bottom }) {
    const { colours, context } = this;
    context.font = `11px ${FONT}`;
    for (const { what, from, until, server, text } of queue.events) {
      const [left, right] = [this.#x(from), this.#x(until)];
      const lane = lanes[server];
      if (right > left && server < 0) {
        this.#box(left, right, { top: broker.top, bottom }, what === 'outage' ? colours.failed : colours.slow, 0.16);
      } else if (right > left && lane) {
        this.#box(left, right, lane, text.startsWith('down') ? colours.out : colours.fault);
        if (lane.bottom - lane.top >= 13 && context.measureText(text).width + 12 < right - left) {
          this.#notes.push({ text, x: left + 6, y: middleOf(lane), colour: colours.ink });
        }
      }
    }
  }

  /**
   * Marks the beginning of each landmark, and names it where there is room.
   *
   * @param {Curves} curves
   * @param {Section} section
   */
  #flags({ queue }, { flags, lanes }) {
    const { context, view, colours } = this;
    const shown = queue.events.filter(({ what, from }) => what !== 'other' && from >= view.from && from <= view.until);
    context.font = `11px ${FONT}`;
    context.textAlign = 'left';
    // Containers stop and start so often that their flags would cover the others.
    const flagged = shown.map((event, i) => ({ ...event, room: (shown[i + 1] ? view.x(shown[i + 1].from) : view.right) - view.x(event.from) }))
      .sort((a, b) => Number(a.remark) - Number(b.remark));
    flagged.forEach(({ what, from, server, remark, text, room }) => {
      const x = view.x(from);
      const name = what !== 'fault' ? LANDMARK_KINDS[what] : remark ? 'crash' : `s${server + 1}: ${text}`;
      context.fillStyle = what === 'rebalance' ? colours.slow : remark ? colours.failed : colours.quiet;
      context.beginPath();
      context.moveTo(x - 4.5, flags.bottom - 11);
      context.lineTo(x + 4.5, flags.bottom - 11);
      context.lineTo(x, flags.bottom - 2);
      context.fill();
      if (context.measureText(name).width + 14 < room) {
        context.fillStyle = colours.quiet;
        context.fillText(name, x + 8, flags.bottom - 7);
      }
      if (remark && lanes[server]) {
        this.#box(x - 1, x + 1, lanes[server], colours.failed);
      }
    });
  }

  /**
   * Returns the height of a message in its strip.
   *
   * @param {number} queue
   * @param {{ nanos: number }} message
   */
  heightOf(queue, { nanos }) {
    const { top, bottom } = this.sections[queue].strip;
    return bottom - 3 - (bottom - top - 7) * Math.sqrt(Math.min(1, nanos / (this.#tallest[queue] || 1)));
  }

  /**
   * Draws each message at its end, as high as it took long; an unfinished one where it was published, as high as it has waited.
   *
   * @param {Curves} curves
   * @param {number} queue
   */
  #strip(curves, queue) {
    const { context, view, colours } = this;
    const { messages } = curves;
    const { strip } = this.sections[queue];
    if (strip.top === strip.bottom) {
      return;
    }
    const [first, end] = [messages.at(view.from - 1) + 1, messages.at(view.until) + 1];
    const many = end - first > MOST_DOTS;
    /** @type {Map<number, number>} */
    const shown = new Map();
    let tallest = 0;
    for (let i = first; i < end; i++) {
      tallest = Math.max(tallest, messages.first(i) * 1e6);
      const key = many ? 4 * Math.floor(view.x(messages.time(i))) + (messages.second(i) & 3) : i;
      if (!shown.has(key) || messages.first(i) > messages.first(shown.get(key) ?? i)) {
        shown.set(key, i);
      }
    }
    this.#tallest[queue] = tallest;
    this.#box(view.left, view.right, { top: strip.bottom, bottom: strip.bottom + 1 }, colours.line);
    [colours.latency, colours.slow, colours.failed, colours.ink].forEach((colour, look) => {
      context.fillStyle = colour;
      context.beginPath();
      for (const i of shown.values()) {
        const message = messageAt(curves, i);
        if (message.look === look) {
          const [x, y] = [view.x(messages.time(i)), this.heightOf(queue, message)];
          if (many && look === 0) {
            context.rect(Math.floor(x), y, 1, strip.bottom - y);
          } else {
            context.moveTo(x, y);
            context.arc(x, y, 2.6, 0, 7);
          }
        }
      }
      context.fill();
    });
  }

  /**
   * @param {Curves} curves
   * @param {number} queue
   */
  #broker({ broker }, queue) {
    const { view, colours } = this;
    const row = this.sections[queue].broker;
    const { first, both } = this.#columns(broker);
    const most = this.#longest[queue] = Math.max(4, highest(both));
    this.#box(view.left, view.right, { top: row.bottom, bottom: row.bottom + 1 }, colours.line);
    this.#area(both, most, row, colours.busy);
    this.#area(first, most, row, colours.waiting);
  }

  /**
   * @param {Curves} curves
   * @param {Row[]} lanes
   */
  #servers({ queue, servers }, lanes) {
    const { view, colours } = this;
    const columns = servers.map(points => this.#columns(points));
    const most = Math.max(0, ...columns.map(({ first }) => highest(first)));
    lanes.forEach(({ top, bottom }, i) => {
      const { opened, cores } = queue.servers[i];
      const split = bottom - Math.max(2, Math.round((bottom - top) * HANDLER_SHARE));
      this.#box(this.#x(opened), view.right, { top: bottom, bottom: bottom + 1 }, colours.line);
      this.#area(columns[i].second, cores, { top: split, bottom }, colours.latency);
      this.#area(columns[i].first, Math.max(4, most), { top, bottom: split }, colours.busy);
    });
    if (most > 0) {
      this.#notes.push({ text: `up to ${grouped(most)} fetched ahead`, x: view.left + 8, y: lanes[0].top - 9, colour: colours.quiet });
    }
  }

  /**
   * Draws a line through all steps of a message: hollow where it waits, and full where a handler works on it.
   *
   * @param {Way} way
   */
  #way({ queue, lines, ended }) {
    const { context, view, colours } = this;
    const { broker, lanes, strip } = this.sections[queue];
    const height = (/** @type {number} */ server) => middleOf(lanes[server] ?? broker);
    // Far beyond the picture, lines lose their precision.
    const x = (/** @type {number} */ time) => Math.min(view.right + 20, Math.max(view.left - 20, view.x(time)));
    const steps = lines.filter(({ what }) => what !== 'meanwhile');
    context.strokeStyle = colours.chosen;
    context.lineWidth = 1.5;
    context.lineJoin = 'round';
    steps.slice(1).forEach((step, i) => {
      const before = steps[i];
      // A handler that the broker has given up on ends apart from the other steps.
      if (HANDLER_ENDS.includes(step.what) && step.since >= 0) {
        return;
      }
      const from = height(step.what === 'delivered' && step.since >= 0 ? -1 : before.server);
      context.setLineDash(before.what === 'gap' ? [3, 4] : []);
      context.beginPath();
      context.moveTo(x(before.time), from);
      context.lineTo(x(step.time), from);
      context.lineTo(x(step.time), height(step.server));
      context.stroke();
    });
    context.setLineDash([]);
    steps.forEach(({ what, since, time, server }, i) => {
      if (since >= 0 && since < time) {
        const began = steps.slice(0, i).findLast(step => step.time === since);
        const works = HANDLER_ENDS.includes(what) || (what === 'open' && began?.what === 'started');
        const y = height(what === 'delivered' ? -1 : what === 'returned' ? began?.server ?? -1 : server);
        this.#box(x(since), x(time), { top: y - 4, bottom: y + 4 }, works ? colours.chosen : colours.card);
        context.strokeRect(x(since), y - 4, x(time) - x(since), 8);
      }
    });
    for (const { what, time, server } of steps.filter(step => step.what !== 'gap' && step.what !== 'open')) {
      const bad = ['failed', 'crashed', 'interrupted', 'dead_lettered', 'lost', 'refused'].includes(what);
      this.#dot(x(time), height(server), bad ? colours.failed : ['returned', 'done_again'].includes(what) ? colours.slow : colours.chosen);
    }
    if (strip.top < strip.bottom) {
      const published = steps[0].time;
      const nanos = (ended < 0 ? steps[steps.length - 1].time : ended) - published;
      this.#dot(x(Math.max(published, ended)), this.heightOf(queue, { nanos }), colours.chosen);
    }
  }

  /**
   * @param {number} x
   * @param {number} y
   * @param {string} colour
   */
  #dot(x, y, colour) {
    const { context } = this;
    context.beginPath();
    context.arc(x, y, 4.5, 0, 7);
    context.fillStyle = colour;
    context.fill();
    context.strokeStyle = this.colours.card;
    context.stroke();
  }

  /**
   * @param {Curves} curves
   * @param {number} number of the queue
   * @param {Way | null} way of a message of this queue
   */
  #names({ queue }, number, way) {
    const { context, view, colours } = this;
    const { title, strip, broker, lanes } = this.sections[number];
    const write = (/** @type {string} */ text, /** @type {Row} */ row, strong = false) => {
      context.font = `${strong ? '700 ' : ''}${view.left < 60 ? 10.5 : 12}px ${FONT}`;
      context.fillStyle = strong ? colours.chosen : colours.quiet;
      if (row.top < row.bottom) {
        context.fillText(text, view.left - 8, middleOf(row));
      }
    };
    if (title.top < title.bottom) {
      context.textAlign = 'left';
      context.font = `650 13px ${FONT}`;
      context.fillStyle = colours.ink;
      context.fillText(queue.name, 2, middleOf(title));
    }
    context.textAlign = 'right';
    const longest = this.#longest[number].toLocaleString('en', { notation: this.#longest[number] < 1e5 ? 'standard' : 'compact' });
    const tallest = this.#tallest[number] ? laneDuration(this.#tallest[number]) : '';
    write('took', { top: strip.top + 14, bottom: strip.bottom });
    write(queue.log ? 'lag' : 'queue', { top: broker.top + 14, bottom: broker.bottom });
    context.font = `${view.left < 60 ? 9.5 : 10.5}px ${FONT}`;
    context.fillText(tallest, view.left - 7, strip.top + 5);
    context.fillText(longest, view.left - 7, broker.top + 4);
    const visited = [...new Set(way?.lines.map(({ server }) => server))].filter(server => server >= 0);
    const every = lanes.length > 1 ? Math.ceil(13 / (lanes[1].top - lanes[0].top)) : 1;
    lanes.forEach((lane, i) => {
      if (visited.includes(i) || (i % every === 0 && !visited.some(other => Math.abs(other - i) < every))) {
        write(queue.servers[i].name, lane, visited.includes(i));
      }
    });
  }

  #axis() {
    const { context, view, colours } = this;
    context.textAlign = 'center';
    context.font = `12px ${FONT}`;
    for (const { time, text } of laneTicks(view.from, view.until, view.right - view.left, view.duration, false).ticks) {
      const x = Math.round(view.x(time));
      this.#box(x, x + 1, { top: LANE_AXIS - 6, bottom: LANE_AXIS - 1 }, colours.line);
      context.fillStyle = colours.quiet;
      context.fillText(text, Math.min(view.width - context.measureText(text).width / 2, x), 11);
    }
  }
}
