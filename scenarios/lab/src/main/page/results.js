/* The runs of this visit, with their key figures side by side, and the report of one of them. */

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
  /** Whether the run in progress has shown its first trial. The frame has that trial while no other run is shown. */
  #interim = false;

  /** Calls restore(run) to edit the scenario of a run again, and apply(run, set) with the settings of a cure in its report. */
  constructor(restore, apply) {
    addEventListener('message', ({ source, data }) => {
      if (source === element('report').contentWindow && data?.applyCure && this.#shown) {
        apply(this.#shown, data.applyCure);
      }
    });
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

  print() {
    element('report').contentWindow.postMessage('print', '*');
  }

  /** Adds a run: {name, opened, text, choices, html, head, measures, record, stopped, done, all}. */
  async add(run) {
    const before = this.#runs.find(each => each.name === run.name);
    Object.assign(run, {
      number: this.#runs.length + 1,
      before,
      figures: figuresOf(run.head, run.measures),
      changes: [
        ...describeChanges(before?.text ?? run.opened, run.text),
        ...choiceChanges(before?.choices ?? {}, run.choices),
        ...run.stopped ? [`stopped after ${run.done} of ${run.all} trials`] : [],
      ],
      page: await framed(run.html, run.served),
    });
    delete run.head;
    this.#runs.unshift(run);
    // An earlier report that was chosen in place of the first trial stays.
    if (this.#interim && this.#shown) {
      this.#fill();
    } else {
      this.showRun(run);
    }
    return run;
  }

  /** Gives a run the files that have its cures. */
  async revise(run, { html, record }) {
    Object.assign(run, { html, record, page: await framed(html) });
    if (run === this.#shown) {
      this.showRun(run);
    }
  }

  showRun(run) {
    this.#show(run, run.page, `Report of run ${run.number}: ${run.figures.title}`);
  }

  /** Shows the timeline of the first trial of the run in progress. It has no verdict, so it is neither listed nor saved. */
  async showInterim(html) {
    this.#show(null, await framed(html), 'First trial of the run in progress');
    this.#interim = true;
  }

  /** Removes that timeline if the run has ended without a report. */
  endInterim() {
    if (this.#interim && !this.#shown) {
      if (this.#runs.length) {
        this.showRun(this.#runs[0]);
      } else {
        this.#show(null, null, 'Report');
      }
    }
    this.#interim = false;
  }

  #show(run, page, title) {
    this.#shown = run;
    element('no-runs').hidden = Boolean(page);
    element('runs').hidden = !this.#runs.length;
    element('report-bar').hidden = !run;
    element('report').hidden = !page;
    URL.revokeObjectURL(element('report').src);
    element('report').src = page ? URL.createObjectURL(page) : 'about:blank';
    element('report').title = title;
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
          : [make('td', { className: 'answer' }, run.figures.answer)]))));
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

/** What differs between the choices beside the editor, such as "trials: 20 → 5". */
function choiceChanges(before, now) {
  const changes = ['trials', 'seed'].filter(key => before[key] !== now[key])
    .map(key => `${key}: ${before[key] ?? 'as in the file'} → ${now[key] ?? 'as in the file'}`);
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
