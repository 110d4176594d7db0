/* The scenario that is being edited: its text, the loader's messages about it, and the choices for a run. */
const CHECK_DELAY = 150;

class Scenario {
  #engine;
  #onRun;
  #editor = null;
  #timer = 0;
  #round = 0;
  #quiet = 0;
  #name = '';

  text = '';
  /** The text as it was opened. */
  opened = '';
  /** The workload that this scenario updates, if it was made from Compose files or manifests. */
  update = '';
  /** Undefined until the present text has been checked. */
  isValid;

  constructor(engine, { onRun, onChange, onChecked }) {
    this.#engine = engine;
    this.#onRun = onRun;
    this.onChange = onChange;
    this.onChecked = onChecked;
    for (const id of ['trials', 'seed', 'compare']) {
      element(id).addEventListener('input', () => onChange());
    }
  }

  /** Name of the ready-made scenario or file that the text came from; empty once another scenario has replaced it. */
  get name() {
    return this.replaced ? '' : this.#name;
  }

  /** Whether another scenario was pasted over the opened one: the title differs, and so do most lines. */
  get replaced() {
    const [before, now] = [this.opened, this.text].map(text => text.split('\n').filter(line => line.trim()));
    const title = lines => lines.find(line => line.startsWith('scenario:'));
    const known = new Set(before);
    return title(now) !== title(before) && 2 * now.filter(line => known.has(line)).length <= now.length;
  }

  get edited() {
    return this.text !== this.opened;
  }

  get title() {
    return element('title').textContent;
  }

  /** How a command line would name this scenario. */
  get commandName() {
    return this.name && !this.edited && !/\.ya?ml$/i.test(this.name) ? this.name.split('/').at(-1)
      : fileName(this.name || this.title) + '.yaml';
  }

  get choices() {
    const [trials, seed] = [element('trials').value.trim(), element('seed').value.trim()];
    return {
      ...trials && { trials: Number(trials) },
      ...seed && { seed: Number(seed) },
      ...element('compare').checked && !element('compare-label').hidden && { compare: true },
    };
  }

  set choices({ trials = '', seed = '', compare = false } = {}) {
    element('trials').value = trials;
    element('seed').value = seed;
    element('compare').checked = compare;
  }

  /** Replaces the text in the editor; opened is the text to compare with when it was changed before. */
  open({ name = '', title = '', about = '', text, opened = text, choices = {}, update = '' }) {
    this.#name = name;
    this.update = update;
    this.opened = opened;
    this.text = text;
    this.isValid = undefined;
    this.choices = choices;
    if (this.#editor) {
      this.#editor.setText(text);
    } else {
      this.#editor = this.#createEditor(text);
    }
    this.#describe({ title: title || name, about });
    this.check();
    this.onChange();
  }

  /** Created with the first text, so that undo never ends at an empty one. */
  #createEditor(text) {
    return createEditor(element('editor'), {
      text,
      label: 'Scenario (YAML)',
      complete: (all, line, column) => this.#engine.json('complete', all, line, column),
      onChange: changed => this.#typed(changed),
      onRun: this.#onRun,
    });
  }

  /** Changes the text as if it had been typed, but leaves the check to the run that follows. */
  edit(text) {
    this.#editor.setText(text);
    clearTimeout(this.#timer);
  }

  checkIfChanged() {
    if (this.isValid === undefined) {
      this.check();
    }
  }

  focus(line, column) {
    element('editor-tab').click();
    this.#editor.focus(line, column);
  }

  #typed(text) {
    if (text === this.text) {
      return;
    }
    this.text = text;
    this.isValid = undefined;
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => this.check(), CHECK_DELAY);
    this.onChange();
  }

  /** Asks the loader, and shows what it says unless the text has changed meanwhile. */
  async check() {
    clearTimeout(this.#timer);
    const round = ++this.#round;
    const { text } = this;
    let checked = null;
    try {
      checked = await this.#engine.json('check', text);
      if (round === this.#round) {
        this.#show(checked);
      }
    } catch (error) {
      if (round === this.#round) {
        this.#show({ mistakes: [], remarks: [adviceFor(error, 'check')], unchecked: true });
      }
    }
    if (text === this.text) {
      this.isValid = checked?.mistakes.length === 0;
      this.onChecked();
    }
    return checked;
  }

  #describe({ title, about }) {
    element('title').textContent = title || 'Scenario';
    element('about').hidden = !about;
    element('about').lastElementChild.replaceChildren(...withLinks(about ?? ''));
  }

  /** @returns {string | undefined} the number of trials in the text, as of its last check */
  get fileTrials() {
    return element('trials').placeholder || undefined;
  }

  #show({ title, about, trials, variants = [], compares, mistakes, remarks = [], unchecked = false }) {
    if (title) {
      this.#describe({ title, about });
    }
    if (!mistakes.length && !unchecked) {
      element('trials').placeholder = trials;
      element('compare-label').hidden = !compares;
    }
    element('compare-label').title = compares ? `Ranks the values of ${compares} with paired tests, as drydock compare does.` : '';
    const located = mistakes.filter(mistake => mistake.line > 0);
    this.#editor.show(located);
    element('mistakes').querySelector('ul').replaceChildren(
      ...mistakes.map(mistake => make('li', { className: 'mistake' }, mistake.line > 0
        ? button(`Line ${mistake.line}: ${mistake.message}`, () => this.focus(mistake.line, mistake.column))
        : mistake.message)),
      ...remarks.map(remark => make('li', {}, remark)));
    const verdict = mistakes.length ? `${mistakes.length} ${mistakes.length === 1 ? 'mistake' : 'mistakes'}`
      : unchecked ? 'Not checked'
      : variants.length > 1 ? `Valid: ${variants.length} variants` : 'Valid';
    element('mistakes').classList.toggle('bad', unchecked || mistakes.length > 0);
    element('verdict').textContent = verdict;
    // A screen reader hears of it when the typing pauses.
    clearTimeout(this.#quiet);
    this.#quiet = setTimeout(() => {
      if (element('spoken-verdict').textContent !== verdict) {
        element('spoken-verdict').textContent = verdict;
      }
    }, 1000);
  }
}
