/* Where the player begins: a trial of the scenario in the editor, or a small group of one's own. */
const PROTOCOL_PLACE = 'nodes: { group: { protocol: ';
const COMMON_PROTOCOL = 'raft';

/** True for scripts and stories, which begin a group, a scenario or a trial. */
function isScript(text) {
  return /^\$ (protocol|group|open|scenario)\b/m.test(text);
}

class PlayerBegin {
  #player;
  #scenario;
  #filled = false;

  constructor(player, scenario) {
    this.#player = player;
    this.#scenario = scenario;
    this.name = make('strong');
    this.trial = make('input', { type: 'number', min: 1, value: 1, inputMode: 'numeric', required: true });
    this.variant = make('select');
    this.variantLabel = make('label', {}, 'Variant ', this.variant);
    this.protocol = make('select', {}, make('option', {}, COMMON_PROTOCOL));
    this.count = make('select', {}, ...[3, 4, 5].map(count => make('option', {}, String(count))));
    this.root = make('div', { className: 'player-begin' },
      make('p', { className: 'lead' }, 'Every message over time, one event after the other: see what each node does and why, then decide yourself what happens.'),
      make('div', { className: 'doors' },
        make('form', { className: 'door', onsubmit: event => this.#openTrial(event) }, make('h3', {}, 'Look into a run'),
          make('p', {}, 'Every message of one trial of ', this.name, ', the scenario in the editor.'),
          make('div', { className: 'row' }, make('label', {}, 'Trial ', this.trial), this.variantLabel, make('button', { type: 'submit' }, 'Step through it'))),
        make('form', { className: 'door', onsubmit: event => this.#openGroup(event) }, make('h3', {}, 'Play by yourself'),
          make('p', {}, 'Nothing happens until you choose it: deliver, lose, crash, time out.'),
          make('div', { className: 'row' }, make('label', {}, 'Protocol ', this.protocol), make('label', {}, 'Nodes ', this.count),
            make('button', { type: 'submit' }, 'Start'))),
        make('div', { className: 'door' }, make('h3', {}, 'Open a file'),
          make('p', {}, 'A story of your own, or a saved script. You can also drop it anywhere on this page.'),
          make('div', { className: 'row' }, button('Open…', () => element('file').click())))));
    new IntersectionObserver(entries => entries.at(-1).isIntersecting && this.#fill()).observe(this.root);
  }

  /** Brings the page up to date with the scenario, and lists the protocols the first time. */
  async #fill() {
    const { title, checked } = this.#scenario;
    this.name.textContent = title;
    const variants = checked?.variants ?? [];
    this.variantLabel.hidden = variants.length < 2;
    this.variant.replaceChildren(...variants.map((text, number) => make('option', { value: number + 1 }, text)));
    if (!this.#filled) {
      this.#filled = true;
      await this.#fillProtocols();
    }
  }

  /** Those that a scenario may name. */
  async #fillProtocols() {
    const found = await startedEngine.json('complete', PROTOCOL_PLACE, 1, PROTOCOL_PLACE.length + 1).catch(() => ({ options: [] }));
    if (found.options.length) {
      this.protocol.replaceChildren(...found.options.map(({ label, info }) => make('option', { title: info ?? '', selected: label === COMMON_PROTOCOL }, label)));
    }
  }

  #openTrial(event) {
    event.preventDefault();
    const { text, commandName, title, choices } = this.#scenario;
    this.#player.open({
      scenario: text, name: commandName, title, settings: choices.seed === undefined ? [] : [`seed=${choices.seed}`],
      variant: Number(this.variant.value || 1), trial: Number(this.trial.value),
    }, { atFault: true });
  }

  #openGroup(event) {
    event.preventDefault();
    this.#player.open({ script: emptyGroup(this.protocol.value, this.count.value), title: this.protocol.value });
  }
}
