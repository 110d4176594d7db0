/* The text of a story beside its steps: narration, a question before the step that answers it, and the explanation. */
class PlayerStory {
  #player;
  #parts = [];
  #answers = new Map();
  #shown = -1;

  constructor(player) {
    this.#player = player;
    this.place = make('p', { className: 'chapter' });
    this.body = make('div', { className: 'parts' });
    this.onward = button('', () => this.#goOn(), { className: 'main' });
    this.spoken = make('p', { className: 'unseen', role: 'status' });
    this.root = make('section', { className: 'player-story', ariaLabel: 'Story', hidden: true }, this.body, this.spoken,
      make('footer', {}, this.onward, this.place));
  }

  open({ story }, columns, opened) {
    this.root.hidden = !story;
    this.#parts = story?.parts ?? [];
    if (opened) {
      this.#answers.clear();
    }
    this.#shown = -1;
    // All parts lie in the same place, so that the tallest sets the height and nothing moves.
    this.body.replaceChildren(...this.#parts.map((part, number) => this.#part(part, number)));
  }

  #part({ say: sentences = [], question, then }, number) {
    const part = make('div', { className: 'part' }, ...sentences.map(sentence => make('p', {}, sentence)));
    if (!question) {
      part.append(then ? make('p', {}, then) : '');
      return part;
    }
    part.append(make('p', { className: 'question' }, question.text),
      make('ul', { className: 'answers' }, ...question.answers.map((answer, chosen) =>
        make('li', {}, button(answer.text, () => this.#answer(number, chosen))))),
      // Takes up its room before it is shown.
      make('p', { className: 'then', role: 'status' }, make('span', {}, `Not quite. ${then ?? ''}`)));
    return part;
  }

  /** Marks the answers and explains; chosen is null if the reader went on without one. */
  #answer(number, chosen) {
    const { question, then } = this.#parts[number];
    const part = this.body.children[number];
    this.#answers.set(number, chosen);
    [...part.querySelectorAll('.answers button')].forEach((each, i) => {
      each.className = question.answers[i].right ? 'right' : i === chosen ? 'wrong' : 'other';
      each.setAttribute('aria-pressed', i === chosen);
    });
    const verdict = chosen === null ? '' : question.answers[chosen].right ? 'Right. ' : 'Not quite. ';
    part.querySelector('.then').replaceChildren(make('span', { className: 'given' }, verdict + (then ?? '')));
    this.#name();
  }

  show({ position }) {
    if (!this.#parts.length) {
      return;
    }
    const now = Math.max(0, this.#parts.findLastIndex(part => part.position <= position));
    if (now !== this.#shown) {
      this.#shown = now;
      const { say: sentences, question } = this.#parts[now];
      this.spoken.textContent = [...sentences, ...question ? [question.text] : []].join(' ');
      [...this.body.children].forEach((part, number) => part.classList.toggle('now', number === now));
    }
    if (this.#parts[now].question && position > this.#parts[now].position && !this.#answers.has(now)) {
      this.#answer(now, null);
    }
    this.#name();
  }

  #name() {
    const number = this.#shown;
    const open = this.#parts[number].question && !this.#answers.has(number);
    const last = number === this.#parts.length - 1 && this.#player.position === this.#player.steps;
    this.place.textContent = `${number + 1} of ${this.#parts.length}`;
    this.onward.textContent = last ? this.#following ? `Next: ${this.#following.title}` : 'All stories' : open ? 'Skip the question' : 'Show what happens';
    this.onward.classList.toggle('main', !open);
  }

  get #following() {
    return this.#player.begin.after(this.#player.situation?.script);
  }

  /** Plays until the next part; pressed again meanwhile, it goes there at once. */
  #goOn() {
    const player = this.#player;
    const following = this.#following;
    const until = this.#parts.find(part => part.position > player.position)?.position ?? player.steps;
    if (player.position === player.steps && following) {
      player.open({ script: following.text, name: following.name, title: following.title });
    } else if (player.position === player.steps) {
      player.close();
    } else if (player.controls.isPlaying || matchMedia('(prefers-reduced-motion: reduce)').matches) {
      player.controls.pause();
      player.go(until);
    } else {
      player.controls.playTo(until);
    }
  }
}
