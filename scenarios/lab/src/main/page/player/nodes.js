/* The nodes side by side: role, term, facts, and the log as boxes. What the last step changed is marked. */
/** Width of a box with a few letters, at least and usually, and with more, in pixels. */
const [NARROW_BOX, USUAL_BOX, WIDE_BOX] = [27, 40, 58];
/** Boxes get narrow for this many to fit: the longest log in Figure 7 of the Raft paper. */
const WANTED_BOXES = 12;
const FEW_LETTERS = 3;
const LOG_COLOURS = 8;
/** More nodes than these are shown in one line each; beside the text of a story there is less room. */
const FEW_NODES = 5;
const FEW_IN_STORY = 3;
/** A wide window in which the cards of five nodes would not fit below each other. */
const lowWindow = matchMedia('(min-width: 1024px) and (max-height: 759px)');

/** The width that a box needs for its text, its term, and the index above it. */
function boxWidth({ label, epoch, text }) {
  return Math.max(text.length > FEW_LETTERS ? WIDE_BOX : NARROW_BOX, Math.min(WIDE_BOX, Math.max(label.length * 8, epoch.length * 11 + 4)));
}

/** Terms and ballots that follow each other get different colours; the same one always has the same. */
function epochColour(epoch) {
  const [round = 0, node = 0] = (epoch.match(/[0-9]+/g) ?? []).map(Number);
  return (round + 3 * node) % LOG_COLOURS;
}

/** The colour that a value is named after, such as "red" for red or x=red; empty for other values. */
function valueColour(text) {
  return /(?:^|[=:])(red|blue|green|pink|yellow|orange|purple)$/.exec(text)?.[1] ?? '';
}

class PlayerNodes {
  #player;
  #scene = null;
  /** Names of the nodes whose facts are all shown; the others have one line. */
  #expanded = new Set();
  /** Boxes get wider when the first long text comes, and stay so. */
  #boxWidth = NARROW_BOX;
  /** The width for which the number of boxes was chosen. */
  #fitted = 0;

  /** The first entry to show; 0 follows the end of the log. */
  from = 0;
  count = 8;

