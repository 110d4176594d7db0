/* The player: one situation (a recorded trial, a script, a story) at one position, and the parts that show it. Positions count
   steps: position 3 is the moment after the third one. */
const STEP_NANOS = 1e6;
const EMPTY_GROUP = '$ protocol PROTOCOL\n$ group COUNT\n$ start\n';
/** Files with more letters than these stay out of the address, which is packed again after every step. */
const MOST_IN_ADDRESS = 100000;

class PlayerView {
  #engine;
  #sources;
  #wanted = null;
  #moving = null;
  #opening = 0;
  #recording = null;
  /** False after the reader has taken over: then the text of a story is over. */
  #tells = true;
  #parts;

  /** What was opened: {scenario, name, trial, …} or {script, …}; see share.js. */
  situation = null;
  overview = null;
  scene = null;

  /** openLecture gets a situation with a script, to show it in the lecture view. */
  constructor(engine, scenario, sources, openLecture) {
    this.openLecture = openLecture;
    this.#engine = engine;
    this.#sources = sources;
    this.title = element('player-title') ?? make('h2', { id: 'player-title', tabIndex: -1 });
    this.begin = new PlayerBegin(this, scenario);
    this.controls = new PlayerControls(this);
    this.mistake = make('p', { className: 'player-mistake', hidden: true });
    this.happened = new PlayerHappened();
    this.moments = new PlayerMoments(this);
    this.next = new PlayerNext(this);
    this.nodes = new PlayerNodes(this);
    this.map = new PlayerMap(this);
    this.share = new PlayerShare(this);
    this.#parts = [this.controls, this.happened, this.next, this.nodes, this.map];
    this.progress = make('progress', { max: 1, ariaLabel: 'Prepared so far' });
    this.waiting = make('div', { className: 'player-waiting', hidden: true }, make('p', {}, 'Preparing every step …'), this.progress);
    this.stage = make('div', { className: 'player-stage', hidden: true },
      this.side = make('div', { className: 'player-side' }, this.happened.root),
      this.picture = make('div', { className: 'player-picture' }, this.map.root));
    this.list = make('div', { className: 'player-list' }, this.next.root, this.moments.root);
    this.head = make('header', { className: 'player-head' }, this.title, this.share.root);
    element('player').replaceChildren(this.head, this.mistake, this.share.panel, this.begin.root, this.waiting, this.controls.root, this.stage);
    startPlayerKeys(this);
    document.addEventListener('viewchange', () => this.follow());
    this.#showStart();
  }

  get position() {
    return this.#wanted?.position ?? this.scene?.position ?? 0;
  }

  get steps() {
    return this.overview?.steps ?? 0;
  }

  get isOpen() {
    return this.scene !== null;
  }

  get isOwn() {
    return this.overview?.kind === 'own';
  }

  /** False in a play in which every step takes a millisecond. */
  get hasTimes() {
    return !this.isOwn || this.overview.duration !== this.steps * STEP_NANOS;
  }

  /** True if the reader decides what happens: in an own play that tells no story. */
  get isFree() {
    return this.isOwn && this.overview.story === null;
  }

  /** True if that is the next step; earlier, a choice takes the place of the steps that followed. */
  get isChoosing() {
    return this.isFree && this.position === this.steps;
  }

  /** What was taken over: {situation, title, position, name}; null if nothing was. */
  get recording() {
    return this.#recording;
  }

  ask(name, ...args) {
    return this.#engine.call(name, ...args);
  }

  /** Does something that may fail, and shows the sentence that says why. */
  async attempt(work) {
    try {
      return await work();
    } catch (error) {
      say(adviceFor(error, 'play'));
      return null;
    }
  }

