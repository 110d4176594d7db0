/* The keys of the lecture view, and the list of them. */
import { openDialog } from './dialogs.js';

/** @import { Lecture } from './lecture.js' */
/** @import { Session } from './session.js' */

const LECTURE_KEYS = {
  'PageDown, Space': 'next: show the answer, or play to the next page (a presenter\'s remote sends this)',
  'PageUp': 'back to the page before',
  '→ / ←': 'one step on or back',
  '1, 2, 3': 'choose an answer',
  'R': 'let it run, or pause',
  'Ctrl+Z': 'take your last command back',
  '↑ / ↓': 'in the command box: your earlier commands',
  'F': 'full screen',
};

export function showLectureKeys() {
  openDialog('Keys', [make('dl', {}, ...Object.entries(LECTURE_KEYS).flatMap(([keys, text]) => [make('dt', {}, make('kbd', {}, keys)), make('dd', {}, text)]))]);
}

export function toggleFullScreen() {
  return document.fullscreenElement ? document.exitFullscreen() : document.documentElement.requestFullscreen?.();
}

/**
 * @param {Lecture} lecture
 * @param {Session} session
 * @param {string} key
 * @returns {(() => unknown) | undefined}
 */
function actionOf(lecture, session, key) {
  const tells = session.parts.length > 0;
  /** @type {Record<string, () => unknown>} */
  const actions = {
    // Without a story, a remote steps through what has happened, and then starts and pauses the time.
    PageDown: () => (tells ? lecture.next() : session.place < session.lastPlace ? lecture.step(1) : lecture.toggleRunning()),
    ' ': () => (session.isOwnTurn ? lecture.toggleRunning() : lecture.next()),
    PageUp: () => (tells ? lecture.previous() : lecture.step(-1)),
    ArrowRight: () => lecture.step(1),
    ArrowLeft: () => lecture.step(-1),
    r: () => lecture.toggleRunning(),
    f: toggleFullScreen,
    '?': showLectureKeys,
    'Ctrl+z': () => lecture.undo(),
  };
  return /^[1-9]$/.test(key) ? () => lecture.answer(Number(key) - 1) : actions[key.length === 1 ? key.toLowerCase() : key];
}

/** @param {Lecture} lecture */
export function startLectureKeys(lecture) {
  addEventListener('keydown', event => {
    const target = /** @type {Element} */ (event.target);
    const key = event.ctrlKey || event.metaKey ? `Ctrl+${event.key}` : event.key;
    // A remote must work wherever the focus is.
    const isTaken = !key.startsWith('Page') && target.closest(key === ' ' ? 'input, select, button' : 'input, select');
    const action = lecture.session && !document.body.classList.contains('opening') && actionOf(lecture, lecture.session, key);
    if (action && !isTaken && !event.defaultPrevented && !event.altKey && !element('lecture').hidden && !document.querySelector('dialog[open]')) {
      event.preventDefault();
      action();
    }
  });
}