  constructor(player) {
    this.#player = player;
    this.earlier = button('‹', () => this.#scroll(-1), { ariaLabel: 'Earlier entries', title: 'Earlier entries' });
    this.later = button('›', () => this.#scroll(1), { ariaLabel: 'Later entries', title: 'Later entries' });
    this.latest = button('Latest', () => this.#scroll(0), { title: 'Always show the end of the log' });
    this.range = make('span', { className: 'range' });
    this.indexes = make('ol', { className: 'log' });
    this.list = make('ul', { className: 'nodes' });
    this.root = make('section', { className: 'player-nodes' },
      make('header', {}, make('h3', {}, 'Nodes'),
        make('p', { className: 'legend' }, make('span', { className: 'box committed' }), 'committed ', make('span', { className: 'box' }), 'not yet'),
        this.scroller = make('div', { className: 'actions', role: 'group', ariaLabel: 'Log' }, this.range, this.earlier, this.later, this.latest)),
      make('div', { className: 'indexes', ariaHidden: 'true' }, this.indexes), this.list);
    lowWindow.addEventListener('change', () => player.isOpen && this.show(player.scene));
    new ResizeObserver(() => this.#fit()).observe(this.list);
    this.list.addEventListener('wheel', event => {
      if (event.deltaX !== 0 && Math.abs(event.deltaX) > Math.abs(event.deltaY)) {
        event.preventDefault();
        this.#scroll(Math.sign(event.deltaX), 1);
      }
    }, { passive: false });
  }

  open(overview, columns, opened) {
    this.machines = new Map(overview.nodes.map(node => [node.name, node.machine]));
    if (opened) {
      this.from = 0;
      this.#expanded.clear();
      this.#fitted = 0;
      this.#boxWidth = NARROW_BOX;
    }
  }

  /** As many boxes as there is room for. Measuring takes a while, so it is done only when a width has changed. */
  #fit() {
    this.#fitted = this.#boxWidth;
    const log = this.list.querySelector('.log');
    const fitting = width => Math.floor((log.clientWidth + 3) / (Math.max(width, this.#boxWidth) + 3));
    const count = log ? Math.max(3, fitting(USUAL_BOX), Math.min(WANTED_BOXES, fitting(NARROW_BOX))) : this.count;
    if (count !== this.count && this.#player.isOpen) {
      this.count = count;
      this.#player.go(this.#player.position);
    }
  }

  #scroll(direction, by = this.count - 1) {
    const shown = this.#scene.nodes.flatMap(node => (node.log?.entries ?? []).map(entry => entry.index));
    const first = Math.min(...shown);
    this.from = direction === 0 || !shown.length ? 0 : Math.max(1, first + direction * by);
    this.#player.go(this.#player.position);
  }

  show(scene, { story } = this.#player.overview) {
    this.#scene = scene;
    const { nodes, last } = scene;
    const entries = new Map(nodes.flatMap(node => node.log?.entries ?? []).sort((a, b) => a.index - b.index).map(entry => [entry.index, entry.label]));
    this.#boxWidth = Math.max(this.#boxWidth, ...nodes.flatMap(node => node.log?.entries ?? []).map(boxWidth));
    const places = [...entries.keys()].slice(0, this.count);
    const end = Math.max(0, ...nodes.map(node => node.log?.last ?? 0));
    this.scroller.classList.toggle('unneeded', end <= this.count && this.from === 0);
    this.range.textContent = places.length ? `${end} in all` : '';
    this.latest.setAttribute('aria-pressed', this.from === 0);
    this.root.querySelector('.legend').classList.toggle('unneeded', end === 0);
    const layout = this.root.className;
    const few = lowWindow.matches ? story ? 0 : FEW_IN_STORY : story ? FEW_IN_STORY : FEW_NODES;
    this.root.style.setProperty('--boxes', this.count);
    this.root.classList.toggle('many', nodes.length > few);
    this.root.classList.toggle('timed', !this.#player.isOwn);
    this.indexes.replaceChildren(...places.map(index => make('li', {}, entries.get(index))));
    this.list.replaceChildren(...nodes.map(node => this.#node(node, places, entries, last)));
    if (this.#fitted !== this.#boxWidth || layout !== this.root.className) {
      this.#fit();
    }
  }

  #node({ name, condition, role = '', term, facts = [], log, disk = false, diskNote, timers = [], stderr = [] }, places, labels, last) {
    const state = condition === 'up' ? role : last ? condition : 'not started';
    const acted = last?.node === name;
    const was = fact => facts.find(each => each.name === fact)?.before;
    const shown = facts.filter(fact => fact.name !== 'role' && fact.name !== 'term' && (fact.value || fact.before !== undefined));
    const open = this.#expanded.has(name);
    const due = timers.toSorted((a, b) => a.left - b.left).map(({ name: timer, left }) =>
      ({ name: `${timer} timer`, value: laneDuration(left) }));
    const facets = make('dl', { id: `facts-${name}` }, ...shown.map(factItem), ...due.slice(1).map(factItem));
    const instead = !places.length && stderr.length ? stderr.at(-1).text : !log ? last && diskNote : log.last < places[0] && (log.last ? `ends at ${log.last}` : 'no entries yet');
    const more = button('', () => this.#expand(name), { className: 'more', ariaLabel: `All facts of ${name}`, title: open ? 'Less' : 'All facts' });
    more.setAttribute('aria-expanded', open);
    return make('li', { className: `node ${last ? condition : ''}${acted ? ' acted' : ''}${open ? ' open' : ''}${disk ? ' disk' : ''}` },
      make('div', { className: 'who' },
        make('h4', {}, name, this.machines.get(name) ? make('small', {}, ` on ${this.machines.get(name)}`) : ''),
        state ? make('span', { className: `role ${last ? state : ''}${was('role') === undefined ? '' : ' changed'}` }, state) : '',
        term > 0 ? make('span', { className: `term${was('term') === undefined ? '' : ' changed'}` }, `term ${term}`) : '',
        disk && (term > 0 || log.last > 0 || diskNote) ? make('span', { className: 'term stored', title: diskNote ?? 'What the node will find when it starts' },
          diskNote ? 'corrupt' : 'on disk') : '',
        due.length ? make('span', { className: 'timer', title: due.map(timer => `${timer.name}: ${timer.value} left`).join(', ') },
          `${due[0].name}: ${due[0].value}`) : ''),
      make('div', { className: 'facts' }, facets, shown.length > (this.root.classList.contains('many') ? 0 : 1) ? more : ''),
      make('ol', { className: 'log', ariaLabel: `Log of ${name}` }, ...instead ? [make('li', { className: 'elsewhere' }, instead)]
        : (log ? places : []).map(index => this.#entry(log.entries.find(entry => entry.index === index), index, labels.get(index), name))));
  }

  #expand(name) {
    if (!this.#expanded.delete(name)) {
      this.#expanded.add(name);
    }
    this.show(this.#scene);
    this.list.querySelector(`[aria-label="All facts of ${name}"]`)?.focus();
  }

  #entry(entry, index, label, node) {
    if (!entry || entry.progress === 'empty') {
      return make('li', { className: 'gap' }, make('span', { className: 'unseen' }, `${label}: empty`));
    }
    const { epoch, text, progress, detail, changed } = entry;
    const fixed = progress === 'committed' || progress === 'applied';
    const box = button('', () => this.#player.moments.entry(index, `entry ${label}`), {
      className: `box ${valueColour(text) ? `named v-${valueColour(text)}` : `e${epochColour(epoch)}`}${fixed ? ' committed' : ''}${changed ? ' changed' : ''}`,
      tabIndex: -1,
      title: [`Entry ${label} of ${node}: ${text}`, epoch && `written in ${this.#scene.epochName ?? 'term'} ${epoch}`, progress, detail].filter(Boolean).join(', '),
    });
    box.append(make('span', { className: 'unseen' }, `${label}: `), epoch ? make('span', { className: 'epoch' }, epoch) : '',
      epoch && text === '-' ? '' : make('span', { className: 'text' }, text),
      make('span', { className: 'unseen' }, `, ${progress}${changed ? ', just changed' : ''}`));
    return make('li', {}, box);
  }
}

function factItem({ name, value, before }) {
  return make('div', { className: before === undefined ? '' : 'changed' }, make('dt', {}, name), make('dd', {}, value || 'none'));
}
