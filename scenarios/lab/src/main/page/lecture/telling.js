/* The words beside the picture: a page of the story with its question, a goal, or how to play. */

/** @import { Session } from './session.js' */

/**
 * @typedef {object} TellingView
 * @property {boolean} isGroup
 * @property {boolean} isRunning
 * @property {number} [now] of a service: the time at which its goal is judged, wherever the reader moves its picture
 */

const SMALLEST_PERCENT = 80;

/**
 * Returns what follows an answer.
 *
 * @param {Part} part
 * @param {number | null} chosen null if the question was skipped
 */
function explanation({ question, then = '' }, chosen) {
  const answer = chosen === null ? undefined : question?.answers[chosen];
  return [answer ? make('b', {}, answer.right ? 'Right. ' : 'Not quite. ') : '', answer?.why || then];
}

/**
 * Returns the paragraphs of a page. A saved counterexample has comments with its violation, which the verdict after them
 * repeats, and with the command that opens it; these are left out.
 *
 * @param {Part} part
 */
function paragraphsOf({ say }) {
  const verdict = say.findLast(paragraph => /^Failed\. Line \d+: /.test(paragraph));
  return !verdict ? say : say.map(paragraph => paragraph.replace(/ ?To play it, .*/, ''))
    .filter(paragraph => paragraph && (paragraph === verdict || !verdict.includes(paragraph.replace(/^[^:]*: /, ': '))));
}

export class Telling {
  root = make('div', { className: 'hall-words', role: 'region', ariaLabel: 'Story', tabIndex: 0 });
  #spoken = make('p', { className: 'unseen', role: 'status' });
  #page = make('div', { className: 'page' });
  #changed;
  #handIn;
  #shown = '';
  #hints = 0;
  /** @type {Session | null} */
  #session = null;

  /**
   * @param {() => void} changed is called after an answer
   * @param {(session: Session) => void} handIn saves the answers to the goals
   */
  constructor(changed, handIn) {
    this.#handIn = handIn;
    this.#changed = changed;
    this.root.append(this.#page, this.#spoken);
    new ResizeObserver(() => this.#fit()).observe(this.root);
  }

  /** Makes a long page smaller until it fits; one that is still too long scrolls. */
  #fit() {
    for (let percent = 100; percent >= SMALLEST_PERCENT; percent -= 4) {
      this.#page.style.setProperty('--fit', `${percent / 100}`);
      if (this.root.scrollHeight <= this.root.clientHeight) {
        break;
      }
    }
  }

  /**
   * @param {Session} session
   * @param {TellingView} view
   */
  show(session, view) {
    const { chapter, stop: { part, frame }, goal } = session;
    const reached = goal?.reachedAt.filter(each => each <= frame).length ?? 0;
    const place = `${chapter} ${part} ${session.isFork}`;
    const isNew = session !== this.#session || !this.#shown.startsWith(place);
    this.#hints = isNew ? 0 : this.#hints;
    const shown = `${place} ${part < 0 ? [reached, session.isReached, this.#hints, view.isRunning] : session.answer}`;
    if (!isNew && shown === this.#shown) {
      return;
    }
    [this.#session, this.#shown] = [session, shown];
    const focused = [...this.#page.querySelectorAll('button')].findIndex(each => each === document.activeElement);
    this.#page.replaceChildren(...part >= 0 ? this.#story(session, session.parts[part]) : goal ? this.#goal(session, goal, reached, view) : [this.#howTo(view)]);
    this.#fit();
    const news = isNew ? null : this.#page.querySelector('.then, .reached, .hint');
    this.#spoken.textContent = [...news ? [news] : this.#page.querySelectorAll('p, li')].map(each => each.textContent).join(' ');
    if (focused >= 0) {
      (!isNew && this.#page.querySelectorAll('button')[focused] || this.root).focus({ preventScroll: true });
    }
  }

  /**
   * Chooses an answer to the question that is shown, if there is one with this number, from 0.
   *
   * @param {number} chosen
   */
  answer(chosen) {
    const session = this.#session;
    if (session?.parts[session.stop.part]?.question?.answers[chosen]) {
      session.answer = chosen;
      this.#changed();
    }
  }

  /**
   * @param {Session} session
   * @param {Part} part
   */
  #story({ answer: chosen }, part) {
    const text = paragraphsOf(part).map(paragraph => make('p', {}, paragraph));
    if (!part.question) {
      return text;
    }
    const answers = part.question.answers.map(({ text: words, right }, number) => {
      const className = chosen === undefined ? '' : right ? 'right' : number === chosen ? 'wrong' : 'other';
      const choice = button('', () => this.answer(number), { className, ariaPressed: String(number === chosen) });
      choice.append(make('b', {}, className === 'right' ? '✓' : className === 'wrong' ? '✗' : String(number + 1)), ' ', make('span', {}, words));
      return make('li', {}, choice);
    });
    return [...text, make('p', { className: 'question' }, part.question.text), make('ol', { className: 'options' }, ...answers),
      make('p', { className: 'then' }, ...chosen === undefined ? [] : explanation(part, chosen))];
  }

  /**
   * @param {Session} session
   * @param {GoalState} goal
   * @param {number} reached number of conditions
   * @param {TellingView} view
   */
  #goal(session, { task, stages, hints, praise, forbidden }, reached, view) {
    const done = reached === stages.length;
    const more = () => {
      this.#hints = this.#hints % hints.length + 1;
      this.show(session, view);
    };
    const hint = this.#hints === 0 ? 'Hint' : this.#hints < hints.length ? 'Another hint' : 'First hint';
    return [
      make('p', { className: 'question' }, make('span', { className: 'turn' }, 'Your turn'), ' ', task),
      make('ol', { className: 'stages' }, ...stages.map((stage, place) => make('li', { className: place < reached ? 'done' : '' },
        make('b', { ariaLabel: place < reached ? 'Reached:' : 'Not yet:', role: 'img' }, place < reached ? '✓' : '○'), ' ', stage)),
      ...view.now === undefined ? [] : [make('li', { className: 'without' }, `Judged at ${view.now / 1e9} s`)],
      ...forbidden.length ? [make('li', { className: 'without' }, `${view.isGroup ? 'Not allowed' : 'Do not change'}: ${forbidden.join(', ')}`)] : []),
      done ? make('p', { className: 'reached' }, make('b', {}, 'Goal reached. '), praise, ' ', button('Save to hand in', () => this.#handIn(session)))
        : session.isReached ? make('p', { className: 'how' }, 'Your later steps reach the goal; › goes through them. A command here replaces them.')
          : make('div', { className: 'help' }, hints.length && (hints.length > 1 || !this.#hints) ? button(hint, more) : '',
            this.#hints ? make('p', { className: 'hint' }, hints[this.#hints - 1]) : this.#howTo(view)),
    ];
  }

  /** @param {TellingView} view */
  #howTo({ isGroup, isRunning }) {
    return make('p', { className: 'how' }, !isGroup ? 'Change the settings, and watch the queues.'
      : isRunning ? 'Click a node to crash or start it, and a link to cut or restore it. Pause to choose single steps.'
        : 'Click a node or a message to choose what happens to it, and a link to cut it.');
  }
}