  /**
   * Opens a situation and shows its moment (at, until and more, or step; see share.js), or else its beginning. A position may be
   * given instead, or atFault for the first fault, if there is one.
   */
  async open(given, { recording = null, position = null, atFault = false } = {}) {
    const round = ++this.#opening;
    const before = this.isOpen ? { position: this.position, steps: this.steps } : null;
    this.controls.pause();
    show('player', { focus: true });
    this.begin.root.hidden = this.stage.hidden = this.controls.root.hidden = true;
    this.share.close();
    this.title.textContent = given.title ?? given.name ?? 'Player';
    this.progress.removeAttribute('value');
    this.waiting.hidden = false;
    try {
      await this.#moving;
      this.scene = this.overview = null;
      const situation = this.#sources.prepare(given);
      this.#putInAddress(() => situation);
      await this.#engine.open(situation, share => { this.progress.value = share; });
      if (round !== this.#opening) {
        return;
      }
      this.situation = situation;
      this.#recording = recording;
      this.#tells = true;
      this.stage.hidden = this.controls.root.hidden = false;
      this.moments.close();
      await this.refresh(true);
      if (this.overview.partial) {
        say(this.overview.partial);
      }
      const fault = atFault ? this.#firstFault() : null;
      const nanos = situation.at === undefined ? fault : Math.round(situation.at * 1e9);
      await this.go(position ?? (nanos === null ? situation.step ?? this.#beginning() : await this.ask('playAt', nanos) - (situation.more ?? 0)));
      if (situation.until > situation.at) {
        await this.stretch(nanos, situation.until * 1e9);
      }
    } catch (error) {
      await this.#return(before);
      say(adviceFor(error, 'play'));
    } finally {
      this.waiting.hidden = true;
    }
  }

  /** Shows again what was open, which the engine keeps if it refuses to open something else; otherwise the start. */
  async #return(before) {
    const kept = before && await this.ask('playOverview').catch(() => null);
    if (kept?.steps !== before?.steps || !kept) {
      this.#showStart();
      return;
    }
    this.stage.hidden = this.controls.root.hidden = false;
    await this.refresh(true);
    await this.go(before.position);
  }

  /** When the first fault strikes the running nodes, in nanoseconds; null if none does, or if its step may not be recorded. */
  #firstFault() {
    const { bands, duration, partial } = this.overview;
    const first = bands.reduce((earliest, { from }) => from > 0 ? Math.min(earliest, from) : earliest, duration);
    return this.steps > 0 && !partial && first < duration ? first : null;
  }

