/* What the last step was, why it went as it did, and what the node did. */
const SPEAK_DELAY = 250;
const LONG_CHANGE = 90;

class PlayerHappened {
  #timer = 0;
  #showsWhole = false;

  constructor() {
    this.body = make('div', { className: 'body', tabIndex: 0, role: 'region', ariaLabel: 'The last step' });
    this.spoken = make('p', { className: 'unseen', role: 'status' });
    this.root = make('section', { className: 'player-happened' }, make('h3', {}, 'What happened'), this.body, this.spoken);
  }

  /** The messages of a guest in full. They stay open from step to step. */
  #whole(messages) {
    const details = make('details', { open: this.#showsWhole, ontoggle: () => { this.#showsWhole = details.open; } },
      make('summary', {}, 'Whole messages'), make('pre', {}, messages.join('\n')));
    return details;
  }

  show({ position, last, nodes, say: remark }, { broken }) {
    const { title, why = [], does = [], stderr = [], whole = [] } = last ?? { title: 'Nothing has happened yet.', why: remark ? [remark] : [] };
    const changes = nodes.find(({ name }) => name === last?.node)?.facts?.filter(fact => fact.before !== undefined) ?? [];
    const laws = broken.filter(each => each.position === position).map(({ heading, text }) => `${heading}: ${text}`);
    this.body.replaceChildren(
      ...laws.map(law => make('p', { className: 'law' }, law)),
      make('p', { className: 'title' }, title),
      ...why.map(reason => make('p', { className: 'why' }, reason)),
      stderr.length ? make('pre', { className: 'stderr', title: `Log of ${last.node}` }, stderr.join('\n')) : '',
      changes.length ? make('ul', { className: 'changes', ariaLabel: `What changed in ${last.node}` }, ...changes.map(changeItem)) : '',
      does.length ? make('ul', { className: 'does', ariaLabel: `What ${last.node} does` }, ...does.map(each => make('li', {}, each))) : '',
      whole.length ? this.#whole(whole) : '');
    this.body.scrollTop = 0;
    this.root.classList.toggle('explained', why.length > 0);
    this.root.classList.toggle('broken', laws.length > 0);
    // A screen reader hears where the reader stops, not every step on the way.
    clearTimeout(this.#timer);
    this.#timer = setTimeout(() => { this.spoken.textContent = [...laws, title, ...why].join('. '); }, SPEAK_DELAY);
  }
}

/** Of lists and long values, only the part that differs is shown. */
function changeItem({ name, before, value, change: part }) {
  if (part || before.length + value.length > LONG_CHANGE) {
    const change = part || describeChange({ before: [before], after: [value] });
    return make('li', { title: change }, make('span', { className: 'name' }, name), ' ', change);
  }
  return make('li', {}, make('span', { className: 'name' }, name), ' ', make('span', { className: 'before' }, before || 'none'),
    make('span', { ariaHidden: 'true' }, ' → '), make('span', { className: 'unseen' }, ' is now '), make('strong', {}, value || 'none'));
}
