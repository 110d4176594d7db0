/* Moves through the steps: one by one, by itself, from one kind of event to the next, or to a place that was typed. */
const JUMPS = {
  election: 'election', leader: 'new leader', commit: 'commit', lost: 'lost message', crash: 'crash', fault: 'fault',
  broken: 'broken invariant', why: 'explained step',
};
const SPEEDS = { slow: 2500, normal: 1200, fast: 300, 'very fast': 40 };

const ICONS = {
  start: 'M3 3h2v10H3zM13 3v10L6 8z', back: 'M11 3v10L4 8z', play: 'M4 2.5v11L13 8z', pause: 'M4 3h3v10H4zM9 3h3v10H9z',
  step: 'M5 3v10l7-5z', end: 'M11 3h2v10h-2zM3 3v10l7-5z',
};

function iconButton(icon, label, keys, onclick) {
  return button(laneIcon(ICONS[icon]), onclick, { className: 'icon', ariaLabel: label, title: `${label} (${keys})` });
}

class PlayerControls {
  #player;
  #timer = 0;
  #until = null;

  constructor(player) {
    this.#player = player;
    this.start = iconButton('start', 'To the start', 'Home', () => this.#move(0));
    this.back = iconButton('back', 'One step back', '←', () => this.#move(player.position - 1));
    this.play = iconButton('play', 'Play', 'Space', () => this.toggle());
    this.step = iconButton('step', 'Next step', '→', () => this.#move(player.position + 1));
    this.end = iconButton('end', 'To the end', 'End', () => this.#move(player.steps));
    this.step.classList.add('main');
    this.step.append(make('span', {}, 'Step'));
    this.speed = make('select', { ariaLabel: 'Speed', title: 'Speed' },
      ...Object.keys(SPEEDS).map(name => make('option', { selected: name === 'normal' }, name)));
    this.what = make('select', { ariaLabel: 'Kind of event to jump to', onchange: () => this.#nameJumps() });
    this.previous = button('‹', () => this.jump(false));
    this.following = button('›', () => this.jump(true));
    this.place = make('output', { className: 'player-place' });
    this.field = make('input', { type: 'text', ariaLabel: 'Go to a time, a stretch, an entry or a step', placeholder: '21.3 s, entry 6 …', autocomplete: 'off', spellcheck: false });
    this.root = make('div', { className: 'player-controls', role: 'group', ariaLabel: 'Steps', hidden: true },
      make('div', { className: 'transport' }, this.start, this.back, this.play, this.step, this.end),
      this.place,
      make('div', { className: 'jumps', role: 'group', ariaLabel: 'Jump' }, this.previous, this.what, this.following),
      make('form', { onsubmit: event => this.#goTo(event) }, this.field, make('button', { type: 'submit' }, 'Go')),
      make('label', { className: 'speed' }, this.speed),
      button('?', () => showPlayerKeys(), { className: 'help', ariaLabel: 'Keys', title: 'Keys (?)' }));
  }

  open({ nodes, steps, duration, roles, guests }, columns, opened) {
    // As wide as it can get, so that nothing beside it moves.
    const longest = `Step ${steps} of ${steps}${this.#player.hasTimes ? ` · ${playerTime(duration)}` : ''}`;
    this.place.style.minWidth = `${Math.ceil(longest.length * 0.92)}ch`;
    // Without roles, there are no elections.
    const hasRoles = laneHasRoles(roles);
    // Guests report neither commits nor reasons.
    const absent = [...hasRoles ? [] : ['election', 'leader'], ...guests ? ['commit', 'why'] : []];
    const chosen = opened ? '' : this.what.value;
    if (opened) {
      this.field.value = '';
    }
    this.what.replaceChildren(
      ...Object.entries(JUMPS).filter(([value]) => !absent.includes(value)).map(([value, text]) => make('option', { value }, text)),
      ...nodes.map(({ name }) => make('option', { value: name }, `step of ${name}`)));
    this.what.value = chosen;
    if (this.what.selectedIndex < 0) {
      this.what.value = hasRoles ? 'election' : guests ? 'n1' : 'why';
    }
    this.#nameJumps();
  }

  #nameJumps() {
    const name = this.what.selectedOptions[0].textContent;
    for (const [each, which, keys] of [[this.previous, 'Previous', 'Shift+←'], [this.following, 'Next', 'Shift+→']]) {
      each.ariaLabel = `${which} ${name}`;
      each.title = `${which} ${name} (${keys})`;
    }
  }

  show({ position, steps, time }) {
    this.place.replaceChildren('Step ', make('strong', {}, String(position)), ` of ${steps}`, this.#player.hasTimes ? ` · ${playerTime(time)}` : '');
    // A disabled button would lose the focus.
    [this.start, this.back].forEach(each => each.setAttribute('aria-disabled', position === 0));
    [this.step, this.end].forEach(each => each.setAttribute('aria-disabled', position === steps));
  }

  #move(position) {
    this.pause();
    this.#player.go(position);
  }

  async jump(forward) {
    this.pause();
    const found = await this.#player.jump(this.what.value, forward);
    if (found === -1) {
      say(`There is no ${this.what.selectedOptions[0].textContent} ${forward ? 'after' : 'before'} this step.`);
    }
  }

  get isPlaying() {
    return this.#timer !== 0;
  }

  toggle() {
    if (this.isPlaying) {
      this.pause();
    } else {
      this.playTo(this.#player.steps);
    }
  }

  /** Plays until a position; at the end it begins again. */
  playTo(until) {
    this.pause();
    this.#until = until;
    if (this.#player.position >= until) {
      this.#player.go(0);
    }
    this.#setPlaying(true);
    this.#timer = setTimeout(() => this.#tick(), 150);
  }

  async #tick() {
    await this.#player.go(this.#player.position + 1);
    if (!this.isPlaying) {
      return;
    }
    if (this.#player.position >= this.#until) {
      this.pause();
    } else {
      this.#timer = setTimeout(() => this.#tick(), SPEEDS[this.speed.value]);
    }
  }

  pause() {
    clearTimeout(this.#timer);
    this.#timer = 0;
    this.#setPlaying(false);
  }

  #setPlaying(playing) {
    this.play.replaceChildren(laneIcon(playing ? ICONS.pause : ICONS.play));
    this.play.ariaLabel = playing ? 'Pause' : 'Play';
    this.play.title = `${this.play.ariaLabel} (Space)`;
  }

  async #goTo(event) {
    event.preventDefault();
    const place = readPlace(this.field.value);
    const player = this.#player;
    this.pause();
    if (!place) {
      say(`“${this.field.value}” is not a place. Type a time (21.3 s), a stretch (21.3 s to 21.9 s), an entry (entry 6) or a step (step 214).`);
    } else if (place.entry !== undefined) {
      await player.moments.entry(place.entry, `entry ${place.entry}`);
    } else if (place.until !== undefined) {
      await player.stretch(place.from, place.until);
    } else {
      await player.attempt(async () => player.go(place.step ?? await player.ask('playAt', place.time)));
    }
  }
}
