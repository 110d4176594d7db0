/* Where a reader is in a lesson, with all that they have done in it. Nothing here draws. */
import { Refusal } from './desk.js';
import { commandsOfGoal, piecesOf, withCommands } from './notebook.js';
import { lessonFragment, placeOfFrame, placeOfStep, stopAt, stopsOf } from './stops.js';

/** @import { ChapterPlay, Desk } from './desk.js' */
/** @import { Notebook } from './notebook.js' */

/**
 * Returns the commands of a script without its text.
 *
 * @param {string} script
 */
export function bareScript(script) {
  return script.split('\n').filter(line => /^[$|]/.test(line) && !/^\$\s*expect\b/.test(line)).map(line => `${line}\n`).join('');
}

/**
 * Plays a chapter with the stored answers. An answer that the lesson no longer allows is set aside, and returned with the reason.
 *
 * @param {Desk} desk
 * @param {Notebook} notebook
 * @param {{script: string, chapter?: number, scenario?: string}} source
 * @returns {Promise<{play: ChapterPlay, outdated?: {script: string, reason: string}}>}
 */
async function playWithAnswers(desk, notebook, { script: given, chapter = 1, scenario }) {
  const script = notebook.filled(given);
  try {
    return { play: await desk.open(script, chapter, scenario) };
  } catch (error) {
    const pieces = piecesOf(script);
    if (!(error instanceof Refusal) || !notebook.isOwn || !pieces.some(piece => piece.chapter === chapter && piece.commands)) {
      throw error;
    }
    const unanswered = pieces.map(piece => (piece.chapter === chapter ? withCommands(piece.text, '') : piece.text)).join('');
    const play = await desk.open(unanswered, chapter, scenario);
    notebook.keep(script, chapter, false);
    notebook.keep(unanswered, chapter, false);
    return { play, outdated: { script, reason: error.message } };
  }
}

export class Session {
  #desk;
  /** The play of the chapter; while the reader has taken over, of their version. */
  #play;
  /** The chapter as the lesson has it. */
  #opened;
  #stops;
  /** The stop of the lesson at which the reader took over; null unless they have. @type {number | null} */
  #left = null;
  #pictureLeft = '';
  /** The questions whose answer was shown without a choice. @type {Set<string>} */
  #skipped = new Set();

  place = 0;
  /** A stored answer that no longer plays, until it has been reported. @type {{script: string, reason: string} | undefined} */
  outdated;
  /** True if it was opened with stored answers that its source does not have. */
  hasAddedAnswers = false;

  /**
   * @param {Desk} desk
   * @param {LectureSource} source
   * @param {ChapterPlay} play
   * @param {Notebook} notebook
   * @param {string} [original] the text of the ready-made lesson with this name
   */
  constructor(desk, source, play, notebook, original) {
    this.#desk = desk;
    this.#play = play;
    this.#opened = play.opened;
    this.#stops = stopsOf(play.opened.story.parts, play.state.lastFrame, play.state.goal);
    this.source = source;
    this.notebook = notebook;
    this.original = original;
    this.chapter = source.chapter ?? 1;
    this.chapters = play.opened.chapters;
  }

