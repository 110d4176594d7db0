/* The runs of this visit, with their key figures side by side, and the answer, the picture and the report of one of them. */

/** The report with frame.js in front. */
async function framed(html, served = false) {
  const start = (await html.slice(0, 500).text()).indexOf('<head>') + 6;
  const script = make('script', frameScript.src ? { src: frameScript.src } : { textContent: frameScript.textContent });
  script.toggleAttribute('data-served', served);
  return new Blob([html.slice(0, start), script.outerHTML, html.slice(start)], { type: 'text/html' });
}

class Results {
  #runs = [];
  #shown = null;
  /** The page that the frame has. */
  #framed = null;

  /** Calls restore(run) to edit the scenario of a run again, and apply(run, set) with the settings of a cure in its report. */
  constructor(restore, apply) {
    addEventListener('message', ({ source, data }) => {
      if (source === element('report').contentWindow && data?.applyCure && this.#shown) {
        apply(this.#shown, data.applyCure);
      }
    });
    element('full').addEventListener('toggle', () => this.#frame());
    element('report-alone').addEventListener('click', () => open(URL.createObjectURL(this.#shown.page)));
    element('report-print').addEventListener('click', () => this.print());
    element('restore').addEventListener('click', () => restore(this.#shown));
    element('wide').addEventListener('click', () => {
      const wide = document.body.classList.toggle('full');
      element('wide').setAttribute('aria-pressed', wide);
    });
    for (const each of document.querySelectorAll('[data-save]')) {
      each.addEventListener('click', () => this.#save(each.dataset.save));
    }
    addEventListener('keydown', event => {
      if (event.key === 'p' && (event.ctrlKey || event.metaKey) && this.#shown && !element('results').hidden) {
        event.preventDefault();
        this.print();
      }
    });
  }

  get isEmpty() {
    return !this.#runs.length;
  }

  print() {
    const ask = () => element('report').contentWindow.postMessage('print', '*');
    element('full').open = true;
    if (this.#frame()) {
      element('report').addEventListener('load', ask, { once: true });
    } else {
      ask();
    }
  }

  #before(run) {
    return this.#runs.find(each => each.name === run.name);
  }

  /** The text with which that of a run is compared. */
  textBefore(run) {
    return this.#before(run)?.text ?? run.opened;
  }

  #changes(run) {
    const before = this.#before(run);
    return [
      ...run.edits ?? [],
      ...choiceChanges(before ?? { ...run, choices: {} }, run),
      ...run.stopped ? [`stopped after ${run.done} of ${run.all} trials`] : [],
    ];
  }

  /** Adds a run: {name, opened, text, edits, choices, fileTrials, html, head, measures, record, stopped, done, all, answer, picture, inherited}. */
  async add(run) {
    Object.assign(run, {
      number: this.#runs.length + 1,
      before: this.#before(run),
      figures: figuresOf(run.head, run.measures),
      changes: this.#changes(run),
      page: await framed(run.html, run.served),
    });
    delete run.head;
    this.#runs.unshift(run);
    this.showRun(run);
    return run;
  }

  /** Gives a run the files that have its cures. */
  async revise(run, { html, record, hasCure }) {
    Object.assign(run, { html, record, page: await framed(html) });
    if (run === this.#shown) {
      element('full').open ||= hasCure;
      this.showRun(run);
    }
  }

  showRun(run) {
    element('full').open ||= Boolean(run.served);
    this.#show(run);
    this.#lead(run.figures.title, run.changes, run.answer ?? '');
    this.#draw(run.picture ?? '', `Run ${run.number}, ${run.done} ${run.done === 1 ? 'trial' : 'trials'}.`
      + (run.inherited && run.figures.state === 'broken' ? ' It does not meet all expectations of the original; see the full report.' : ''));
    // A stored run comes with its report alone.
    element('glance').hidden = Boolean(run.served);
  }

  /** Says what the run in progress changes. The last picture of the same scenario stays until there is a new one. */
  beginInterim(run, title) {
    if (element('glance-title').textContent !== title) {
      element('picture').replaceChildren();
    }
    this.#show(null);
    this.#lead(title, this.#changes(run), '');
    element('picture').classList.add('outdated');
    element('standing').textContent = 'Simulating the first trial …';
  }

  /** Shows the picture of the trials so far, unless an earlier run was chosen meanwhile. */
  showInterim({ picture, done, all }) {
    if (!this.#shown) {
      this.#draw(picture, `Provisional: ${done} of ${all} trials. The answer follows when all are in.`);
    }
  }

  /** Removes that picture if the run has ended without a report. */
  endInterim() {
    if (this.isEmpty) {
      element('glance').hidden = true;
      element('no-runs').hidden = false;
    } else if (!this.#shown) {
      this.showRun(this.#runs[0]);
    }
  }

  #lead(title, changes, answer) {
    element('glance').hidden = false;
    element('glance-title').textContent = title;
    element('changed').textContent = changes.join('; ');
    element('answer').replaceChildren(...withCode(answer));
  }

  /** The picture is HTML from the simulator, which has escaped the scenario's texts. */
  #draw(picture, standing) {
    element('picture').innerHTML = picture;
    element('picture').classList.remove('outdated');
    element('standing').textContent = standing;
  }

  /** Loads the report only when it is unfolded, as its charts take a processor from the next run. Returns whether it does. */
  #frame() {
    const run = this.#shown;
    if (!run || !element('full').open || run.page === this.#framed) {
      return false;
    }
    this.#framed = run.page;
    URL.revokeObjectURL(element('report').src);
    element('report').src = URL.createObjectURL(run.page);
    element('report').title = `Report of run ${run.number}: ${run.figures.title}`;
    return true;
  }

  #show(run) {
    this.#shown = run;
    element('no-runs').hidden = true;
    element('glance').classList.toggle('provisional', !run);
    element('runs').hidden = this.isEmpty;
    element('report-bar').hidden = !run;
    element('full').hidden = !run;
    this.#frame();
    element('course').hidden = !run?.course;
    element('course').textContent = run?.course ?? '';
    this.#fill();
  }

  #fill() {
    const names = [...new Set(this.#runs.map(run => run.name))];
    element('runs').replaceChildren(...names.map(name => this.#table(this.#runs.filter(run => run.name === name))));
  }

  #table(runs) {
    const tiles = runs[0].figures.tiles;
    const comparable = tiles.length > 0 && runs.every(run => run.figures.tiles.length > 0);
    const head = (text, properties) => make('th', { scope: 'col', ...properties }, text);
    const table = make('table', {},
      make('caption', {}, runs[0].figures.title),
      make('thead', {}, make('tr', {}, head('Run'), head('What changed'),
        ...comparable ? tiles.map(tile => head(tile.name, { title: tile.title })) : [head('Answer')])),
      make('tbody', {}, ...runs.map(run => make('tr', { className: run === this.#shown ? 'shown' : '' },
        make('th', { scope: 'row' }, this.#choice(run)),
        make('td', { className: 'changes' }, ...changeTexts(run)),
        ...comparable ? tiles.map(({ name }) => figureCell(run, name))
          : [make('td', { className: 'answer' }, ...withCode(run.answer ?? run.figures.answer))]))));
    return table;
  }

  #choice(run) {
    const choice = button('', () => this.showRun(run), { ariaLabel: `Show the report of run ${run.number}: ${run.figures.verdict}` });
    choice.setAttribute('aria-pressed', run === this.#shown);
    choice.append(make('span', { className: 'sign ' + run.figures.state }, { held: '✓', broken: '✗', open: '–' }[run.figures.state] ?? '?'),
      ` ${run.number}`);
    return choice;
  }

  #save(what) {
    const run = this.#shown;
    const name = fileName(run.name || run.figures.title);
    const files = {
      html: [`${name}-report.html`, run.html],
      measures: [`${name}-measures.csv`, new Blob([run.measures], { type: 'text/csv' })],
      record: [`${name}-run.json`, run.record],
    };
    saveFile(...files[what]);
  }
}

function changeTexts(run) {
  if (run.changes.length) {
    return run.changes.map(change => make('code', {}, change));
  }
  return [run.before ? `same as run ${run.before.number}` : 'nothing'];
}

/**
 * The parts of a sentence, with what is between two backticks as code.
 *
 * @param {string} text
 */
function withCode(text) {
  return text.split(/`([^`]*)`/).map((piece, i) => (i % 2 ? make('code', {}, piece.replaceAll('\u00a0', ' ')) : piece));
}

/** What differs between the choices of two runs, such as "Trials: 20 → 5". */
function choiceChanges({ choices: before, fileTrials: trialsBefore }, { choices: now, fileTrials }) {
  const changes = [
    ...before.trials === now.trials ? [] : [['Trials', before.trials ?? trialsBefore, now.trials ?? fileTrials]],
    ['Seed', before.seed, now.seed],
  ].filter(([, from, to]) => String(from) !== String(to)).map(([name, from, to]) => `${name}: ${from ?? 'default'} → ${to ?? 'default'}`);
  return before.compare === now.compare ? changes : [...changes, now.compare ? 'variants ranked' : 'variants not ranked'];
}

function figureCell(run, name) {
  const figure = run.figures.tiles.find(tile => tile.name === name);
  if (!figure) {
    return make('td', {}, '–');
  }
  const how = difference(figure, run.before?.figures.tiles.find(tile => tile.name === name));
  const words = { less: '↓ lower', more: '↑ higher', unclear: '? unclear' }[how];
  return make('td', {}, make('strong', {}, figure.value), make('span', { className: 'interval' }, figure.note),
    words ? make('span', { className: 'difference ' + how }, words) : null);
}
