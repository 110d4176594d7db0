/* The picture of a group: the ring, all logs, the clients, and the reason for the last step. */
import { callList } from './calls.js';
import { captionOf, isNotable } from './caption.js';
import { keyFacts, messageLook } from './facts.js';
import { logTable } from './logs.js';
import { chooseFrom, messageItems, nodeItems } from './menu.js';
import { Ring } from './ring.js';
import { Motion, isStill } from './svg.js';

/** @import { MenuItem } from './menu.js' */

const [ARRIVING_MILLIS, LEAVING_MILLIS] = [380, 320];
/** Unless the story makes the clients large, only the last calls are listed. */
const FEW_CALLS = 2;
const CAPTION_LETTERS = 190;
const MOST_KINDS = 4;

/**
 * @typedef {object} GroupHost
 * @property {(command: string) => Promise<unknown>} perform
 * @property {() => boolean} isRunning true while time runs: a click on a node then crashes or starts it
 * @property {(held: boolean) => unknown} hold stops the time while a menu is open
 * @property {() => {forbidden: string[], changesMembers: boolean}} [rules] for the menu of a node
 */

export class GroupHall {
  #host;
  #ring;
  #motion = new Motion();
  #logs = make('div', { className: 'hall-logs' });
  #calls = make('div', { className: 'hall-calls' });
  #banner = make('div', { className: 'hall-banners', role: 'status' });
  #legend = make('ul', { className: 'hall-legend', ariaLabel: 'Legend' });
  #caption = make('p', { className: 'hall-caption', role: 'status' });
  /** The kinds of message in the legend, the latest last. @type {Map<string, string>} */
  #kinds = new Map();
  /** What the parts show, so that they are made anew only when it changes. @type {Map<HTMLElement, string>} */
  #shown = new Map();
  #round = 0;
  #large = '';
  /** @type {GroupPicture | null} */
  picture = null;
  /** The most columns of the logs. @type {number | undefined} */
  columns;

  /** @param {GroupHost} host */
  constructor(host) {
    this.#host = host;
    this.#ring = new Ring({
      node: ({ name, up }, shape, direct) => (direct && host.isRunning() ? host.perform(`${up ? 'crash' : 'start'} ${name}`)
        : this.#offer(shape, name, picture => nodeItems(picture, name, host.rules?.() ?? { forbidden: [], changesMembers: false }))),
      link: (one, other, isCut) => host.perform(`${isCut ? 'connect' : 'disconnect'} n${one} n${other}`),
      message: (flight, shape) => this.#offer(shape, `${flight.text}, n${flight.from} → n${flight.to}`, picture => messageItems(picture, flight)),
    });
    this.root = make('div', { className: 'hall-group' }, this.#banner, make('div', { className: 'hall-ring' }, this.#ring.root),
      make('div', { className: 'hall-tables' }, this.#logs, this.#calls), this.#legend, this.#caption);
  }

  /**
   * @param {Element} shape
   * @param {string} title
   * @param {(picture: GroupPicture) => MenuItem[]} itemsOf
   */
  async #offer(shape, title, itemsOf) {
    await this.#host.hold(true);
    const command = this.picture && await chooseFrom(shape, title, itemsOf(this.picture));
    if (command) {
      await this.#host.perform(command);
    }
    this.#host.hold(false);
    if (!shape.isConnected && document.activeElement === document.body) {
      /** @type {SVGElement | null} */ (this.root.querySelector('.flight') ?? this.root.querySelector('.member'))?.focus({ preventScroll: true });
    }
  }

  stop() {
    this.#round++;
    this.#motion.stop();
  }

