/* What a student has done in one lesson: the commands after each goal, and the answers to questions. Only these are stored, not
   the lesson, so they still fit when its text changes. Each goal has a key of its own, so tabs do not overwrite each other. */

/** @import { Shelf } from './shelf.js' */

/**
 * @typedef {object} GoalAnswer
 * @property {string} commands as lines of a script
 * @property {boolean} reached
 */

/**
 * @typedef {object} ScriptPiece
 * @property {string} text from one title to the next
 * @property {number} chapter from 1; 0 for what stands before the first
 * @property {string} key that of its goal within the lesson; empty without one
 * @property {string} commands those after the goal
 */

/** Earlier versions of the page stored only which goals were reached, each as NAME/CHAPTER. */
const TICKS_KEY = 'drydock-goals';
const MOST_EARLIER = 5;
const COMMAND_LINES = /^[ \t]*\$.*\r?\n?/gm;

/**
 * Returns the text of a chapter up to its goal, and the rest.
 *
 * @param {string} text
 */
function splitAtGoal(text) {
  const goal = text.search(/^!/m);
  return goal < 0 ? [text, ''] : [text.slice(0, goal), text.slice(goal)];
}

/**
 * Returns the commands after the goal of a chapter.
 *
 * @param {string} text
 */
export function commandsOfGoal(text) {
  return (splitAtGoal(text)[1].match(COMMAND_LINES) ?? []).map(line => `${line.trim()}\n`).join('');
}

/**
 * Returns a chapter with other commands after its goal.
 *
 * @param {string} text
 * @param {string} commands
 */
export function withCommands(text, commands) {
  const [setUp, goal] = splitAtGoal(text);
  const unanswered = goal.split(/^[ \t]*\$/m)[0];
  return commandsOfGoal(text) === commands ? text : setUp + unanswered + (unanswered.endsWith('\n') ? '' : '\n') + commands;
}

/**
 * @param {string} script
 * @returns {ScriptPiece[]}
 */
export function piecesOf(script) {
  /** @type {string[]} */
  const titles = [];
  return script.split(/^(?=\*)/m).map(text => {
    if (!/^[ \t]*\$/m.test(text)) {
      return { text, chapter: 0, key: '', commands: '' };
    }
    const title = /^\*(.*)/.exec(text)?.[1].trim() ?? '';
    const chapter = titles.push(title);
    const key = splitAtGoal(text)[1] && `goal/${title}/${titles.filter(each => each === title).length}`;
    return { text, chapter, key, commands: commandsOfGoal(text) };
  });
}

/**
 * Returns what decides whether an answer is right: the title, the set-up and the conditions.
 *
 * @param {string} script
 */
