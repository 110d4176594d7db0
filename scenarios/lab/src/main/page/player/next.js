/* What could happen next. In a recording, a click goes there; after taking over, it happens. */
const FROM_CLIENT = / from a client /;
const OF_MESSAGES = /^(deliver|lose|duplicate|drop)/;
const SHORT_CHOICES = {
  'lose-one': 'lose', 'duplicate-one': 'deliver twice', 'deliver-one': 'deliver', crash: 'crash', start: 'start', write: 'write', read: 'read',
  isolate: 'cut off', sync: 'finish a write',
};

/** What a choice is called beside the name of its node. */
function shortChoice({ text, command, node }) {
  const [what, , timer] = command.split(' ');
  if (node === '') {
    return text;
  }
  return what === 'timeout' ? `${timer.replaceAll('_', ' ').toLowerCase()} timeout` : SHORT_CHOICES[what] ?? text.replace(new RegExp(` of ${node}$`), '');
}

class PlayerNext {
  #player;

  constructor(player) {
    this.#player = player;
    this.heading = make('h3', { tabIndex: -1 }, 'What could happen next');
    this.bar = make('div', { className: 'actions' });
    this.list = make('div', { className: 'choices' });
    this.typed = make('input', { type: 'text', ariaLabel: 'Command', placeholder: 'write n1 k:x', autocomplete: 'off', spellcheck: false, autocapitalize: 'off' });
    this.form = make('form', { className: 'command' }, make('span', { ariaHidden: 'true' }, '$'), this.typed,
      make('button', { type: 'submit' }, 'Do it'));
    this.root = make('section', { className: 'player-next' }, make('header', {}, this.heading, this.bar), this.list, this.form);
    let last = Promise.resolve();
    takeCommands(this.form, this.typed, command => {
      last = last.then(() => player.attempt(() => player.perform(command.replace(/^\$\s*/, ''))));
      return last;
    });
  }

  show({ next, position }, { story, guests }) {
    const player = this.#player;
    const choosing = player.isFree;
    this.heading.textContent = player.isChoosing ? 'You choose what happens next' : choosing ? 'What else could happen here'
      : story ? 'Try it yourself' : 'What could happen next';
    this.form.hidden = !choosing;
    this.root.classList.toggle('choosing', choosing);
    const focused = this.root.contains(document.activeElement) ? document.activeElement.dataset.command : undefined;
    this.bar.replaceChildren(
      ...choosing ? [button('Undo', () => player.undo(), { disabled: !player.isChoosing, title: 'Take the last choice back (Ctrl+Z)' }),
        button('Save', () => this.#save(), { title: 'Save what you did as a script' })]
        : guests ? [] : [button('Take over from here', () => this.#takeOver(), { className: 'take-over', title: 'Choose yourself what happens after this step' })],
      ...player.recording ? [button(player.recording.name, () => player.backToRecording())] : []);
    this.list.replaceChildren(...choosing ? this.#choices(next) : [story ? '' : this.#coming(next, position)]);
    if (focused) {
      (this.list.querySelector(`[data-command="${CSS.escape(focused)}"]`) ?? this.list.querySelector('button'))?.focus();
    }
  }

  async #takeOver() {
    if (await this.#player.takeOver()) {
      this.heading.focus();
    }
  }

  #coming(next, position) {
    // Answers to clients change nothing here, and their requests would hide what the nodes say to each other.
    const coming = next.filter(each => each.node);
    const first = coming.filter(each => each.position > position)
      .sort((a, b) => FROM_CLIENT.test(a.text) - FROM_CLIENT.test(b.text) || a.position - b.position);
    const never = coming.filter(each => !(each.position > position));
    if (!coming.length) {
      return make('p', { className: 'note' }, 'No message is in flight.');
    }
    return make('ul', {}, ...first.map(each => {
      const go = button('', () => this.#player.go(each.position), { className: 'choice' });
      go.append(make('span', {}, each.text), make('span', { className: 'when' }, each.position === position + 1 ? 'next' : `in ${each.position - position} steps`));
      return make('li', {}, go);
    }), ...never.map(each => make('li', { className: 'choice never' }, make('span', {}, each.text), make('span', { className: 'when' }, 'did not happen'))));
  }

  #choices(next) {
    const messages = next.filter(({ command }) => OF_MESSAGES.test(command));
    const byNode = Map.groupBy(next.filter(each => !messages.includes(each)), ({ node }) => node);
    return [
      make('ul', { ariaLabel: 'Messages in flight' }, ...messages.map(each => make('li', {}, this.#choice(each.text, each, 'choice'),
        ...(each.others ?? []).map(command => this.#choice(shortChoice({ command, text: command }), { ...each, command }, 'other'))))),
      make('dl', { className: 'by-node' }, ...[...byNode].sort(([a], [b]) => !a - !b || a.localeCompare(b, 'en', { numeric: true })).map(([node, choices]) => make('div', {}, make('dt', {}, node || 'All'),
        make('dd', {}, ...choices.map(each => this.#choice(shortChoice(each), each, 'other')))))),
    ];
  }

  #choice(name, { text, command }, className) {
    const made = button(name, () => this.#player.perform(command), { className, title: `$ ${command}` });
    if (name !== text) {
      made.ariaLabel = `${name}: ${text}`;
    }
    made.dataset.command = command;
    return made;
  }

  async #save() {
    const script = await this.#player.attempt(() => this.#player.ask('playScript'));
    if (script !== null) {
      saveFile(`${fileName(this.#player.overview.title)}.txt`, new Blob([script], { type: 'text/plain' }));
    }
  }
}
