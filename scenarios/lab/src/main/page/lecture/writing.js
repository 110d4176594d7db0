/* Edits a story in the page. Every chapter is played after each change, so that a wrong line shows at once. */
import { Refusal } from './desk.js';
import { openDialog } from './dialogs.js';

/** @import { Desk } from './desk.js' */

const TYPING_MILLIS = 400;

/**
 * Plays all chapters, and returns what to say about the story.
 *
 * @param {Desk} desk
 * @param {string} script
 * @param {string} [scenario]
 * @returns {Promise<{text: string, line: number, plays: boolean}>}
 */
async function checkStory(desk, script, scenario) {
  try {
    const warnings = [];
    let count = 1;
    for (let chapter = 1; chapter <= count; chapter++) {
      const { opened } = await desk.open(script, chapter, scenario);
      count = opened.chapters.length;
      warnings.push(...opened.warnings);
    }
    const expectations = script.match(/^\$\s*expect\b/gm)?.length ?? 0;
    const checked = expectations === 1 ? 'its expect line holds'
      : expectations ? `all ${expectations} expect lines hold` : 'it has no expect line, so its text is not checked';
    return warnings.length ? { text: `It plays, but ${warnings[0].text}`, line: warnings[0].line, plays: true }
      : { text: `It plays to its end; ${checked}.`, line: 0, plays: true };
  } catch (error) {
    return { text: adviceFor(error, 'play'), line: error instanceof Refusal ? error.line : 0, plays: false };
  }
}

/**
 * Opens the editor.
 *
 * @param {Desk} desk
 * @param {LectureSource} source
 * @param {(script: string) => unknown} apply gets a story that plays
 */
export function editStory(desk, source, apply) {
  const field = make('textarea', { value: source.script, ariaLabel: 'Text of the story', spellcheck: false, wrap: 'off', autocapitalize: 'off' });
  const numbers = make('pre', { ariaHidden: 'true' });
  const verdict = make('p', { role: 'status' });
  let [timer, wrongLine] = [0, 0];

  const number = () => {
    numbers.replaceChildren(...field.value.split('\n').map((_, place) => make(place + 1 === wrongLine ? 'mark' : 'span', {}, `${place + 1}\n`)));
    numbers.scrollTop = field.scrollTop;
  };
  const goToLine = () => {
    const lines = field.value.split('\n');
    const begin = lines.slice(0, wrongLine - 1).reduce((sum, line) => sum + line.length + 1, 0);
    field.focus();
    field.setSelectionRange(begin, begin + (lines[wrongLine - 1] ?? '').length);
    field.scrollTop = (wrongLine - 4) * parseFloat(getComputedStyle(field).lineHeight);
  };
  const check = async () => {
    const script = field.value;
    const { text, line, plays } = await checkStory(desk, script, source.scenario);
    if (script === field.value) {
      wrongLine = line;
      verdict.className = plays && !line ? 'plays' : 'fails';
      verdict.replaceChildren(line ? button(text, goToLine) : text);
      number();
    }
    return plays;
  };
  const play = async () => {
    if (await check()) {
      dialog.close('played');
      apply(field.value);
    }
  };
  const save = () => saveFile(`${fileName((source.name ?? 'story').replace(/\.txt$/, ''))}.txt`, new Blob([field.value], { type: 'text/plain' }));

  const dialog = openDialog('Edit the story', [
    make('p', { className: 'note' }, '# text · $ command · $ expect n1 leader · ? question · + right · - wrong · = why · ! task · ! goal: n2 leader · * chapter'),
    make('div', { className: 'writing' }, numbers, field), verdict,
  ], [button('Play it', play, { className: 'main' }), button('Save', save)]);
  dialog.classList.add('wide');
  dialog.addEventListener('close', () => {
    clearTimeout(timer);
    if (dialog.returnValue !== 'played' && field.value !== source.script) {
      say('Your changes were not played.', () => editStory(desk, { ...source, script: field.value }, apply), 'Go on editing');
    }
  });
  field.addEventListener('scroll', () => { numbers.scrollTop = field.scrollTop; });
  field.addEventListener('input', () => {
    verdict.className = 'stale';
    number();
    clearTimeout(timer);
    timer = setTimeout(check, TYPING_MILLIS);
  });
  field.setSelectionRange(0, 0);
  number();
  check();
}
