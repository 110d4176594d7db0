/* The ways to a message besides the picture: by its kind, by its number, and to the landmarks of its queue. */
import { grouped, LANDMARK_KINDS } from './data.js';

/** @import { Queue, Way } from './data.js' */

/** @type {Record<string, string>} */
export const MESSAGE_KINDS = {
  any: 'message', slowest: 'slowest message', redelivered: 'redelivered message', poison: 'poison message', duplicate: 'message with duplicates',
  'dead letter': 'dead letter', lost: 'lost message', refused: 'refused message', unfinished: 'unfinished message',
};

/**
 * Words beside a number of messages. They differ from the names of the measures, which count every redelivery and every duplicate.
 *
 * @type {Record<string, string>}
 */
export const COUNTED_AS = { any: 'all', redelivered: 'delivered more than once', duplicate: 'done more than once', 'dead letter': 'dead-lettered' };

export class MessageControls {
  /** @type {Way | null} */
  #way = null;

  /**
   * @param {Queue[]} queues
   * @param {{ jump(kind: string, forward: boolean): unknown, first(kind: string): unknown, typed(text: string): unknown,
   *   enter(queue: number): unknown, fit(): unknown }} actions
   */
  constructor(queues, actions) {
    this.queues = queues;
    this.kind = make('select', { ariaLabel: 'Kind of message or landmark to jump to', onchange: () => {
      this.#able();
      actions.first(this.kind.value);
    } });
    this.previous = button('‹', () => actions.jump(this.kind.value, false));
    this.next = button('›', () => actions.jump(this.kind.value, true));
    this.queue = make('select', { ariaLabel: 'Queue', hidden: queues.length === 1, onchange: () => actions.enter(this.queue.selectedIndex) },
      ...queues.map(({ name }) => make('option', {}, name)));
    this.number = make('input', { type: 'text', inputMode: 'numeric', size: 8 });
    this.root = make('div', { className: 'queue-controls' }, this.queue,
      make('div', { className: 'jumps', role: 'group', ariaLabel: 'Jump' }, this.previous, this.kind, this.next),
      make('form', { onsubmit: (/** @type {Event} */ event) => {
        event.preventDefault();
        actions.typed(this.number.value);
      } }, make('label', {}, 'Message ', this.number)),
      button('Whole run', () => actions.fit()));
  }

  /** @param {number} number offers what this queue has */
  showQueue(number) {
    const { counts, events } = this.queues[number];
    const before = this.kind.value;
    const option = (/** @type {string} */ value, /** @type {string} */ text, /** @type {number} */ count) =>
      make('option', { value, disabled: count === 0 && value !== 'any', selected: value === before && count > 0 }, `${text} (${grouped(count)})`);
    this.queue.selectedIndex = number;
    this.kind.replaceChildren(
      make('optgroup', { label: 'Messages' }, ...Object.keys(MESSAGE_KINDS).map(kind => option(kind, COUNTED_AS[kind] ?? kind, counts[kind]))),
      make('optgroup', { label: 'Landmarks' }, ...Object.entries(LANDMARK_KINDS).map(([kind, text]) =>
        option(kind, text, events.filter(({ what }) => what === kind).length))));
  }

  /** @param {Way | null} way */
  show(way) {
    this.#way = way;
    this.number.value = way ? String(way.number) : '';
    this.#able();
  }

  /** Buttons that lead nowhere look so. */
  #able() {
    const kind = this.kind.value;
    for (const forward of [false, true]) {
      const each = forward ? this.next : this.previous;
      each.setAttribute('aria-disabled', String((forward ? this.#way?.next : this.#way?.previous)?.[kind] === 0));
      each.ariaLabel = each.title = `${forward ? 'Next' : 'Previous'} ${MESSAGE_KINDS[kind] ?? LANDMARK_KINDS[kind]}`;
    }
  }
}
