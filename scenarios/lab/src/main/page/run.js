/* Runs the scenario: progress, the two ways to stop, and the question before a run that would take long. */
/** Runs longer than this are asked about; before their first picture, when estimates are rough, only much longer ones. */
const LONG_SECONDS = 120;
const SHORT_SECONDS = 60;
/** The check after a slider waits at most this long for the first picture. */
const CHECK_MILLIS = 1500;

/** How long the rest will take. The first second does not count: it is slow until the browser has compiled the simulator. */
class Pace {
  #start = null;

  /** Seconds left, or null in the first two seconds; millis is the time that the run has taken. */
  left(share, millis) {
    if (millis < 1000) {
      return null;
    }
    this.#start ??= { share, millis };
    const [gained, spent] = [share - this.#start.share, millis - this.#start.millis];
    return spent < 1000 || gained <= 0 ? null : (1 - share) / gained * spent / 1000;
  }
}

function spoken(seconds) {
  const [count, unit] = seconds < 100 ? [Math.max(1, Math.round(seconds)), 'second']
    : seconds < 5400 ? [Math.round(seconds / 60), 'minute'] : [Math.round(seconds / 3600), 'hour'];
  return `${count} ${unit}${count === 1 ? '' : 's'}`;
}

/** Whether a text was edited, but still has the expectations that were written for the original. */
function hasInheritedBounds({ text, opened }) {
  const bounds = yaml => /^expect:.*(\n[ #-].*)*/m.exec(yaml)?.[0];
  return text !== opened && bounds(text) === bounds(opened);
}

class Run {
  #engine;
  #scenario;
  #results;
  #cures;
  /** Counts the starts; only the latest goes on. */
  #turn = 0;
  #current = null;
  #isStopped = false;
  #styles = null;
  /** Says why a run has no results, until the next starts. */
  #notice = make('span');

  constructor(engine, scenario, results, cures) {
    this.#engine = engine;
    this.#scenario = scenario;
    this.#results = results;
    this.#cures = cures;
    element('start').addEventListener('submit', event => {
      event.preventDefault();
      this.start();
    });
    element('stop-after').addEventListener('click', () => {
      element('stop-after').disabled = true;
      element('question').hidden = true;
      element('state').textContent = 'Stopping after the current trials …';
      engine.call('stop', true);
    });
    element('stop-now').addEventListener('click', () => this.#stopNow());
  }

  /** Runs the scenario, unless the page has had a run. */
  startFirst() {
    if (!this.#turn && this.#results.isEmpty) {
      this.start();
    }
  }

  /**
   * Cancels any run, checks the scenario and runs it; other choices than those beside the editor may be given. A run by a slider
   * leaves the focus there, and is not searched for a cure. Its check waits for the first picture, which it would delay.
   */
  async start({ choices = this.#scenario.choices, asked = false, bySlider = false } = {}) {
    if (!canRunLab()) {
      return;
    }
    const turn = ++this.#turn;
    const isLatest = () => turn === this.#turn;
    const { text, name, replaced } = this.#scenario;
    const run = { text, name, choices, opened: replaced ? text : this.#scenario.opened, update: replaced ? '' : this.#scenario.update };
    run.fileTrials = this.#scenario.fileTrials;
    this.#setRunning(true);
    this.#isStopped = false;
    this.#notice.remove();
    this.#results.beginInterim(run, this.#scenario.title);
    show('results', { focus: narrow.matches && !bySlider });
    // If the worker has died, the check says so.
    this.#engine.call('cancel').catch(() => {});
    await this.#current;
    if (!isLatest()) {
      return;
    }
    this.#current = this.#run(run, { asked, bySlider, isLatest }).catch(async error => {
      if (!bySlider || await this.#passesCheck(bySlider, isLatest)) {
        this.#say(adviceFor(error, 'run'));
      }
    });
    const fewer = await this.#current;
    if (isLatest()) {
      this.#scenario.checkIfChanged();
      this.#results.endInterim();
      this.#setRunning(false);
      if (fewer) {
        await this.start({ choices: { ...choices, trials: fewer }, asked: true, bySlider });
      }
    }
  }

  #say(text) {
    this.#notice.textContent = text;
    say(this.#notice);
  }

  /** Whether the run is still wanted and its scenario valid. Says what is wrong with the scenario. */
  async #passesCheck(bySlider, isLatest) {
    const checked = await this.#scenario.check();
    const isValid = checked?.mistakes.length === 0;
    if (!isValid && isLatest()) {
      this.#refuse(checked, bySlider);
    }
    return isValid && isLatest();
  }

  #refuse(checked, bySlider) {
    this.#say(!checked ? 'The scenario could not be checked.'
      : bySlider ? `These values do not go together: ${checked.mistakes[0].message}` : 'The scenario has mistakes; correct them first.');
    if (!bySlider) {
      show(narrow.matches ? 'edit' : 'results');
      element('mistakes').querySelector('button')?.focus();
    }
  }

  /** Ends with the number of trials to run instead, if the user wants fewer. */
  async #run(run, { asked, bySlider, isLatest }) {
    if (!bySlider && !await this.#passesCheck(bySlider, isLatest)) {
      return 0;
    }
    await this.#cures.close();
    run.fileTrials = this.#scenario.fileTrials;
    run.edits = await describeChanges(this.#engine, this.#results.textBefore(run), run.text);
    this.#styles ??= document.head.appendChild(make('style', {}, await this.#engine.call('pictureStyles')));
    if (!isLatest() || this.#isStopped) {
      return 0;
    }
    // Again, with the edits and the checked title. Also, the run before may have ended just before it was cancelled.
    this.#results.beginInterim(run, this.#scenario.title);
    const pace = new Pace();
    let fewer = 0;
    let rough = true;
    let last = { done: 0, all: 0 };
    const choices = { ...run.choices, name: this.#scenario.commandName };
    const result = await this.#engine.run(run.text, choices, true, progress => {
      last = progress;
      if (!isLatest()) {
        return;
      }
      if (progress.picture) {
        rough = false;
        this.#results.showInterim(progress);
      }
      if (progress.picture || progress.millis >= CHECK_MILLIS) {
        this.#scenario.checkIfChanged();
      }
      const left = pace.left(progress.share, progress.millis);
      this.#showProgress(progress, left);
      if (!asked && left > LONG_SECONDS * (rough ? 10 : 1)) {
        asked = true;
        this.#engine.call('pause');
        this.#ask(progress, left).then(trials => {
          fewer = trials ?? 0;
          this.#engine.call(trials === 0 ? 'resume' : trials ? 'cancel' : 'stop', false);
        });
      }
    });
    if (result.cancelled) {
      return fewer;
    }
    if (!result.html) {
      this.#say('Stopped before the first trial was complete, so there are no results.');
      return 0;
    }
    const course = run.update ? await this.#engine.call('course', run.update) : '';
    const inherited = hasInheritedBounds(run);
    const [picture, answer] = await Promise.all([this.#engine.call('picture'), this.#engine.call('sentence', !inherited)]);
    const added = await this.#results.add({ ...run, ...result, course, picture, answer, inherited, all: last.all });
    if (!result.stopped && !bySlider && await this.#engine.call('isCurable', run.update)) {
      this.#cures.follow(added);
    }
    return 0;
  }

  /** Asks before a long run. The promise has 0 to run on, a number of trials to run instead, or null to cancel. */
  #ask({ all, share, variants }, left) {
    const total = left / (1 - share);
    const trials = Math.round(all / variants);
    const fewer = Math.max(1, Math.floor(trials * SHORT_SECONDS / total));
    const shorter = total * fewer / trials;
    const dialog = element('question');
    element('question-text').textContent = `This run will take about ${spoken(total)}: `
      + `${variants > 1 ? `${variants} variants, ` : ''}${trials} ${trials === 1 ? 'trial' : 'trials'}${variants > 1 ? ' each' : ''}.`
      + (shorter < LONG_SECONDS ? '' : ' A shorter duration in the scenario helps, and the command line is faster.');
    return new Promise(resolve => {
      const answer = (text, value) => button(text, () => {
        dialog.hidden = true;
        element('run').focus();
        resolve(value);
      });
      dialog.querySelector('.row').replaceChildren(
        ...fewer < trials ? [answer(`Run ${fewer} ${fewer === 1 ? 'trial' : 'trials'}, about ${spoken(shorter)}`, fewer)] : [],
        answer('Run all', 0), answer('Cancel', null));
      dialog.hidden = false;
      // Runs start by themselves, so the user may be typing or moving a slider.
      if (!document.activeElement?.closest('#sliders, #editor')) {
        dialog.querySelector('button').focus();
      }
    });
  }

  #stopNow() {
    this.#isStopped = true;
    element('state').textContent = 'Stopping …';
    element('question').hidden = true;
    const patience = setTimeout(() => this.#engine.replace({ kind: 'stopped', message: '' }), 5000);
    this.#engine.call('stop', false).finally(() => clearTimeout(patience)).catch(() => {});
  }

  #setRunning(running) {
    element('question').hidden = true;
    element('progress').hidden = !running;
    element('stop-after').disabled = false;
    if (running) {
      element('bar').removeAttribute('value');
      element('state').textContent = 'Starting …';
    }
  }

  #showProgress({ done, all, share, events }, left) {
    element('bar').value = share;
    if (!element('stop-after').disabled) {
      const million = events / 1e6;
      element('state').textContent = `${done} of ${all} trials, ${million.toFixed(million < 10 ? 1 : 0)} million events`
        + (left ? `, about ${spoken(left)} left` : '');
    }
  }
}
