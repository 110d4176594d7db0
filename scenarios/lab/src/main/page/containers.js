/* Compose files and manifests: problems in them, where their containers would run, and what an update would do. The class
   dev.drydock.lab.containers.Containers describes the answers. */
const EXAMPLE = `services:
  web:
    image: nginx:1.27
    deploy:
      replicas: 4
      resources: { reservations: { cpus: "1", memory: 512M } }
      update_config: { parallelism: 2, delay: 5s }
  db:
    image: postgres
    deploy:
      resources: { reservations: { cpus: "2", memory: 2G } }
`;

class Containers {
  #engine;
  #files = new Map();
  #runScenario;
  #what = 'lint';

  /** Calls runScenario(scenario) to simulate an update. */
  constructor(engine, runScenario) {
    this.#engine = engine;
    this.#runScenario = runScenario;
    element('container-example').addEventListener('click', () => this.add([{ name: 'compose.yaml', text: EXAMPLE }]));
    element('container-add').addEventListener('click', () => element('file').click());
    element('container-form').addEventListener('submit', event => event.preventDefault());
    element('machines').addEventListener('change', () => this.#ask(this.#what));
    for (const each of document.querySelectorAll('[data-ask]')) {
      each.addEventListener('click', () => this.#ask(each.dataset.ask));
    }
  }

  add(files) {
    if (this.#files.get('compose.yaml') === EXAMPLE) {
      this.#files.clear();
    }
    files.forEach(({ name, text }) => this.#files.set(name, text));
    this.#listFiles();
    show('containers', { focus: true });
    this.#ask('lint');
  }

  #listFiles() {
    const names = [...this.#files.keys()];
    element('container-form').hidden = !names.length;
    element('container-example').hidden = names.length > 0;
    element('container-files').replaceChildren(...names.map(name => make('li', {}, make('code', {}, name), ' ',
      button('Remove', () => {
        this.#files.delete(name);
        this.#listFiles();
        element('container-answer').replaceChildren();
        element('container-add').focus();
      }, { ariaLabel: `Remove ${name}` }))));
  }

  async #ask(what) {
    const answer = element('container-answer');
    const files = JSON.stringify(Object.fromEntries(this.#files));
    const choices = JSON.stringify({ machines: element('machines').value, update: element('update').value });
    answer.setAttribute('aria-busy', true);
    try {
      const found = await this.#engine.json(what, files, choices);
      if (what !== 'rollout') {
        this.#what = what;
      }
      document.querySelectorAll('[data-ask]').forEach(each => each.setAttribute('aria-pressed', each.dataset.ask === this.#what));
      this.#offerUpdates(found.workloads ?? []);
      if (found.errors.length) {
        answer.replaceChildren(make('h3', {}, 'These files cannot be used'), make('ul', { className: 'found' },
          ...found.errors.map(errorItem)));
      } else if (what === 'rollout') {
        await Promise.all([...this.#files].map(([name, text]) => this.#engine.put(name, text)));
        this.#runScenario({ name: `update-of-${found.update}.yaml`, title: `Update of ${found.update}`, text: found.scenario, update: found.update });
      } else {
        answer.replaceChildren(...what === 'lint' ? [blocks(found), asPrinted(found.text)] : placements(found));
      }
    } catch (error) {
      answer.replaceChildren(make('p', {}, adviceFor(error, what)), make('p', {}, 'On the command line: ',
        make('code', {}, `drydock ${what} ${[...this.#files.keys()].join(' ')}`)));
    } finally {
      answer.removeAttribute('aria-busy');
    }
  }

  #offerUpdates(workloads) {
    const chosen = element('update').value;
    element('update').closest('.row').hidden = !workloads.length;
    element('update').replaceChildren(...workloads.map(name => make('option', { selected: name === chosen }, name)));
  }
}

function asPrinted(text) {
  return make('details', {}, make('summary', {}, 'As the command line prints it'), make('pre', { tabIndex: 0 }, text));
}

function errorItem({ file, line, message }) {
  const place = file && line ? `${file}, line ${line}` : file;
  return make('li', { className: 'error' }, make('strong', {}, 'Error'), ` ${message} `, place ? make('span', { className: 'note' }, place) : null);
}

const warned = warnings => warnings.map(warning => make('p', {}, make('strong', {}, 'Warning'), ` ${warning}`));

/** The answer as Java has rendered it, with all texts escaped. */
const blocks = ({ html }) => make('div', { className: 'blocks', innerHTML: html });

/** One row for each policy, one column for each machine. */
function placements({ placements: all, notes, warnings, html }) {
  const machineOf = each => each.machine ?? 'pending';
  const machines = [...new Set(all.flatMap(each => each.containers.map(machineOf)))]
    .sort((a, b) => (b === 'pending') - (a === 'pending') || a.localeCompare(b, 'en', { numeric: true }));
  const percent = share => `${Math.round(share * 100)} %`;
  const cell = (containers, machine) => make('td', {}, ...Object.entries(
    Object.groupBy(containers.filter(each => machineOf(each) === machine), each => each.workload))
    .map(([workload, replicas]) => make('span', { className: 'container' }, replicas.length > 1 ? `${replicas.length} × ${workload}` : workload)));
  return [
    make('h3', {}, 'Where the containers run'),
    ...warned(warnings),
    make('div', { className: 'scroll', tabIndex: 0, role: 'region', ariaLabel: 'Placements' }, make('table', {},
      make('thead', {}, make('tr', {}, ...['Policy', ...machines, 'CPU used', 'Memory used'].map(head => make('th', { scope: 'col' }, head)))),
      make('tbody', {}, ...all.map(each => make('tr', {}, make('th', { scope: 'row' }, each.policy),
        ...machines.map(machine => cell(each.containers, machine)),
        make('td', {}, percent(each.cpu)), make('td', {}, percent(each.memory))))))),
    ...notes.map(note => make('p', { className: 'note' }, note)),
    make('details', {}, make('summary', {}, 'All figures'), blocks({ html })),
  ];
}
