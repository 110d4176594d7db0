/* The picture of a group: the ring, all logs, the clients, and the reason for the last step. */
import { MOST_CALLS, callList, historyChart } from './calls.js';
import { captionOf, disksCaption, isNotable, marksCaption } from './caption.js';
import { keyFacts, messageLook, plainLook, writtenBy } from './facts.js';
import { logTable } from './logs.js';
import { judged } from './marks.js';
import { chooseFrom, messageItems, nodeItems } from './menu.js';
import { Ring } from './ring.js';
import { quorumsOf } from './surroundings.js';
import { Motion, isStill } from './svg.js';

/** @import { MenuItem } from './menu.js' */

const [ARRIVING_MILLIS, LEAVING_MILLIS] = [380, 320];
/** Unless the story makes the clients large, only the last calls are listed. */
const FEW_CALLS = 2;
const CAPTION_LETTERS = 190;
const MOST_KINDS = 4;
/** Protocols without a log have another picture, unless the story chooses one. @type {Record<string, string>} */
const USUAL_PICTURES = { 'abd': 'quorums', 'two-phase-commit': 'copies' };
const NARROW_WINDOW = matchMedia('screen and (max-width: 699px)');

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
  #isOwnTurn = false;
  #told = '';
  #showsIdle = false;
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
    new ResizeObserver(() => this.root.dataset.large === 'copies' && this.#redraw()).observe(this.root);
  }

  #redraw() {
    if (this.picture) {
      this.#draw(this.picture, true, true);
      this.#ring.settling()(1);
    }
  }

  /**
   * Returns a picture without the messages that its counterexample never delivers, unless the reader wants them.
   *
   * @param {GroupPicture} picture
   */
  #thinned(picture) {
    return this.#showsIdle ? picture : { ...picture, messages: picture.messages.filter(flight => !flight.idle) };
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
  async show(picture, { animate, large, speed, isOwnTurn = false, told = '' }) {
    this.stop();
    const round = this.#round;
    const moves = animate && !isStill();
    const isHidden = /^(history|marks)$/.test(large) && !isOwnTurn;
    const rests = isHidden && JSON.stringify(picture.calls.map(call => call.answered)) === JSON.stringify(this.picture?.calls.map(call => call.answered));
    const leading = moves && !isHidden && this.#ring.leadingTo(this.#thinned(picture));
    if (leading) {
      await this.#motion.play(ARRIVING_MILLIS / speed, leading);
    }
    if (round === this.#round) {
      [this.#large, this.#isOwnTurn, this.#told] = [large, isOwnTurn, told];
      this.#draw(picture, animate, true);
      const settling = this.#ring.settling();
      await (moves && !rests ? this.#motion.play((LEAVING_MILLIS + (isHidden ? ARRIVING_MILLIS : 0)) / speed, settling) : settling(1));
    }
  }

  /**
   * Shows a picture while time runs.
   *
   * @param {GroupPicture} picture
   */
  follow(picture) {
    this.stop();
    this.#isOwnTurn = true;
    this.#draw(picture, true, isNotable(picture) || this.root.dataset.large === 'copies');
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
    const { nodes, calls, mistake } = picture;
    // A lesson names its mistake anyway, so its banner is for the harm.
    const broken = picture.broken.filter(each => !mistake || !each.isCause);
    this.picture = picture;
    const chosen = this.#large || (USUAL_PICTURES[picture.protocol] ?? 'ring');
    const hasHistory = /^(history|marks|quorums)$/.test(chosen);
    // The reader needs the nodes, to click them.
    const large = /^(history|marks)$/.test(chosen) && this.#isOwnTurn ? (picture.protocol === 'abd' ? 'quorums' : 'clients') : chosen;
    const hasDisks = large === 'copies' || large === 'quorums';
    this.root.dataset.large = large;
    this.root.classList.toggle('coloured', calls.some(call => valueColour(writtenBy(call))));
    this.#logs.style.setProperty('--rows', String(nodes.length));
    this.#ring.draw(this.#thinned(picture), !hasDisks ? 'ring' : large === 'quorums' ? 'square' : NARROW_WINDOW.matches ? 'tall' : 'wide');
    this.#fill(this.#logs, nodes.map(node => [node.up, node.role, keyFacts(node), node.entries.map(({ index, epoch, text, progress }) =>
      [index, epoch, text, progress])]), () => [logTable(picture, before, this.columns)]);
    const listed = calls.slice(large === 'clients' ? -MOST_CALLS : -FEW_CALLS);
    this.#fill(this.#calls, hasHistory ? [chosen, calls] : listed,
      () => (hasHistory ? [historyChart(picture, chosen !== 'history')] : listed.length ? [callList(listed)] : []));
    // Rules and laws of a log are worded in terms and entries, which this picture leaves out.
    const isBrief = large === 'copies' && nodes.some(node => node.entries.length);
    const isExplained = broken.length > 0 && (this.#told.includes(broken[0].text) || (hasHistory && judged(picture).wrong.length > 0));
    this.#fill(this.#banner, [mistake, broken, isBrief, isExplained], () => [
      mistake ? make('p', { className: 'mistake', title: isBrief ? mistake.description : mistake.rule }, make('b', {}, 'Wrong on purpose: '),
        isBrief ? 'one rule of the protocol is switched off.' : mistake.description) : '',
      !broken.length ? '' : isBrief || isExplained ? make('p', { className: 'violated', title: `${broken[0].heading}: ${broken[0].text}` },
        make('b', {}, `✗ ${isBrief ? 'A guarantee is broken' : broken[0].heading}.`))
        : make('p', { className: 'violated' }, make('b', {}, `✗ ${broken[0].heading}: `), broken[0].text,
          broken.length > 1 ? `. Also: ${broken.slice(1).map(each => each.law).join(', ')}.` : '.'),
    ]);
    this.#drawLegend(picture, follows, large);
    if (captions) {
      const { title, reasons } = large === 'history' ? { title: '', reasons: [] }
        : (large === 'marks' ? marksCaption : hasDisks ? disksCaption : captionOf)(picture);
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
   * @param {string} large
   */
  #drawLegend(picture, follows, large) {
    const hasDisks = large === 'copies' || large === 'quorums';
    const now = new Map(this.#thinned(picture).messages.map(({ text }) => (hasDisks ? plainLook(text, picture) : messageLook(text)))
      .map(({ kind, classes }) => [kind, classes]));
    const all = [...new Map([...follows ? this.#kinds : [], ...now])];
    const dropped = all.filter(([kind]) => !now.has(kind)).slice(0, Math.max(0, all.length - MOST_KINDS));
    this.#kinds = new Map(all.filter(each => !dropped.includes(each)).slice(0, MOST_KINDS));
    const item = (/** @type {string[]} */ [name, className]) => make('li', {}, make('i', { className }), name);
    const quorums = large === 'quorums' ? quorumsOf(picture).map(({ call, className, nodes }) =>
      [`${nodes.length > picture.nodes.length / 2 ? 'quorum of' : 'reached by'} client ${call.client}`, className]) : [];
    const kinds = [...this.#kinds].map(([kind, classes]) => [kind, `dot ${classes}`]);
    const [left, right] = large === 'history' || large === 'marks'
      ? [[['write', 'call'], ['read', 'call reply'], ...large === 'marks' ? [['mark: the instant at which a call takes effect', 'diamond']] : []], []]
      : hasDisks ? [kinds, quorums] : [[['timer', 'arc'], ...kinds], [['committed', 'entry fixed e0'], ['not yet', 'entry e0']]];
    const idle = picture.messages.filter(flight => flight.idle).length;
    const toggle = () => {
      this.#showsIdle = !this.#showsIdle;
      this.#redraw();
      this.#legend.querySelector('button')?.focus();
    };
    this.#fill(this.#legend, [left, right, idle, this.#showsIdle], () => [...left.map(item),
      make('li', { className: 'between' }, idle ? button(`${this.#showsIdle ? 'Hide' : 'Show'} ${idle} undelivered`, toggle,
        { title: 'Messages that this counterexample never delivers' }) : ''), ...right.map(item)]);
  }
}