  /**
   * Opens a lesson at the moment that the source names.
   *
   * @param {Desk} desk
   * @param {LectureSource} source
   * @param {Notebook} notebook
   * @param {string} [original]
   */
  static async open(desk, source, notebook, original) {
    const { play, outdated } = await playWithAnswers(desk, notebook, source);
    const session = new Session(desk, source, play, notebook, original);
    const added = piecesOf(source.script).filter(({ chapter, commands }) => commands !== commandsOfGoal(session.chapters[chapter - 1]?.script ?? ''));
    session.outdated = outdated;
    session.hasAddedAnswers = added.length > 0;
    session.#confirm();
    if (source.fork !== undefined) {
      session.#fork(await desk.open(source.fork, 1, source.scenario), 0);
    }
    const atEnd = source.step === undefined && (session.isFork || !session.parts.length);
    const place = source.stop ?? (atEnd ? Infinity : placeOfStep(session.#stops, session.#play.opened.steps, source.step ?? 0, source.within ?? 0));
    session.place = Math.max(0, Math.min(session.lastPlace, place));
    if (session.goal && session.isOwnTurn && added.some(({ chapter }) => chapter === session.chapter)) {
      session.place = session.lastPlace;
    }
    return session;
  }

  get title() {
    return this.#opened.story.title || this.source.name || 'Your own group';
  }

  get warnings() {
    return this.#opened.warnings;
  }

  get isFork() {
    return this.#left !== null;
  }

  get parts() {
    return this.isFork ? [] : this.#opened.story.parts;
  }

  get goal() {
    return this.isFork ? null : this.#play.state.goal;
  }

  get stop() {
    return stopAt(this.#stops, this.place);
  }

  get lastPlace() {
    return placeOfFrame(this.#stops, this.#play.state.lastFrame);
  }

  /** True where the reader decides what happens. */
  get isOwnTurn() {
    return this.stop.part < 0;
  }

  get isReached() {
    return this.goal !== null && this.goal.reachedAt.length === this.goal.stages.length;
  }

  /** True if the reader has a command that can be taken back. */
  get canUndo() {
    return this.isOwnTurn && (this.goal?.commands ?? 1) > 0;
  }

  /** The picture that the story has made large; during a goal, its last choice. The reader's own version keeps it. */
  get large() {
    return (this.parts[this.stop.part] ?? this.parts.at(-1))?.picture ?? (this.isFork ? this.#pictureLeft : '');
  }

  /** The question of this page, as the notebook knows it. */
  get #question() {
    return `${this.chapters[this.chapter - 1].title}: ${this.parts[this.stop.part]?.question?.text}`;
  }

  /** The answer to the question of this page: its number, null if it was skipped, undefined while it is open. */
  get answer() {
    const words = this.notebook.choice(this.#question);
    const chosen = this.parts[this.stop.part]?.question?.answers.findIndex(({ text }) => text === words) ?? -1;
    return chosen >= 0 ? chosen : this.stop.begins && !this.#skipped.has(this.#question) ? undefined : null;
  }

  set answer(chosen) {
    const words = this.parts[this.stop.part]?.question?.answers[chosen ?? -1]?.text;
    if (words === undefined) {
      this.#skipped.add(this.#question);
    } else {
      this.notebook.choose(this.#question, words);
    }
  }

  get asks() {
    return Boolean(this.parts[this.stop.part]?.question) && this.answer === undefined;
  }

  /** The place at which the next page begins; the last one if none does. A goal's page shows the answer so far. */
  get nextPage() {
    const found = this.#stops.findIndex((stop, place) => place > this.place && stop.begins);
    if (this.goal && found === this.#stops.length - 1) {
      return this.lastPlace;
    }
    return found < 0 ? Math.max(this.place, this.#stops.length - 1) : found;
  }

  /** The place at which this page began, or else the one before; -1 at the very beginning. */
  get previousPage() {
    return this.#stops.findLastIndex((stop, place) => place < this.place && stop.begins);
  }

  /** The whole lesson, with the student's commands after its goals. Another tab may have given those of the other chapters. */
  get script() {
    return this.notebook.filled(this.chapters.map(chapter => chapter.script).join(''), this.chapter);
  }

  /** What is played now, as a script of one chapter. */
  get played() {
    return this.isFork ? bareScript(this.#play.state.script) : this.#play.state.script;
  }

  picture() {
    return this.#play.picture(this.stop.frame);
  }

  /**
   * @param {number} chapter from 1
   * @param {boolean} [atEnd]
   */
  async openChapter(chapter, atEnd = false) {
    const { play, outdated } = await playWithAnswers(this.#desk, this.notebook, { ...this.source, script: this.script, chapter });
    this.outdated = outdated;
    this.#enter(play, chapter, atEnd);
    this.#confirm();
  }

  /**
   * @param {ChapterPlay} play
   * @param {number} chapter
   * @param {boolean} atEnd
   */
  #enter(play, chapter, atEnd) {
    [this.#play, this.#opened, this.#left, this.chapter, this.chapters] = [play, play.opened, null, chapter, play.opened.chapters];
    this.#stops = stopsOf(play.opened.story.parts, play.state.lastFrame, play.state.goal);
    this.place = atEnd || !this.parts.length ? this.lastPlace : 0;
  }

  /** Stores whether the student's answer reaches the goal, which only a play of its chapter can tell. */
  #confirm() {
    if (this.notebook.isOwn && this.goal?.commands) {
      this.notebook.keep(this.script, this.chapter, this.isReached);
    }
  }

  /** Leaves the reader's version for the place in the lesson at which it began. */
  async giveBack() {
    const place = this.#left ?? 0;
    await this.openChapter(this.chapter);
    this.place = place;
  }

  /**
   * Puts another answer in place of a chapter's, and goes to its end.
   *
   * @param {number} chapter
   * @param {string} commands
   */
  async replaceAnswer(chapter, commands) {
    const script = piecesOf(this.script).map(piece => (piece.chapter === chapter ? withCommands(piece.text, commands) : piece.text)).join('');
    this.#enter(await this.#desk.open(script, chapter, this.source.scenario), chapter, true);
    this.notebook.keep(script, chapter, this.isReached);
  }

  /** @param {string} script of one chapter, which takes the place of all that was played */
  async restart(script) {
    this.#enter(await this.#desk.open(script, 1), 1, true);
  }

  /**
   * @param {ChapterPlay} play
   * @param {number} left
   */
  #fork(play, left) {
    this.#pictureLeft = this.large;
    this.#play = play;
    this.#left = left;
    this.#stops = stopsOf([], play.state.lastFrame, null);
  }

  /**
   * Performs a command at this stop. In the middle of a story, that begins the reader's own version, and the lesson stays as
   * it is. The place is then that of the same frame, from which the new ones follow.
   *
   * @param {string} command
   */
  async perform(command) {
    const { frame } = this.stop;
    await this.#play.perform(frame, command);
    if (!this.isOwnTurn && frame !== this.#opened.goal?.from) {
      this.#fork(this.#play, this.place);
    } else if (!this.isFork) {
      const from = commandsOfGoal(this.chapters[this.chapter - 1].script);
      this.chapters[this.chapter - 1].script = this.#play.state.script;
      if (this.goal) {
        this.notebook.keep(this.script, this.chapter, this.isReached, from);
      }
    }
    this.place = Math.min(placeOfFrame(this.#stops, frame), this.lastPlace);
  }

  /** Returns the address of this moment. */
  async fragment() {
    const { name, scenario, files } = this.source;
    const { chapter, place, script } = this;
    if (name && !this.isFork && script === this.original) {
      const { steps } = this.#opened;
      const step = steps[this.stop.frame];
      return lessonFragment({ name, chapter, step, within: place - placeOfStep(this.#stops, steps, step, 0) });
    }
    return packed('l', { name, script, scenario, files, chapter, stop: place, fork: this.isFork ? this.played : undefined });
  }
}