  /**
   * Shows a picture, after the movement that leads to it.
   *
   * @param {GroupPicture} picture
   * @param {ShowOptions} options
   */
  async show(picture, { animate, large, speed }) {
    this.stop();
    const round = this.#round;
    const moves = animate && !isStill();
    const leading = moves && this.#ring.leadingTo(picture);
    if (leading) {
      await this.#motion.play(ARRIVING_MILLIS / speed, leading);
    }
    if (round === this.#round) {
      this.#large = large;
      this.#draw(picture, animate, true);
      const settling = this.#ring.settling();
      await (moves ? this.#motion.play(LEAVING_MILLIS / speed, settling) : settling(1));
    }
  }

  /**
   * Shows a picture while time runs.
   *
   * @param {GroupPicture} picture
   */
  follow(picture) {
    this.stop();
    this.#draw(picture, true, isNotable(picture));
    if (isStill()) {
      this.#ring.settling()(1);
    }
  }

  /** @param {number} nanos */
  runTo(nanos) {
    if (!isStill()) {
      this.#ring.runTo(nanos);
    }
  }

  /**
   * @param {HTMLElement} part
   * @param {unknown} content
   * @param {() => (Node | string)[]} children
   */
  #fill(part, content, children) {
    const key = JSON.stringify(content);
    if (this.#shown.get(part) !== key) {
      this.#shown.set(part, key);
      part.replaceChildren(...children());
    }
  }

  /**
   * @param {GroupPicture} picture
   * @param {boolean} follows true if it comes after the one that is shown
   * @param {boolean} captions
   */
  #draw(picture, follows, captions) {
    const before = follows && this.picture || picture;
    const { nodes, calls, mistake, broken } = picture;
    this.picture = picture;
    this.root.dataset.large = this.#large || 'ring';
    this.#logs.style.setProperty('--rows', String(nodes.length));
    this.#ring.draw(picture);
    this.#fill(this.#logs, nodes.map(node => [node.up, node.role, keyFacts(node), node.entries.map(({ index, epoch, text, progress }) =>
      [index, epoch, text, progress])]), () => [logTable(picture, before, this.columns)]);
    const listed = this.#large === 'clients' ? calls : calls.slice(-FEW_CALLS);
    this.#fill(this.#calls, listed, () => (listed.length ? [callList(listed)] : []));
    this.#fill(this.#banner, [mistake, broken], () => [
      mistake ? make('p', { className: 'mistake', title: mistake.rule }, make('b', {}, 'Wrong on purpose: '), mistake.description) : '',
      broken.length ? make('p', { className: 'violated' }, make('b', {}, `✗ ${broken[0].heading}: `), broken[0].text,
        broken.length > 1 ? `. Also: ${broken.slice(1).map(each => each.law).join(', ')}.` : '.') : '',
    ]);
    this.#drawLegend(picture, follows);
    if (captions) {
      const { title, reasons } = captionOf(picture);
      // Whole sentences only; the rest is in the tooltip and in the diagram.
      const fitting = reasons.filter((_, place) => place === 0 || reasons.slice(0, place + 1).join(' ').length <= CAPTION_LETTERS).join(' ');
      this.#fill(this.#caption, [title, reasons], () => [make('b', {}, fitting || title),
        fitting && fitting.length + title.length <= CAPTION_LETTERS ? make('small', {}, title) : '']);
      this.#caption.title = [title, ...reasons].join('\n');
    }
  }

  /**
   * @param {GroupPicture} picture
   * @param {boolean} follows
   */
  #drawLegend({ messages }, follows) {
    const now = new Map(messages.map(({ text }) => messageLook(text)).map(({ kind, classes }) => [kind, classes]));
    const all = [...new Map([...follows ? this.#kinds : [], ...now])];
    const dropped = all.filter(([kind]) => !now.has(kind)).slice(0, Math.max(0, all.length - MOST_KINDS));
    this.#kinds = new Map(all.filter(each => !dropped.includes(each)).slice(0, MOST_KINDS));
    const item = (/** @type {string} */ name, /** @type {string} */ className) => make('li', {}, make('i', { className }), name);
    this.#fill(this.#legend, [...this.#kinds], () => [item('timer', 'arc'), ...[...this.#kinds].map(([kind, classes]) => item(kind, `dot ${classes}`)),
      item('committed', 'entry fixed e0'), item('not yet', 'entry e0')]);
  }
}
