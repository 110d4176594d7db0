/* The first screen with the course, and the way from it, from links and from files into the lecture view. */
import { Demo } from './demo.js';
import { Desk, Refusal } from './desk.js';
import { keepInHistory } from './history.js';
import { Lecture } from './lecture.js';
import { Notebook, notebookName, piecesOf } from './notebook.js';
import { SANDBOXES } from './pictures.js';
import { Session, bareScript } from './session.js';
import { Shelf } from './shelf.js';
import { readLessonPath } from './stops.js';
import { editStory } from './writing.js';

/**
 * Says on a lesson's card how far its goals are.
 *
 * @param {ReturnType<Notebook['progress']>} goals
 */
function progressMark(goals) {
  const reached = goals.filter(goal => goal.reached || goal.onlyTick).length;
  const begun = goals.filter(goal => goal.begun && !goal.reached && !goal.onlyTick).length;
  const words = [
    reached ? `✓ ${reached} of ${goals.length} ${goals.length === 1 ? 'goal' : 'goals'}` : '',
    begun ? `${begun} ${reached ? '' : begun === 1 ? 'goal ' : 'goals '}begun` : '',
    goals.some(goal => goal.onlyTick) ? 'commands not stored' : '',
  ].filter(Boolean).join(' · ');
  return words && make('em', { className: reached ? '' : 'begun' }, words);
}

export class Lessons {
  #desk;
  #lecture;
  #all;
  #unstored = make('p', { className: 'unstored', role: 'alert' });

  shelf = new Shelf(() => localStorage, () => {
    const { problem } = this.shelf;
    this.#unstored.textContent = problem && `${problem}, so your answers end with this page. Keep them with More › Save.`;
    this.#lecture.warn(this.#unstored.textContent);
  });

  /**
   * @param {LabEngine} engine
   * @param {ReadyLesson[]} all in the order of the course
   * @param {(chapter: string) => string} scenarioOf returns the scenario that a chapter names, or ''
   */
  constructor(engine, all, scenarioOf) {
    this.#all = all;
    this.#desk = new Desk(engine, (script, chapter) => scenarioOf(piecesOf(script).find(piece => piece.chapter === chapter)?.text ?? ''));
    this.#lecture = new Lecture(this.#desk, this);
    const demo = new Demo(this.#desk);
    if (canRunLab()) {
      element('demo').replaceWith(demo.root);
    }
    element('first-lesson').addEventListener('click', () => this.#enter(all[0].name));
    element('run-scenario').addEventListener('click', () => show('results', { focus: true }));
    element('own-file').addEventListener('click', () => element('file').click());
    element('sandboxes').append(...SANDBOXES.map(({ title, ...source }) => button(title, () => {
      keepInHistory();
      this.open({ ...source });
    })));
    document.addEventListener('viewchange', () => {
      demo.follow();
      this.#list();
    });
    element('course-list').before(this.#unstored);
    addEventListener('storage', () => element('home').hidden || this.#list());
  }

  /** @param {string} name of a lesson that was chosen on the first screen */
  #enter(name) {
    keepInHistory();
    this.openReady(name);
  }

  #list() {
    element('course-list').replaceChildren(...this.#all.map(({ name, title, about, text }) => {
      const card = button('', () => this.#enter(name));
      card.dataset.name = name;
      card.append(make('strong', {}, title), make('span', {}, about), progressMark(new Notebook(this.shelf, name).progress(text)));
      return make('li', {}, card);
    }));
  }

  /**
   * Opens a script in the lecture view; one with a wrong line opens in the editor.
   *
   * @param {LectureSource} source
   * @param {boolean} [isOwn] whether the stored answers replace those of the script; by default, unless it has other ones
   */
  async open(source, isOwn) {
    element('lecture').ariaBusy = 'true';
    document.body.classList.add('opening');
    const ready = this.#all.find(({ name }) => name === source.name);
    const notebook = new Notebook(this.shelf, notebookName(source.script, this.#all));
    notebook.isOwn = isOwn ?? notebook.agreesWith(source.script);
    try {
      const session = await Session.open(this.#desk, source, notebook, ready?.text);
      await this.#lecture.open(session);
      if (isOwn === undefined && !notebook.isOwn && notebook.progress(source.script).some(goal => goal.begun)) {
        say('These answers differ from yours in this browser.', () => this.open(
          { ...source, script: session.chapters.map(each => each.unanswered).join(''), fork: undefined }, true), 'Show mine');
      } else if (!ready && session.hasAddedAnswers) {
        say('Your answers from this browser were added.');
      }
    } catch (error) {
      element('lecture').ariaBusy = 'false';
      if (error instanceof Refusal && error.line > 0 && source.fork === undefined) {
        editStory(this.#desk, source, script => this.open({ ...source, script, chapter: 1 }, false));
      } else {
        say(adviceFor(error, 'play'));
      }
    } finally {
      document.body.classList.remove('opening', 'arriving');
    }
  }

  /**
   * Shows the step of a script that the player shows. If the diagram came from here, the lesson goes on.
   *
   * @param {LectureSource} situation
   */
  showStep({ script, name, scenario, files, chapter, step }) {
    const { session, shownStep } = this.#lecture;
    const isFork = session?.isFork && bareScript(script) === session.played;
    if (!session || !isFork && script !== session.script) {
      return this.open({ script, name, scenario, files, chapter, step });
    }
    return step === shownStep ? this.#lecture.open(session) : this.open({
      name: session.source.name, script: session.script, scenario, files, chapter: session.chapter, step, fork: isFork ? script : undefined });
  }

  /**
   * Opens a ready-made lesson, with the student's answers to its goals so far.
   *
   * @param {string} name
   * @param {{chapter?: number, step?: number, within?: number}} [moment]
   */
  openReady(name, moment = {}) {
    return this.open({ name, script: this.#all.find(each => each.name === name)?.text ?? '', ...moment });
  }

  /**
   * Opens what follows "#/" in an address; false if that is no lesson.
   *
   * @param {string} path
   */
  openPath(path) {
    const { name, ...moment } = readLessonPath(path);
    const known = this.#all.some(each => each.name === name);
    if (known) {
      this.openReady(name, moment);
    }
    return known;
  }

  /**
   * Returns the lesson of the course after that of a session.
   *
   * @param {Session} session
   */
  after({ source }) {
    const place = this.#all.findIndex(({ name }) => name === source.name);
    return place < 0 ? undefined : this.#all[place + 1];
  }
}

globalThis.Lessons = Lessons;