function essenceOf(script) {
  return piecesOf(script).flatMap(({ text, key }) => (key ? withCommands(text, '') : text).split('\n')).map(line => line.trim())
    // Answers were stored under a hash of the command's older name.
    .map(line => line.replace(/^(\$\s*)heal$/, '$1mend'))
    .filter(line => /^(# title:|[*|]|\$(?!\s*expect)|! *(goal|forbid|allow):)/.test(line)).join('\n');
}

/**
 * Returns the name under which the work on a script is stored: that of a ready-made lesson, or else a hash.
 *
 * @param {string} script
 * @param {{name: string, text: string}[]} course
 */
export function notebookName(script, course) {
  const essence = essenceOf(script);
  return course.find(({ text }) => essenceOf(text) === essence)?.name
    ?? `#${[...essence].reduce((hash, sign) => Math.imul(hash ^ sign.charCodeAt(0), 16777619), 2166136261) >>> 0}`;
}

/** @param {any} value */
const isGoalAnswer = value => typeof value?.commands === 'string' && /^(\$.*\n)*$/.test(value.commands);

export class Notebook {
  #shelf;
  #name;

  /**
   * False while the answers on show are those of a link or a file, which may be another person's. They then replace nothing,
   * and nothing is added to them, until the reader gives a command.
   */
  isOwn = true;

  /**
   * @param {Shelf} shelf
   * @param {string} name see notebookName
   */
  constructor(shelf, name) {
    this.#shelf = shelf;
    this.#name = name;
  }

  /** @param {string} key within the lesson */
  #key(key) {
    return `drydock-lesson/${this.#name}/${key}`;
  }

  /**
   * Returns the stored answer to a goal, and then those that it has replaced, the latest first.
   *
   * @param {ScriptPiece} [piece]
   * @returns {GoalAnswer[]}
   */
  #answers(piece) {
    const stored = piece?.key ? this.#shelf.read(this.#key(piece.key)) : null;
    return Array.isArray(stored) ? stored.filter(isGoalAnswer) : [];
  }

  /** @returns {unknown[]} */
  #ticks() {
    const ticks = this.#shelf.read(TICKS_KEY);
    return Array.isArray(ticks) ? ticks : [];
  }

  /**
   * True if each answer of a script is the stored one; also if it has none.
   *
   * @param {string} script
   */
  agreesWith(script) {
    return piecesOf(script).every(piece => !piece.commands || piece.commands === this.#answers(piece)[0]?.commands);
  }

  /**
   * Returns a script with the stored answers.
   *
   * @param {string} script
   * @param {number} [except] the chapter that stays as it is
   */
  filled(script, except = 0) {
    return piecesOf(script).map(piece => {
      const [stored] = this.isOwn && piece.chapter !== except ? this.#answers(piece) : [];
      return stored ? withCommands(piece.text, stored.commands) : piece.text;
    }).join('');
  }

  /**
   * Stores the answer to a goal. The one before stays if it had reached the goal, or if the new one did not start from it.
   *
   * @param {string} script with the new answer
   * @param {number} chapter
   * @param {boolean} reached
   * @param {string} [from] the commands from which the reader started
   */
  keep(script, chapter, reached, from) {
    const wasOwn = this.isOwn;
    this.isOwn = true;
    for (const piece of piecesOf(script).filter(each => each.key && (each.chapter === chapter || !wasOwn && each.commands))) {
      const { commands } = piece;
      const all = this.#answers(piece);
      const isReached = piece.chapter === chapter ? reached : all.some(each => each.commands === commands && each.reached);
      const isSuperseded = all[0]?.commands === from && piece.chapter === chapter && (isReached || !all[0]?.reached);
      const earlier = all.slice(isSuperseded ? 1 : 0).filter(each => each.commands && each.commands !== commands);
      const best = earlier.find(each => each.reached);
      this.#shelf.write(this.#key(piece.key),
        [{ commands, reached: isReached }, ...earlier.filter((each, place) => place < MOST_EARLIER || each === best)]);
    }
  }

  /**
   * Returns the stored answers to a goal that the script does not have, the latest first.
   *
   * @param {string} script
   * @param {number} chapter
   */
  others(script, chapter) {
    const piece = piecesOf(script).find(each => each.chapter === chapter);
    return this.#answers(piece).filter(({ commands }) => commands && commands !== piece?.commands);
  }

  /**
   * Returns how far each goal of a script is. `onlyTick` means that it was reached, but its commands were not stored.
   *
   * @param {string} script
   */
  progress(script) {
    return piecesOf(script).filter(piece => piece.key).map(piece => {
      const all = this.#answers(piece);
      const reached = all.some(each => each.reached);
      const onlyTick = !reached && this.#ticks().includes(`${this.#name}/${piece.chapter}`);
      return { chapter: piece.chapter, reached, onlyTick, begun: all.some(each => each.commands) };
    });
  }

  /**
   * Returns a script to hand in, in which no goal that was reached has an unfinished answer, and the chapters for which an
   * earlier answer was taken.
   *
   * @param {string} script
   */
  toHandIn(script) {
    /** @type {number[]} */
    const earlier = [];
    const text = piecesOf(script).map(piece => {
      const all = this.isOwn ? this.#answers(piece) : [];
      const reached = all.filter(each => each.reached);
      const best = reached.find(each => each.commands === piece.commands) ?? reached[0] ?? (piece.commands ? undefined : all[0]);
      if (best && best !== all[0] && best.commands !== piece.commands) {
        earlier.push(piece.chapter);
      }
      return best ? withCommands(piece.text, best.commands) : piece.text;
    }).join('');
    return { text, earlier };
  }

  /**
   * Returns the words of the answer that was chosen for a question. Words survive a change of the answers' order.
   *
   * @param {string} question
   * @returns {unknown}
   */
  choice(question) {
    return this.#shelf.read(this.#key('questions'))?.[question];
  }

  /**
   * @param {string} question
   * @param {string} words
   */
  choose(question, words) {
    this.#shelf.write(this.#key('questions'), { ...this.#shelf.read(this.#key('questions')), [question]: words });
  }

  /**
   * Removes all work on the lesson, and returns what brings it back.
   *
   * @param {string} script
   */
  forget(script) {
    const keys = ['questions', ...piecesOf(script).map(piece => piece.key).filter(Boolean)].map(key => this.#key(key));
    const before = [...keys, TICKS_KEY].map(key => ({ key, value: this.#shelf.read(key) }));
    keys.forEach(key => this.#shelf.write(key, null));
    this.#shelf.write(TICKS_KEY, this.#ticks().filter(tick => !String(tick).startsWith(`${this.#name}/`)));
    return () => before.forEach(({ key, value }) => this.#shelf.write(key, value));
  }
}
