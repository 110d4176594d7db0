/* The groups of free play, and their sliders. Every setting is a word of the script, so a link or a saved file keeps it. */
import { BalanceControl } from './balance-control.js';
import { ControlQueue } from './control-queue.js';

/** @import { Lecture } from './lecture.js' */
/** @import { Session } from './session.js' */

export const FREE_GROUPS = [
  ['Raft', 'raft', 'preVote=false checkQuorum=false electionTimeout'],
  ['Multi-Paxos', 'multi-paxos', 'leaderTimeout'],
].map(([title, protocol, options]) => ({
  title,
  script: `# title: Free play: ${title}\n$ protocol ${protocol}\n$ group 5 ${options}=150ms..300ms heartbeat=50ms\n$ start\n`,
  running: true,
}));

/** Matches the lines that open a group of free play. */
const FREE_SET_UP = /^# title: Free play: .*\n\$ protocol .*\n\$ group .*\n/;
/** Each is longer than every heartbeat, as the protocols require. */
const FREE_TIMEOUTS = ['150ms..155ms', '150ms..200ms', '150ms..300ms', '300ms..600ms', '500ms..1000ms'];

/** `word` finds the value in the set-up. Loss has none, because it is a command. */
const FREE_SETTINGS = [
  { name: 'nodes', word: /(?<=\$ group )\d+/, values: [...'123456789'] },
  { name: 'election timeout', word: /(?<= electionTimeout=)\S+/, values: FREE_TIMEOUTS },
  { name: 'leader timeout', word: /(?<= leaderTimeout=)\S+/, values: FREE_TIMEOUTS },
  { name: 'heartbeat', word: /(?<= heartbeat=)\S+/, values: ['25ms', '50ms', '75ms', '100ms', '140ms'] },
  { name: 'loss', values: [0, 5, 10, 20, 30, 40, 50, 75, 100].map(percent => `${percent}%`) },
];

export class FreePlay {
  root = make('div', { className: 'free-play', role: 'group', ariaLabel: 'Settings', hidden: true });
  #queue = new ControlQueue(control => this.#apply(control));
  /** By name. @type {Record<string, {control: BalanceControl, values: string[], word?: RegExp}>} */
  #sliders = {};
  #setUp = '';
  #lecture;

  /** @param {Lecture} lecture */
  constructor(lecture) {
    this.#lecture = lecture;
    for (const { name, values, word } of FREE_SETTINGS) {
      this.root.append(this.#slider(name, values, word));
    }
  }

  /**
   * @param {string} name
   * @param {string[]} values
   * @param {RegExp} [word]
   */
  #slider(name, values, word) {
    const options = values.map(value => value.replace(/ms\.\.(?=.*ms)/, '–').replace(/ms$/, ' ms'));
    const control = new BalanceControl({ name, slider: true, options, chosen: [], locked: [] }, '', changed => this.#queue.add(changed));
    control.root.title = word ? 'A change starts a new group' : 'Share of the messages that are lost while time runs';
    this.#sliders[name] = { control, values, word };
    return control.root;
  }

  /**
   * @param {Session} session
   * @param {GroupPicture} picture
   */
  show({ parts, goal, chapters, played }, { loss }) {
    this.#setUp = !parts.length && !goal && chapters.length === 1 && FREE_SET_UP.exec(played)?.[0] || '';
    this.root.hidden = !this.#setUp;
    for (const [name, { control: { root }, values, word }] of this.#setUp ? Object.entries(this.#sliders) : []) {
      const value = word ? word.exec(this.#setUp)?.[0] : loss;
      root.hidden = !value;
      if (value && !values.includes(value)) {
        // A value that was typed gets a position of its own.
        root.replaceWith(this.#slider(name, [...values, value].sort((a, b) => parseFloat(a) - parseFloat(b)), word));
      }
      const slider = this.#sliders[name];
      slider.control.shown = slider.values.indexOf(value ?? values[0]);
      if (!this.#queue.isBusy) {
        slider.control.reset();
      }
    }
  }

  /** @param {BalanceControl} control */
  #apply({ target, chosen }) {
    const { [target]: { values, word }, loss } = this.#sliders;
    const lost = loss.control.shown > 0 ? `$ loss ${loss.values[loss.control.shown]}\n` : '';
    return word ? this.#lecture.restart(`${this.#setUp.replace(word, values[chosen])}$ start\n${lost}`) : this.#lecture.perform(`loss ${values[chosen]}`);
  }
}
