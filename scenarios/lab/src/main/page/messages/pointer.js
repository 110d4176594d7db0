/* What the pointer and the keys up and down do in the picture of the queues; LaneInput calls it. */
import { brokerText, grouped, landmarkText, messageAt, serverText } from './data.js';
import { spotAt } from './layout.js';

/** @import { MessagePicture } from './picture.js' */

/** Pixels within which the pointer means something. */
const REACH = 24;
const LOOKS = ['done', 'redelivered, done', 'given up', 'unfinished'];

export class MessagePointer {
  /** @param {MessagePicture} picture */
  constructor(picture) {
    this.picture = picture;
    this.tip = make('div', { className: 'queue-tip', hidden: true, ariaHidden: 'true' });
  }

  /**
   * @param {number} queue
   * @param {number} x
   * @param {number} y
   */
  #dot(queue, x, y) {
    const { view, painter, curves } = this.picture;
    const { messages } = curves[queue];
    let [found, least] = [-1, 3 * REACH];
    for (let i = messages.at(view.time(x - REACH)) + 1, last = messages.at(view.time(x + REACH)); i <= last; i++) {
      const distance = Math.hypot(view.x(messages.time(i)) - x, painter.heightOf(queue, messageAt(curves[queue], i)) - y);
      if (distance < least) {
        [found, least] = [i, distance];
      }
    }
    return found < 0 ? null : messageAt(curves[queue], found);
  }

  /**
   * @param {number} queue
   * @param {number} x
   */
  #landmark(queue, x) {
    const { view, curves } = this.picture;
    const distance = (/** @type {{ from: number }} */ { from }) => Math.abs(view.x(from) - x);
    return curves[queue].queue.events.filter(event => event.what !== 'other' && distance(event) < REACH).sort((a, b) => distance(a) - distance(b)).at(0);
  }

  /**
   * Says what is at a pixel; empty if nothing is.
   *
   * @param {number} x
   * @param {number} y
   */
  #text(x, y) {
    const { view, sections } = this.picture;
    const spot = x >= view.left && x <= view.right ? spotAt(sections, y) : null;
    if (!spot) {
      return '';
    }
    const curves = this.picture.curves[spot.queue];
    const time = view.time(x);
    const when = laneMoment(time, view.span, false);
    if (spot.part === 'strip') {
      const dot = this.#dot(spot.queue, x, y);
      return dot ? `Message ${grouped(dot.number)}: ${LOOKS[dot.look]} after ${laneDuration(dot.nanos)}` : '';
    }
    if (spot.part === 'flags') {
      const landmark = this.#landmark(spot.queue, x);
      return landmark ? landmarkText(curves.queue, landmark) : '';
    }
    return spot.part === 'broker' ? `${curves.queue.name} at ${when}: ${brokerText(curves, time)}`
      : `${curves.queue.servers[spot.server].name} at ${when}: ${serverText(curves, spot.server, time)}`;
  }

  /**
   * @param {number} x
   * @param {number} y
   */
  hover(x, y) {
    const { tip } = this;
    tip.textContent = this.#text(x, y);
    tip.hidden = !tip.textContent;
    tip.style.left = `${Math.max(0, Math.min(x + 14, this.picture.view.width - tip.offsetWidth - 4))}px`;
    tip.style.top = `${Math.max(0, y - tip.offsetHeight - 10)}px`;
  }

  leave() {
    this.tip.hidden = true;
  }

  /**
   * @param {number} x
   * @param {number} y
   */
  click(x, y) {
    const { view, sections, actions } = this.picture;
    const spot = spotAt(sections, y);
    const dot = spot?.part === 'strip' && this.#dot(spot.queue, x, y);
    const landmark = spot?.part === 'flags' && this.#landmark(spot.queue, x);
    if (dot) {
      actions.choose(spot.queue, dot.number, false);
    } else if (landmark) {
      actions.visit(spot.queue, landmark);
    } else if (spot) {
      actions.pick(spot.queue, spot.server, Math.max(0, view.time(x)), REACH * view.perPixel);
    }
  }

  /** @param {number} step */
  walk(step) {
    this.picture.actions.walk(step > 0);
  }

  choose() {
    return false;
  }
}
