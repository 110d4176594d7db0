/* The lecture view: one lesson or group that fills the window, and all that a teacher or student can do with it. */
import { Clock } from './clock.js';
import { Controls } from './controls.js';
import { showLink } from './dialogs.js';
import { FreePlay } from './free-play.js';
import { GroupHall } from './group.js';
import { printLesson } from './handout.js';
import { keepInHistory, markOwnWork } from './history.js';
import { showLectureKeys, startLectureKeys, toggleFullScreen } from './keys.js';
import { commandsOfGoal } from './notebook.js';
import { OTHER_HALLS } from './pictures.js';
import { isStill } from './svg.js';
import { Telling } from './telling.js';
import { editStory } from './writing.js';

/** @import { Desk } from './desk.js' */
/** @import { Lessons } from './main.js' */
/** @import { Session } from './session.js' */

/** Of a command that makes more happen, only the end is shown. */
const MOST_ANIMATED = 40;
/** The steps of the reader's own commands are shown faster than those of a story. */
const OWN_SPEED = 2;

export class Lecture {
  #desk;
  #lessons;
  #controls = new Controls(this);
  #telling = new Telling(() => this.#describe(), session => this.#handIn(session));
  #freePlay = new FreePlay(this);
  #stage = make('div', { className: 'hall-stage' });
  /** @type {GroupHall} */
  #group = new GroupHall({
    perform: command => this.perform(command),
    isRunning: () => this.#clock.isRunning,
    hold: held => (this.#clock.isRunning || !held ? this.#clock.hold(held) : this.#inTurn(() => {})),
    rules: () => ({
      forbidden: (this.session?.isOwnTurn && this.session.goal?.forbidden) || [],
      changesMembers: /^\$ administer /m.test(this.session?.script ?? ''),
    }),
  });
  /** @type {Clock} */
  #clock = new Clock(this.#group, command => this.#performInTime(command));
  /** @type {Record<string, Hall>} */
  #halls = { group: this.#group };
  /** @type {AnyPicture | null} */
  #picture = null;
  /** The place towards which steps are being played; null while none are. @type {number | null} */
  #target = null;
  /** @type {Promise<unknown>} */
  #work = Promise.resolve();
  #speed = 1;
  #warning = make('p', { className: 'unstored', role: 'alert' });
  /** The lessons with commands that are neither stored nor saved, by title. @type {Set<string>} */
  #unsaved = new Set();

  /** @type {Session | null} */
  session = null;

  /**
   * @param {Desk} desk
   * @param {Lessons} lessons
   */
  constructor(desk, lessons) {
    this.#desk = desk;
    this.#lessons = lessons;
    element('lecture').replaceChildren(this.#controls.head, this.#telling.root, this.#stage, this.#controls.foot);
    startLectureKeys(this);
    document.addEventListener('viewchange', () => (element('lecture').hidden ? this.#halt() : this.#describe()));
    this.#telling.root.append(this.#freePlay.root, this.#warning);
  }

  /** @param {string} text stays below the story; empty for none */
  warn(text) {
    this.#warning.textContent = text;
    this.#guardUnsaved();
  }

  /** Makes the browser ask before work is lost. A handler that stayed could keep the page out of the cache for Back. */
  #guardUnsaved() {
    window.onbeforeunload = this.#warning.textContent && this.#unsaved.size > 0 ? event => event.preventDefault() : null;
  }

  /** The step that is shown. */
  get shownStep() {
    return this.#picture?.step;
  }

  /** @param {Session} session */
  open(session) {
    return this.#inTurn(async () => {
      this.session = session;
      await this.#show(false);
      show('lecture', { focus: true });
      if (session.warnings.length) {
        say(`The story has a command that does nothing: ${session.warnings[0].text}`);
      }
      if (session.source.running && !isStill()) {
        this.#run();
      }
      session.source.running = false;
    });
  }

  /** Ends every movement. */
  #halt() {
    this.#target = null;
    Object.values(this.#halls).forEach(hall => hall.stop());
    return this.#clock.stop();
  }

  /**
   * Does something after all that was asked for before, whose movements it ends. A problem is shown, and gives false.
   *
   * @param {() => unknown} work
   */
  #inTurn(work) {
    const halted = this.#halt();
    element('lecture').ariaBusy = 'true';
    /** @type {Promise<boolean>} */
    const done = this.#work.then(() => Promise.all([halted, this.#halt()])).then(work).then(() => true, error => {
      say(adviceFor(error, 'play'));
      return false;
    }).finally(() => {
      element('lecture').ariaBusy = String(this.#work !== done);
      this.#describe();
    });
    this.#work = done;
    return done;
  }

  /**
   * Changes the session, and shows where it is then.
   *
   * @param {(session: Session) => unknown} change
   * @param {boolean} [animate]
   */
  #change(change, animate = false) {
    return this.#inTurn(async () => {
      if (this.session) {
        await change(this.session);
        await this.#show(animate, false);
      }
    });
  }

  /**
   * Shows the session's stop.
   *
   * @param {boolean} animate
   * @param {boolean} [waits] for the end of the movement
   */
  async #show(animate, waits = true) {
    const { session } = this;
    if (!session) {
      return;
    }
    const picture = await session.picture();
    const hall = this.#halls[picture.kind] ??= new OTHER_HALLS[picture.kind]({ perform: command => this.perform(command) });
    if (hall.root.parentNode !== this.#stage) {
      this.#stage.replaceChildren(hall.root);
    }
    element('lecture').dataset.kind = picture.kind;
    const moves = animate && picture.frame === (this.#picture?.frame ?? NaN) + 1;
    this.#picture = picture;
    // The last step of a story's set-up explains nothing.
    const isSetUp = session.place === 0 && session.parts.length > 0;
    const shown = hall.show(isSetUp ? { ...picture, steps: [], event: '' } : picture, {
      animate: moves, large: session.large, isOwnTurn: session.isOwnTurn, told: session.parts[session.stop.part]?.say.join(' '),
      speed: this.#speed * (session.isOwnTurn ? OWN_SPEED : 1) });
    if (waits) {
      await shown;
    }
    this.#describe();
  }

  /** Brings the words, the controls and the address up to date. */
  #describe() {
    const { session } = this;
    if (!session || !this.#picture) {
      return;
    }
    const { isRunning } = this.#clock;
    const { goal } = session;
    const isDone = session.isReached;
    element('lecture').classList.toggle('without-story', !session.parts.length && !goal);
    this.#telling.show(session, { isGroup: this.#picture.kind === 'group', isRunning, now: this.#picture.now });
    this.#controls.show(session, { picture: this.#picture, isRunning, isDone, next: this.#onward(session)[0] });
    this.#freePlay.show(session, /** @type {GroupPicture} */ (this.#picture));
    const { outdated } = session;
    if (outdated) {
      session.outdated = undefined;
      say(`The lesson has changed, and your stored answer no longer plays: ${outdated.reason}`, () => this.#save(session, outdated.script), 'Save it');
    }
    if (!element('lecture').hidden) {
      markOwnWork(session.notebook.isOwn && !this.#lessons.shelf.problem);
      followView(() => session.fragment());
    }
  }

  /**
   * Plays the steps up to a place. Whatever the reader does meanwhile ends that.
   *
   * @param {Session} session
   * @param {number} target
   * @param {boolean} finishes true if the end must be shown even then
   */
  async #playTo(session, target, finishes) {
    this.#target = target;
    session.place = isStill() || target - session.place > MOST_ANIMATED ? Math.max(session.place, target - 1) : session.place;
    while (this.#target === target && session.place < target) {
      session.place++;
      await this.#show(true);
    }
    const ended = this.#target === null;
    this.#target = null;
    if (ended || finishes) {
      session.place = finishes ? target : session.place;
      await this.#show(false);
    }
  }

  /**
   * Returns what the main button says and does.
   *
   * @param {Session} session
   * @returns {[string, (mayLeave: boolean) => unknown]}
   */
  #onward(session) {
    const following = this.#lessons.after(session);
    if (session.isFork) {
      return ['Back to the lesson', () => this.#change(() => session.giveBack())];
    }
    if (session.asks) {
      return ['Show the answer', () => this.#inTurn(() => { session.answer = null; })];
    }
    if (session.nextPage > session.place) {
      return ['Next', () => this.#inTurn(() => this.#playTo(session, session.nextPage, false))];
    }
    if (session.chapter < session.chapters.length) {
      return ['Next chapter', () => this.openChapter(session.chapter + 1)];
    }
    if (following) {
      return ['Next lesson', () => this.#lessons.openReady(following.name)];
    }
    return session.parts.length ? ['All lessons', mayLeave => mayLeave && this.leave()] : ['', () => this.toggleRunning()];
  }

  /**
   * Goes on. While steps are being played, it goes to their end at once.
   *
   * @param {boolean} mayLeave false for keys: one press too many must not close a story, because a remote cannot reopen it
   */
  next(mayLeave = false) {
    const target = this.#target;
    return target === null ? this.session && this.#onward(this.session)[1](mayLeave) : this.#change(session => { session.place = target; });
  }

  previous() {
    return this.#change(session => {
      if (session.previousPage < 0 && session.chapter > 1 && !session.isFork) {
        return session.openChapter(session.chapter - 1, true);
      }
      session.place = Math.max(0, session.previousPage);
      return undefined;
    });
  }

  /** @param {number} by */
  step(by) {
    return this.#change(session => { session.place = Math.max(0, Math.min(session.lastPlace, session.place + by)); }, by === 1);
  }

  /** @param {number} chapter */
  openChapter(chapter) {
    return this.#change(session => session.openChapter(chapter));
  }

  /** @param {number} speed */
  setSpeed(speed) {
    this.#speed = this.#clock.speed = speed;
  }

  /**
   * Performs a command of the reader, and shows what follows from it.
   *
   * @param {string} command
   * @returns {Promise<boolean>}
   */
  async perform(command) {
    if (this.#clock.isRunning) {
      const picture = await this.#clock.perform(command);
      this.#describe();
      return picture !== null;
    }
    return this.#inTurn(async () => {
      const { session } = this;
      await (session && this.#keepingAnswer(session, () => session.perform(command)));
      if (session && this.#picture?.kind === 'group') {
        await this.#playTo(session, session.lastPlace, true);
      } else if (session) {
        session.place = session.lastPlace;
        await this.#show(true, false);
      }
    });
  }

  /**
   * Replaces the group of free play, and offers the old one back if the reader had done something in it.
   *
   * @param {string} script
   * @returns {Promise<boolean>}
   */
  restart(script) {
    const { session } = this;
    const runs = this.#clock.isRunning;
    return this.#inTurn(async () => {
      if (!session) {
        return;
      }
      const before = session.played;
      await session.restart(script);
      await this.#show(false);
      if (/^\$ (?!protocol|group|start$|run|loss)/m.test(before)) {
        say('This started a new group.', () => this.#lessons.open({ script: before }), 'Bring the old one back');
      }
      if (runs) {
        this.#run();
      }
    });
  }

  /**
   * Changes the student's answer, and offers it back if it had reached the goal and no longer does.
   *
   * @param {Session} session
   * @param {() => Promise<void>} change
   */
  async #keepingAnswer(session, change) {
    const { chapter, isReached, chapters: { [chapter - 1]: { script } } } = session;
    await change();
    if (session.goal) {
      this.#unsaved.add(session.title);
      this.#guardUnsaved();
    }
    if (isReached && !session.isReached && !session.isFork) {
      say('This replaced your answer, which had reached the goal.', () => this.#change(() => session.replaceAnswer(chapter, commandsOfGoal(script))), 'Bring it back');
    }
  }

  /** @param {string} command */
  async #performInTime(command) {
    const { session } = this;
    if (!session) {
      return null;
    }
    try {
      const before = session.isReached;
      await this.#keepingAnswer(session, () => session.perform(command));
      session.place = session.lastPlace;
      this.#picture = await session.picture();
      if (session.isReached && !before) {
        this.#change(() => {});
      }
      return /** @type {GroupPicture} */ (this.#picture);
    } catch (error) {
      say(adviceFor(error, 'play'));
      return null;
    } finally {
      setTimeout(() => this.#describe());
    }
  }

  #run() {
    if (this.#picture?.kind === 'group' && !element('lecture').hidden) {
      this.#clock.start();
    }
  }

  toggleRunning() {
    const hall = this.#halls[this.#picture?.kind ?? 'group'];
    if (hall.toggle) {
      return hall.toggle();
    }
    const runs = !this.#clock.isRunning;
    return this.#inTurn(async () => {
      if (runs) {
        await this.#show(false);
        this.#run();
      }
    });
  }

  /** Lets a client write to the leader, or else to the first node that is up. */
  write() {
    const choice = this.#group.picture?.choices.find(({ command }) => command.startsWith('write '));
    return choice && this.perform(choice.command);
  }

  undo() {
    return this.#change(async session => {
      if (session.canUndo) {
        await session.perform('undo');
        session.place = session.lastPlace;
      }
    });
  }

  /** Goes to the list of lessons. */
  async leave() {
    keepInHistory(await this.session?.fragment());
    show('home', { focus: true });
  }

  async share() {
    showLink(await this.session?.fragment() ?? '');
  }

  openDiagram() {
    return this.#inTurn(async () => {
      const { session } = this;
      keepInHistory(await session?.fragment());
      return session && openPlayer({
        script: session.isFork ? session.played : session.script,
        chapter: session.isFork ? 1 : session.chapter,
        name: session.script === session.original && !session.isFork ? session.source.name : undefined,
        title: session.title,
        scenario: session.source.scenario,
        step: this.shownStep,
      });
    });
  }

  /**
   * @param {Session} session
   * @param {string} script
   */
  #save(session, script) {
    const name = `${fileName((session.source.name ?? session.title).replace(/\.txt$/, ''))}.txt`;
    saveFile(name, new Blob([script], { type: 'text/plain' }));
    return name;
  }

  /** @param {Session} session */
  #handIn(session) {
    const { text, earlier } = session.notebook.toHandIn(session.script);
    const name = this.#save(session, text);
    this.#unsaved.delete(session.title);
    this.#guardUnsaved();
    const lost = session.notebook.isOwn ? session.notebook.progress(text).filter(goal => goal.onlyTick) : [];
    say([`Saved as ${name}.`,
      ...earlier.map(chapter => `For chapter ${chapter}, it has your earlier answer, which reached the goal.`),
      ...lost.map(({ chapter }) => `Reach the goal of chapter ${chapter} again: an older page stored its tick, but not your commands.`)].join(' '));
  }

  /** @param {Session} session */
  async #forget(session) {
    const { name, scenario, files } = session.source;
    const source = { name, scenario, files, script: session.chapters.map(chapter => chapter.unanswered).join('') };
    const bringBack = session.notebook.forget(source.script);
    await this.#lessons.open(source);
    say('Your answers in this lesson are forgotten.', () => {
      bringBack();
      return this.#lessons.open(source);
    }, 'Bring them back');
  }

  /**
   * Returns what the menu offers, by name.
   *
   * @returns {Record<string, () => unknown>}
   */
  tasks() {
    const { session } = this;
    if (!session) {
      return {};
    }
    const script = () => (session.isFork ? session.played : session.script);
    /** @param {string} commands */
    const replace = commands => () => this.#change(() => this.#keepingAnswer(session, () => session.replaceAnswer(session.chapter, commands)));
    const others = session.goal ? session.notebook.others(session.script, session.chapter) : [];
    const tells = session.parts.length > 0;
    const edit = () => editStory(this.#desk, { ...session.source, script: script() }, text => this.#lessons.open({
      ...session.source, script: text, chapter: 1, stop: undefined, step: undefined, within: undefined, fork: undefined, running: false }, false));
    return {
      ...session.chapters.some(chapter => chapter.hasGoal) && !session.isFork
        ? { 'Save with my answers to the goals': () => this.#handIn(session) } : { 'Save as a script': () => this.#save(session, script()) },
      ...session.goal?.commands ? { 'Start the goal over': replace('') } : {},
      ...Object.fromEntries(others.map(({ commands, reached }, place) => [
        `Bring back earlier answer ${others.length - place} (${reached ? 'reached the goal' : 'unfinished'})`, replace(commands)])),
      ...tells && session.notebook.isOwn ? { 'Forget my answers in this lesson': () => this.#forget(session) } : {},
      [tells ? 'Edit the story' : 'Write a story from this']: () => this.#inTurn(edit),
      ...tells ? {
        'Print the questions': () => this.#inTurn(() => printLesson(this.#desk, session, false)),
        'Print all, with answers': () => this.#inTurn(() => printLesson(this.#desk, session, true)),
      } : {},
      ...document.fullscreenEnabled ? { 'Full screen': toggleFullScreen } : {},
      Keys: showLectureKeys,
    };
  }

  /** @param {number} chosen from 0 */
  answer(chosen) {
    this.#telling.answer(chosen);
  }
}
