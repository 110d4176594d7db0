/* The way of one message in words, and what the brokers and their servers hold at one moment. */
import { brokerText, grouped, serverText } from './data.js';

/** @import { Curves, Line, Way } from './data.js' */

export class WayWords {
  #time = 0;

  /**
   * @param {Curves[]} curves
   * @param {{ point(line: Line): unknown, choose(queue: number, number: number): unknown, load(): unknown }} actions
   */
  constructor(curves, actions) {
    this.curves = curves;
    this.actions = actions;
    this.title = make('h3', { tabIndex: -1 });
    this.body = make('div');
    this.spoken = make('p', { className: 'unseen', role: 'status' });
    this.summary = make('summary');
    this.rows = make('tbody');
    this.holdings = make('details', { className: 'queue-servers', ontoggle: () => this.showTime(this.#time) }, this.summary, make('table', {}, this.rows));
    this.root = make('div', { className: 'queue-words' },
      make('section', { className: 'queue-request', ariaLabel: 'The chosen message' }, this.title, this.body, this.spoken), this.holdings);
  }

  /** @param {string} name of a queue that got no message */
  showNothing(name) {
    this.title.replaceChildren();
    this.body.replaceChildren(make('p', {}, `No message was published to ${name} in this trial.`));
  }

  /** @param {Way} way */
  show(way) {
    const { number, outcome, kinds, rank, lines } = way;
    const name = `Message ${grouped(number)}${this.curves.length > 1 ? ` of ${this.curves[way.queue].queue.name}` : ''}`;
    const badge = (/** @type {string} */ text, /** @type {string} */ tone) => make('span', { className: `queue-outcome ${tone}` }, text);
    this.title.replaceChildren(`${name} `,
      ...outcome ? [badge(outcome, outcome.startsWith('done') ? 'good' : 'bad')] : [],
      ...kinds.filter(kind => !outcome.startsWith(kind)).map(kind => badge(kind, 'slow')),
      ...rank ? [badge(rank === 1 ? 'the slowest done' : `no. ${rank} of the slowest`, 'plain')] : []);
    this.body.replaceChildren(lines.length ? make('ol', { className: 'message-way' }, ...lines.map((line, i) => this.#line(line, lines[i - 1])))
      : make('p', { className: 'message-missing' }, 'Its way is not loaded, because the trial has too many messages. Loading it simulates the trial again. ',
        button('Load its way', () => this.actions.load(), { className: 'main' })));
    this.spoken.textContent = `${name}, ${outcome || 'not loaded'}.`;
  }

  /**
   * @param {Line} line
   * @param {Line | undefined} before
   */
  #line(line, before) {
    const { link } = line;
    const step = button('', () => {
      this.body.querySelector('[aria-current]')?.removeAttribute('aria-current');
      step.setAttribute('aria-current', 'step');
      this.actions.point(line);
    }, { className: 'message-step', title: 'Show this in the picture' });
    step.append(make('span', { className: 'when' }, make('span', { className: line.time === before?.time ? 'unseen' : '' }, laneTime(line.time, 6))),
      make('i'), make('span', { className: 'what' }, line.text));
    return make('li', { className: `is-${line.what}` }, step, link &&
      button(`Go to message ${grouped(link.number)} of ${this.curves[link.queue].queue.name}`,
        () => this.actions.choose(link.queue, link.number), { className: 'message-link' }));
  }

  /** @param {number} time */
  showTime(time) {
    this.#time = time;
    this.summary.textContent = `Broker and consumers at ${laneTime(time, 6)}`;
    const row = (/** @type {string} */ name, /** @type {string} */ text) => make('tr', {}, make('th', { scope: 'row' }, name), make('td', {}, text));
    this.rows.replaceChildren(...(this.holdings.open ? this.curves : []).flatMap(curves => [row(curves.queue.name, brokerText(curves, time)),
      ...curves.queue.servers.map(({ name }, server) => row(name, serverText(curves, server, time)))]));
  }
}
