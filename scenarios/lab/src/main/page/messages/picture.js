/* The picture of the queues with its legend: which stretch of time it shows, and when it is drawn. */
import { layOut } from './layout.js';
import { MessagePainter } from './paint.js';
import { MessagePointer } from './pointer.js';

/** @import { Curves, Landmark, Overview, Way } from './data.js' */

export class MessagePicture {
  /** @type {Way | null} */
  way = null;
  /**
   * The time of the cursor.
   *
   * @type {number | null}
   */
  time = null;
  view = new LaneView();
  #frame = 0;
  #speaking = 0;
  #stopped = new AbortController();

  /**
   * @param {HTMLElement} host is in the page, and has the colours
   * @param {Overview} overview
   * @param {Curves[]} curves
   * @param {{ choose(queue: number, number: number, near: boolean): unknown, visit(queue: number, landmark: Landmark): unknown,
   *   pick(queue: number, server: number, time: number, within: number): unknown, walk(forward: boolean): unknown }} actions
   */
  constructor(host, overview, curves, actions) {
    this.curves = curves;
    this.actions = actions;
    this.sections = layOut(overview.queues);
    this.view.duration = Math.max(1000, overview.until);
    // A trial goes on while any message is left, even if nothing happens any more.
    const changes = curves.flatMap(({ broker, servers }) => [broker, ...servers]).map(points => points.time(points.count - 1));
    const lastChange = changes.reduce((latest, time) => Math.max(latest, time));
    this.view.set(0, lastChange > 0 ? 1.03 * lastChange : this.view.duration);
    this.canvas = make('canvas', { tabIndex: 0, role: 'application', ariaRoleDescription: 'diagram',
      ariaLabel: 'Brokers and consumers over time. Arrow keys left and right move, plus and minus zoom, up and down go through the messages.' });
    this.painter = new MessagePainter(this.canvas, curves, this.sections, this.view, new QueueColours(host));
    this.focus = new MessagePointer(this);
    this.selection = new QueueStretch(this);
    this.input = new LaneInput(this.canvas, this);
    this.stage = make('div', { className: 'queue-stage' }, this.canvas, this.focus.tip);
    this.stage.style.height = `${Math.ceil(this.sections[curves.length - 1].bottom) + 6}px`;
    this.spoken = make('p', { className: 'unseen', role: 'status' });
    this.root = make('div', { className: 'queue-picture' }, this.stage, this.#legend(overview), this.spoken);
    this.observer = new ResizeObserver(() => this.#resize());
    this.observer.observe(this.stage);
    matchMedia('(prefers-color-scheme: dark)').addEventListener('change', () => {
      this.painter.colours = new QueueColours(host);
      this.redraw();
    }, { signal: this.#stopped.signal });
  }

  /** @param {Overview} overview */
  #legend({ queues, grain }) {
    const has = (/** @type {string[]} */ ...kinds) => queues.some(({ counts }) => kinds.some(kind => counts[kind] > 0));
    const [log, plain] = [true, false].map(wanted => queues.some(queue => queue.log === wanted));
    const either = (/** @type {string} */ ofPlain, /** @type {string} */ ofLog) => [plain && ofPlain, log && ofLog].filter(Boolean).join(', or ');
    const signs = [['waiting', either('ready', 'not started')], ['busy', `${either('delivered', 'not committed')}; at a server: fetched ahead`],
      ['handler', 'in a handler'], ...['rebalance', 'outage'].filter(kind => queues.some(({ events }) => events.some(({ what }) => what === kind)))
        .map(kind => [kind, kind]),
      ...has('redelivered') ? [['dot again', 'redelivered']] : [], ...has('dead letter', 'lost', 'refused') ? [['dot given-up', 'given up']] : [],
      ...queues.some(({ counts, servers }) => counts.unfinished > 0 && servers.length) ? [['dot unfinished', 'unfinished, with its wait so far']] : [],
      ['way', 'this message, waiting'], ['way works', 'this message, in a handler']];
    return make('ul', { className: 'queue-legend' }, ...signs.map(([kind, text]) => make('li', {}, make('i', { className: kind }), text)),
      grain ? make('li', {}, `Curves have only the highest and the last value of every ${laneDuration(grain)}.`) : null);
  }

  destroy() {
    this.observer.disconnect();
    this.input.destroy();
    this.#stopped.abort();
    cancelAnimationFrame(this.#frame);
    clearTimeout(this.#speaking);
  }

  /**
   * Shows a stretch of time with room around it, unless it can be seen well already.
   *
   * @param {number} from
   * @param {number} until
   */
  reveal(from, until) {
    const { view } = this;
    const long = until - from;
    const span = long > 0 && (long < view.span / 10 || long > view.span * 0.9) ? long * 1.6 : view.span;
    if (span !== view.span || from < view.from || until > view.until) {
      view.set((from + until - span) / 2, (from + until + span) / 2);
    }
    this.redraw();
  }

  fit() {
    this.moveTo(0, this.view.duration);
  }

  /**
   * @param {number} from
   * @param {number} until
   */
  moveTo(from, until) {
    this.view.set(from, until);
    this.redraw();
  }

  /** @param {number} pixels */
  pan(pixels) {
    const shift = pixels * this.view.perPixel;
    this.moveTo(this.view.from + shift, this.view.until + shift);
  }

  /**
   * @param {number} factor
   * @param {number} [x] the pixel that stays; by default the cursor or the chosen message if it is visible, or the middle
   */
  zoom(factor, x) {
    const { view } = this;
    const time = this.time ?? this.way?.lines[0]?.time ?? -1;
    const here = time >= view.from && time <= view.until ? time : (view.from + view.until) / 2;
    this.moveTo(...view.zoomed(factor, x === undefined ? here : view.time(Math.min(view.right, Math.max(view.left, x)))));
  }

  /** Reads out what is visible when the keys have rested for a moment. */
  speak() {
    clearTimeout(this.#speaking);
    const { from, until, span } = this.view;
    this.#speaking = setTimeout(() => {
      this.spoken.textContent = `Shows ${laneMoment(from, span, false)} to ${laneMoment(until, span, false)}.`;
    }, 500);
  }

  #resize() {
    const { clientWidth: width, clientHeight: height } = this.stage;
    if (width && height) {
      const ratio = window.devicePixelRatio || 1;
      this.canvas.width = Math.round(width * ratio);
      this.canvas.height = Math.round(height * ratio);
      this.view.resize(width, height);
      this.redraw();
    }
  }

  redraw() {
    this.#frame ||= requestAnimationFrame(() => {
      this.#frame = 0;
      this.painter.draw(this.way, this.selection.stretch, this.time);
    });
  }
}
