/* The actions beside the title: to other shards, broken laws and to the lecture view, and out of the player with what is shown, as a link or as the
   command that opens it in a terminal. */
class PlayerShare {
  #player;

  constructor(player) {
    this.#player = player;
    this.field = make('input', { readOnly: true, id: 'player-link' });
    this.label = make('label', { htmlFor: 'player-link' });
    this.note = make('p', { className: 'note' });
    this.panel = make('div', { className: 'panel player-link', hidden: true }, this.label,
      make('div', { className: 'row' }, this.field, button('Copy', () => this.#copy()), button('Close', () => this.close())), this.note);
    this.link = button('Share', () => this.#showLink(), { title: 'A link to what you see' });
    this.command = button('Copy as command', () => this.#showCommand(), { title: 'The command that opens this moment in a terminal' });
    this.laws = button('', () => player.jumpToLaw(), { className: 'laws', hidden: true });
    this.lecture = button('Lecture view', async () => player.openLecture(await player.current()), { className: 'to-lecture' });
    this.shard = make('input', { type: 'number', min: 1, inputMode: 'numeric', required: true });
    this.shardCount = make('span');
    this.shards = make('form', { className: 'player-shard', onsubmit: event => this.#openShard(event) },
      make('label', {}, 'Shard ', this.shard, this.shardCount), make('button', { type: 'submit' }, 'Show'));
    this.root = make('div', { className: 'actions' }, this.shards, this.laws, this.lecture, button('Close', () => player.close()), this.link, this.command);
  }

  /** The actions are there as long as something is open. */
  open(overview) {
    this.root.hidden = overview === null;
    // A story does not give away what comes.
    const count = overview?.story ? 0 : overview?.broken.length ?? 0;
    this.laws.hidden = count === 0;
    this.lecture.hidden = overview?.kind !== 'own';
    this.laws.textContent = `✗ ${count} ${count === 1 ? 'broken invariant' : 'broken invariants'}`;
    this.laws.title = 'Go to the next one';
    this.shards.hidden = !(overview?.shards > 1);
    if (!this.shards.hidden) {
      Object.assign(this.shard, { max: overview.shards, value: overview.shard });
      this.shardCount.textContent = ` of ${overview.shards}`;
    }
  }

  /** @param {SubmitEvent} event */
  #openShard(event) {
    event.preventDefault();
    this.#player.openShard(this.shard.valueAsNumber);
  }

  close() {
    this.panel.hidden = true;
  }

  #show(label, text, note) {
    this.label.textContent = label;
    this.field.value = text;
    this.note.textContent = note;
    this.panel.hidden = false;
    this.field.select();
  }

  async #showLink() {
    const link = sharedAddress() + await situationFragment(await this.#player.current());
    if (link.length > LONGEST_LINK) {
      say('This is too long for a link. Save it as a script, or copy the command.');
    } else {
      this.#show('Link that opens this moment', link,
        linkNote('Everything is in the link itself; no server stores it.'));
    }
  }

  async #showCommand() {
    const command = await this.#player.attempt(() => this.#player.ask('playCommand', this.#player.position));
    if (command) {
      // With nodes, the command is drydock play, which shows no queues.
      const message = this.#player.overview.nodes.length === 0 && this.#player.map.services.message;
      this.#show('Command that opens this moment in a terminal', message ? `${command} --message ${message}` : command, '');
      await this.#copy();
    }
  }

  async #copy() {
    this.field.select();
    try {
      await navigator.clipboard.writeText(this.field.value);
    } catch {
      document.execCommand('copy');
    }
    say('Copied.');
  }
}
