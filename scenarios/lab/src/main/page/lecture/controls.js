/* The bars above and below the lecture view. */
import { takeCommands } from './command-box.js';
import { chooseFrom } from './menu.js';

/** @import { Lecture } from './lecture.js' */
/** @import { MenuItem } from './menu.js' */
/** @import { Session } from './session.js' */

const SPEEDS = { '½×': 0.5, '1×': 1, '2×': 2, '4×': 4 };

/**
 * Keeps a button focusable while it does nothing.
 *
 * @param {HTMLElement} control
 * @param {boolean} enabled
 */
function enable(control, enabled) {
  control.ariaDisabled = String(!enabled);
}

/**
 * @param {HTMLElement} part
 * @param {string} text
 */
function setText(part, text) {
  if (part.textContent !== text) {
    part.textContent = text;
  }
}

export class Controls {
  title = make('h2', { id: 'lecture-title', tabIndex: -1 });
  #chapters = make('select', { ariaLabel: 'Chapter' });
  #place = make('span', { className: 'place' });
  #typed = make('input', { ariaLabel: 'Command', autocomplete: 'off', spellcheck: false, autocapitalize: 'off' });
  #buttons;
  #form;

  /** @param {Lecture} lecture */
  constructor(lecture) {
    const speed = make('select', { ariaLabel: 'Speed', onchange: () => lecture.setSpeed(Number(speed.value)) },
      ...Object.entries(SPEEDS).map(([name, value]) => make('option', { value, selected: value === 1 }, name)));
    this.#buttons = {
      diagram: button('Diagram', () => lecture.openDiagram(), { title: 'All messages over time' }),
      more: button('More', () => this.#more(lecture), { ariaHasPopup: 'dialog' }),
      back: button('‹', () => lecture.step(-1), { ariaLabel: 'One step back', title: 'One step back (←)' }),
      on: button('›', () => lecture.step(1), { ariaLabel: 'One step on', title: 'One step on (→)' }),
      run: button('', () => lecture.toggleRunning(), { className: 'run' }),
      deliver: button('Deliver all', () => lecture.perform('deliver')),
      write: button('Write', () => lecture.write(), { title: 'A client writes to the leader' }),
      undo: button('Undo', () => lecture.undo()),
      next: button('', () => lecture.next(true), { className: 'main' }),
    };
    const { diagram, more, back, on, run, deliver, write, undo, next } = this.#buttons;
    this.#form = make('form', {}, this.#typed);
    takeCommands(this.#form, this.#typed, command => lecture.perform(command));
    this.#chapters.addEventListener('change', () => lecture.openChapter(this.#chapters.selectedIndex + 1));
    this.head = make('header', { className: 'hall-head' }, button('‹ Lessons', () => lecture.leave()), this.title, this.#chapters,
      make('div', { className: 'actions' }, diagram, button('Share', () => lecture.share()), more));
    this.foot = make('footer', { className: 'hall-foot' }, make('div', { className: 'steps' }, back, on), this.#place,
      make('div', { className: 'own' }, run, speed, deliver, write, undo, this.#form), next);
  }

  /** @param {Lecture} lecture */
  async #more(lecture) {
    const tasks = lecture.tasks();
    const chosen = await chooseFrom(this.#buttons.more, 'More', Object.keys(tasks).map(name => /** @type {MenuItem} */ ([name, name])));
    await tasks[chosen]?.();
  }

  /**
   * @param {Session} session
   * @param {{picture: AnyPicture, isRunning: boolean, next: string, isDone: boolean}} view
   */
  show(session, { picture, isRunning, next, isDone }) {
    const { chapters, chapter, parts, stop, isOwnTurn } = session;
    const group = picture.kind === 'group' ? /** @type {GroupPicture} */ (picture) : null;
    const buttons = this.#buttons;
    setText(this.title, session.isFork ? `Your version of “${session.title}”` : session.title);
    const names = chapters.map((each, place) => `${place + 1}. ${each.title}`);
    if (names.join('') !== this.#chapters.textContent) {
      this.#chapters.replaceChildren(...names.map(name => make('option', {}, name)));
    }
    this.#chapters.selectedIndex = chapter - 1;
    this.#chapters.hidden = chapters.length < 2;
    const page = isOwnTurn ? '' : `Page ${stop.part + 1} of ${parts.length}`;
    setText(this.#place, group && isRunning ? `${(group.nanos / 1e9).toFixed(2)} s` : [page, group && `step ${picture.step}`].filter(Boolean).join(' · '));
    enable(buttons.back, session.place > 0);
    enable(buttons.on, session.place < session.lastPlace);
    enable(buttons.undo, session.canUndo);
    enable(buttons.deliver, Boolean(group?.messages.length));
    setText(buttons.run, isRunning ? 'Pause' : 'Let it run');
    setText(buttons.next, next);
    buttons.next.hidden = next === '';
    buttons.next.classList.toggle('main', !session.asks && (!session.goal || !isOwnTurn || isDone));
    buttons.run.classList.toggle('main', next === '');
    this.#typed.placeholder = group?.protocol === 'two-phase-commit' ? '$ deliver n1 n2' : '$ write n1 x=1';
    buttons.diagram.hidden = !group;
    buttons.run.hidden = !group || Boolean(isOwnTurn && session.goal?.forbidden.includes('run'));
    buttons.undo.hidden = !isOwnTurn;
    buttons.deliver.hidden = this.#form.hidden = !group || !isOwnTurn;
    buttons.write.hidden = !isOwnTurn || group?.protocol === 'two-phase-commit' || !group?.choices.some(({ command }) => command.startsWith('write '));
  }
}