  /** A story begins with its first sentence, and an own play goes on at its end. */
  #beginning() {
    return this.overview.story ? this.overview.story.parts[0].position : this.isOwn ? this.steps : 0;
  }

  /** Reads again what concerns the whole play: after it was opened or has grown. */
  async refresh(opened = false) {
    const [overview, columns] = await Promise.all([this.ask('playOverview'), this.ask('playColumns')]);
    this.overview = { services: null, ...overview, story: this.#tells && overview.story?.parts.length ? overview.story : null };
    this.title.textContent = this.#recording ? `Your version of “${this.#recording.title}”` : overview.title;
    this.mistake.textContent = overview.mistake ? `Wrong on purpose: ${overview.mistake.description}` : overview.notes?.join(' ') ?? '';
    this.mistake.hidden = !this.mistake.textContent;
    this.stage.classList.toggle('own', this.isFree);
    this.stage.classList.toggle('in-story', this.overview.story !== null);
    // Services alone have requests in place of steps.
    const hasNodes = overview.nodes.length > 0;
    this.stage.classList.toggle('without-nodes', !hasNodes);
    this.controls.root.hidden = !hasNodes;
    // In a story, the nodes have more room, and nothing says yet what comes next.
    const [nodesPlace, listPlace] = this.overview.story ? [this.picture, this.side] : [this.side, this.picture];
    if (this.list.parentNode !== listPlace) {
      nodesPlace.append(this.nodes.root);
      listPlace.append(this.list);
    }
    [...this.#parts, this.share].forEach(part => part.open?.(this.overview, columns, opened));
  }

  /** Shows a position. While one is being read, only the last of the others is shown after it. */
  go(position) {
    this.#wanted = { position: Math.max(0, Math.min(this.steps, position)) };
    this.#moving ??= this.#move().finally(() => { this.#moving = null; });
    return this.#moving;
  }

  async #move() {
    while (this.#wanted !== null) {
      const wanted = this.#wanted;
      const scene = await this.attempt(() => this.ask('playScene', wanted.position, this.nodes.from, this.nodes.count));
      // Meanwhile the reader may have gone on, or the log may have got room for more entries.
      if (this.#wanted === wanted) {
        this.#wanted = null;
      }
      if (!scene) {
        this.#wanted = null;
        return;
      }
      this.scene = scene;
      this.#parts.forEach(part => part.show(scene, this.overview));
      this.follow();
    }
  }

  /** Shows the next or previous moment of a kind; see playFind. */
  async jump(what, forward) {
    const found = await this.attempt(() => this.ask('playFind', what, this.position, forward));
    if (found !== null && found >= 0) {
      await this.go(found);
    }
    return found;
  }

  /**
   * Shows another shard of the trial at the same time.
   * @param {number} shard
   */
  openShard(shard) {
    const at = this.position > 0 ? this.scene.time / 1e9 : undefined;
    return this.open({ ...this.situation, title: this.overview.title, shard, at, until: undefined, more: undefined, step: undefined });
  }

  /** Goes to the next broken law, or else to the first. */
  jumpToLaw() {
    const positions = this.overview.broken.map(each => each.position);
    return this.go(positions.find(each => each > this.position) ?? positions[0]);
  }

  /** Goes to the beginning of a stretch of time, shows all of it, and lists what matters in it. */
  async stretch(from, until) {
    this.map.reveal(from, until);
    await this.attempt(async () => this.go(await this.ask('playAt', from)));
    await this.moments.digest(from, until);
  }

  /** Has something happen. A recording is taken over first. */
  async perform(command) {
    return (this.isChoosing || await this.takeOver()) && this.#change('playPerform', command);
  }

  /** Makes an own play of the steps up to here. */
  async takeOver() {
    this.controls.pause();
    const before = [this.#recording, this.#tells];
    [this.#recording, this.#tells] = [this.#recording ?? await this.#origin(), false];
    const done = await this.#change('playTakeOver', this.position);
    if (!done) {
      [this.#recording, this.#tells] = before;
    } else if (this.overview.remarks?.length) {
      say(`You decide from here on: ${this.overview.remarks.join('; ')}.`);
    }
    return done;
  }

  /** What the reader leaves by taking over, with the name of the way back. */
  async #origin() {
    const { position, overview: { title } } = this;
    if (!this.isFree) {
      return { situation: this.situation, title, position, name: this.isOwn ? 'Back to the story' : 'Back to the recording' };
    }
    return { situation: await this.#ownPlay(), title, position, name: 'Bring back the later steps' };
  }

  undo() {
    return this.#change('playUndo');
  }

  async #change(call, ...args) {
    const answer = await this.attempt(() => this.ask(call, ...args));
    if (answer?.problem) {
      say(`Not done: ${answer.problem}`);
    }
    if (!answer || answer.problem) {
      return false;
    }
    await this.attempt(() => this.refresh());
    await this.go(answer.position);
    return true;
  }

  backToRecording() {
    const { situation, position } = this.#recording;
    return this.open(situation, { position });
  }

  /** A play in which the reader decides, as a situation: without the text of the story that it may have begun as. */
  async #ownPlay() {
    const { scenario } = this.situation;
    const lines = (await this.ask('playScript')).split('\n').filter(line => /^([$|]|#\s*title:)/.test(line));
    return { script: `${lines.join('\n')}\n`, scenario };
  }

  /** The situation as a link holds it: with the moment that is shown, and the files that its scenario reads. */
  async current() {
    const { position, time } = this.scene;
    const moment = this.isOwn ? { ...this.isFree ? await this.#ownPlay() : this.situation, step: position }
      : { ...this.situation, at: time / 1e9, until: undefined, step: undefined, shard: this.overview.shard, message: this.map.services.message,
        opensMessages: undefined, about: undefined, more: await this.ask('playAt', time) - position || undefined };
    const files = this.#sources.filesToShare(moment);
    return { ...moment, files: Object.keys(files).length ? files : undefined };
  }

  /** Puts the moment that is shown into the address. */
  follow() {
    if (this.isOpen) {
      this.#putInAddress(() => this.current());
    }
  }

  #putInAddress(situationOf) {
    if (shownView === 'player') {
      followView(async () => {
        const situation = await situationOf();
        const letters = Object.values(situation.files ?? {}).reduce((sum, text) => sum + text.length, 0);
        return situationFragment(letters > MOST_IN_ADDRESS ? { ...situation, files: undefined } : situation);
      });
    }
  }

  /** Leaves the play for the player's first screen. */
  close() {
    this.controls.pause();
    this.share.close();
    this.#showStart();
    this.title.focus();
  }

  #showStart() {
    this.scene = null;
    this.title.textContent = 'See a protocol at work, step by step';
    this.stage.hidden = this.controls.root.hidden = this.mistake.hidden = true;
    this.begin.root.hidden = false;
    this.share.open(null);
    if (shownView === 'player') {
      followView('');
    }
  }
}

let playerView = null;

/** Creates the view. The scenario is the one in the editor, whose trials can be stepped through. */
function startPlayer(engine, scenario, sources, openLecture) {
  playerView = new PlayerView(engine, scenario, sources, openLecture);
  addEventListener('message', ({ source, data }) => {
    if (source === element('report').contentWindow && data?.openInPlayer) {
      openPlayer(data.openInPlayer);
    }
  });
}

/** Opens a situation from anywhere in the page: {scenario, name, settings, variant, trial, at} or {script, name, title, chapter, step}. */
function openPlayer(situation) {
  return playerView.open(situation);
}

/** The script of a group in which nothing has happened. */
function emptyGroup(protocol, count) {
  return EMPTY_GROUP.replace('PROTOCOL', protocol).replace('COUNT', count);
}
