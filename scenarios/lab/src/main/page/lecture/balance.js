/* The picture of a service in the lecture view. Java has simulated the whole trials; this only moves through their time. */
import { balanceChartTop } from './balance-chart.js';
import { BalanceControl } from './balance-control.js';
import { BALANCE_LONG_WAIT } from './balance-queues.js';
import { BalanceSide, balanceText } from './balance-side.js';
import { BalanceTrial, balanceTime } from './balance-trial.js';
import { ControlQueue } from './control-queue.js';
import { isStill } from './svg.js';

/** How long the mean work of a request takes on the screen, in milliseconds. */
const BALANCE_WORK_MILLIS = 600;

/** A longer stretch of a story is played faster, and so is the whole trial with "Fast". */
const BALANCE_LONGEST_MILLIS = 7000;

const BALANCE_TIME_STEPS = 600;

export class BalanceHall {
  #perform;
  /** @type {BalancePicture | null} */
  #picture = null;
  /** @type {BalanceTrial[]} */
  #trials = [];
  #sides = [new BalanceSide(), new BalanceSide()];
  /** @type {BalanceControl[]} */
  #controls = [];
  /** What the controls were made for. */
  #offered = '';
  #changes = new ControlQueue(control => this.#perform(control.command));
  /** True while the reader has paused a frame's stretch, so that the story waits. */
  #isHeld = false;
  #time = 0;
  #speed = 1;
  /** The movement under way: through a frame's stretch, which has an end, or the reader's. @type {{end?: () => void} | null} */
  #motion = null;

  #play = make('button', { type: 'button', className: 'balance-play', onclick: () => this.toggle() }, 'Play');
  #fast = make('button', { type: 'button', ariaPressed: 'false', onclick: () => this.#toggleFast() }, 'Fast');
  #clock = make('b', { className: 'balance-clock' });
  #scrubber = make('input', { type: 'range', min: 0, max: BALANCE_TIME_STEPS, ariaLabel: 'time', oninput: () => this.#scrub() });
  #shared = make('div', { className: 'balance-shared' });
  #legend = make('ul', { className: 'balance-legend', ariaHidden: 'true' });
  #words = make('p', { className: 'balance-words' });
  root = make('div', { className: 'balance' },
    make('div', { className: 'balance-sides' }, ...this.#sides.map(side => side.root)), this.#legend,
    make('div', { className: 'balance-bar' }, this.#shared, make('div', { className: 'balance-time' }, this.#play, this.#fast, this.#scrubber, this.#clock)),
    this.#words);

  /** @param {{perform: (command: string) => Promise<boolean>}} host */
  constructor({ perform }) {
    this.#perform = perform;
    const sizes = new ResizeObserver(() => this.#fit());
    this.#sides.forEach(side => [side.queues, side.chart, side.circle].forEach(canvas => sizes.observe(canvas.root)));
    ['(prefers-color-scheme: dark)', 'print'].forEach(query => matchMedia(query).addEventListener('change', () => this.#fit()));
  }

  /**
   * Shows a frame. After a change of one of its own controls, the time stays where it is, and keeps running if it was.
   *
   * @param {BalancePicture} picture
   * @param {ShowOptions} options
   * @returns {Promise<void>} when the frame's stretch of time has been played
   */
  async show(picture, { animate, large, speed }) {
    this.stop();
    const plays = animate && picture.before < picture.now && !isStill();
    this.#picture = picture;
    this.#speed = speed;
    this.#time = this.#changes.isBusy ? this.#time : plays ? picture.before : picture.now;
    this.#trials = picture.sides.map(side => new BalanceTrial(side.trial));
    this.root.dataset.large = large === 'chart' || (large === 'keys' && this.#trials.every(trial => trial.keys)) ? large : 'queues';
    this.root.dataset.sides = String(picture.sides.length);
    this.root.dataset.chart = picture.chart;
    this.#sides.forEach((side, number) => {
      side.root.hidden = number >= picture.sides.length;
      side.nameFigures(picture.figures);
    });
    this.#words.textContent = picture.text.join(' ');
    this.#offer(picture.controls);
    this.#explain(picture);
    this.#fit();
    if (plays) {
      const pace = Math.max(picture.work / BALANCE_WORK_MILLIS, (picture.now - picture.before) / BALANCE_LONGEST_MILLIS);
      await new Promise(resolve => {
        this.#move({ end: () => resolve(null) }, millis => {
          this.#time = Math.min(picture.now, this.#time + millis * pace * speed);
          return this.#time < picture.now;
        });
      });
    } else if (picture.sandbox && !this.#changes.isBusy && !isStill()) {
      this.toggle();
    }
  }

  /** Ends every movement; a frame's stretch goes to its end. */
  stop() {
    if (this.#motion?.end && this.#picture) {
      this.#time = this.#picture.now;
    } else if (this.#changes.isBusy) {
      return;
    }
    this.#pause();
  }

  /** Lets the time run on from where it is, round and round, or pauses it. */
  toggle() {
    if (this.#motion?.end) {
      this.#isHeld = !this.#isHeld;
      this.#play.textContent = this.#isHeld ? 'Play' : 'Pause';
      return;
    }
    if (this.#motion) {
      this.#pause();
      return;
    }
    this.#move({}, millis => {
      const { work, duration } = /** @type {BalancePicture} */ (this.#picture);
      const pace = this.#fast.ariaPressed === 'true' ? duration / BALANCE_LONGEST_MILLIS : work / BALANCE_WORK_MILLIS;
      this.#time = this.#time >= duration ? 0 : Math.min(duration, this.#time + millis * pace * this.#speed);
      return true;
    });
  }

  #toggleFast() {
    this.#fast.ariaPressed = String(this.#fast.ariaPressed !== 'true');
    if (!this.#motion && this.#fast.ariaPressed === 'true') {
      this.toggle();
    }
  }

  /**
   * @param {{end?: () => void}} motion
   * @param {(millis: number) => boolean} advance moves the time, and returns false at the end
   */
  #move(motion, advance) {
    this.#motion = motion;
    this.#isHeld = false;
    this.#play.textContent = 'Pause';
    let last = performance.now();
    const frame = () => {
      if (this.#motion !== motion) {
        return;
      }
      const now = performance.now();
      // A hidden tab draws no frames, and must not skip ahead when it returns.
      const goesOn = this.#isHeld || advance(Math.min(250, now - last));
      last = now;
      if (goesOn) {
        if (!this.#isHeld) {
          this.#draw();
        }
        requestAnimationFrame(frame);
      } else {
        this.#pause();
      }
    };
    requestAnimationFrame(frame);
  }

  #pause() {
    const motion = this.#motion;
    this.#motion = null;
    this.#play.textContent = 'Play';
    if (motion) {
      this.#draw();
      motion.end?.();
    }
  }

  #scrub() {
    this.#time = Number(this.#scrubber.value) / BALANCE_TIME_STEPS * (this.#picture?.duration ?? 0);
    this.#pause();
    this.#draw();
  }

  /** @param {BalanceControlJson[]} controls */
  #offer(controls) {
    const offered = JSON.stringify(controls.map(({ name, slider, options, chosen }) => [name, slider, options, chosen.length]));
    if (offered !== this.#offered) {
      this.#offered = offered;
      this.#changes.waiting.clear();
      [this.#shared, ...this.#sides.map(side => side.head)].forEach(place => place.replaceChildren());
      this.#controls = controls.flatMap(control => control.chosen.map((_, side) => {
        const isCompared = control.chosen.length > 1;
        const made = new BalanceControl(control, isCompared ? ['left', 'right'][side] : '', changed => this.#changes.add(changed));
        (isCompared ? this.#sides[side].head : this.#shared).append(made.root);
        return made;
      }));
    }
    const chosen = controls.flatMap(control => control.chosen);
    const locked = controls.flatMap(control => control.locked);
    this.#controls.forEach((control, place) => {
      control.shown = chosen[place];
      control.lock(locked[place]);
      if (!this.#changes.waiting.has(control)) {
        control.reset();
      }
    });
  }

  /** @param {BalancePicture} picture */
  #explain({ chart, work, since }) {
    const marks = this.root.dataset.large === 'keys' ? [['key', 'key, as large as its traffic'], ['moved', 'has a new owner']]
      : chart === 'rates' ? [['first', 'first attempt'], ['retry', 'retry'], ['abandoned', 'abandoned'], ['failed', 'failed']]
      : [['first', 'request'], ['late', `has waited over ${balanceTime(BALANCE_LONG_WAIT * work)}`]];
    this.#legend.replaceChildren(...marks.map(([className, text]) => make('li', { className }, text)),
      make('li', { className: 'since' }, `Figures: arrivals since ${balanceTime(since)}, by how they will end`));
  }

  #fit() {
    const picture = this.#picture;
    if (!picture) {
      return;
    }
    const top = balanceChartTop(picture, this.#trials);
    this.#trials.forEach((trial, number) => {
      const { queues, chart, circle } = this.#sides[number];
      queues.fit();
      chart.fit();
      circle.fit();
      chart.prepare(picture, trial, top);
    });
    this.#draw();
  }

  #draw() {
    const picture = this.#picture;
    if (!picture || !this.#sides[0].queues.height) {
      return;
    }
    const time = this.#time;
    const longest = Math.max(...this.#trials.map(trial => trial.longest(time)));
    this.#trials.forEach((trial, number) => this.#sides[number].draw(picture, picture.sides[number], trial, time, longest));
    const clock = picture.duration >= 5e9 ? `${(time / 1e9).toFixed(1)} s` : balanceTime(time);
    if (clock !== this.#clock.textContent) {
      balanceText(this.#clock, clock);
      this.#scrubber.value = String(Math.round(time / picture.duration * BALANCE_TIME_STEPS));
      this.#scrubber.setAttribute('aria-valuetext', clock);
    }
  }
}
