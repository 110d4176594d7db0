/* Lets time run in a group: the engine makes each event happen, and the picture moves between them. */

/** @import { GroupHall } from './group.js' */

/** Simulated nanoseconds in a millisecond at speed 1: a message travels for 0.4 s, and Raft's election timeout takes 3.5 to 7 s. */
const NANOS_PER_MILLI = 42_000;
/** The picture runs ahead of the engine by at most this; after a longer pause, as in a hidden tab, it does not catch up. */
const MOST_AHEAD_MILLIS = 120;
/** Without any event, the time is still written down this often. */
const IDLE_NANOS = 1e9;

/** @param {GroupPicture} picture */
function nextEvent({ nanos, messages, nodes }) {
  const times = [...messages.map(flight => flight.arrives), ...nodes.flatMap(node => node.timers.map(timer => timer.due))];
  return Math.max(nanos + 1000, Math.min(nanos + IDLE_NANOS, ...nodes.some(node => node.writing) ? [0] : times));
}

export class Clock {
  #hall;
  #perform;
  #nanos = 0;
  #drawn = 0;
  #round = 0;
  /** @type {Promise<unknown>} */
  #work = Promise.resolve();
  #waiting = 0;

  isRunning = false;
  isHeld = false;
  speed = 1;

  /**
   * @param {GroupHall} hall
   * @param {(command: string) => Promise<GroupPicture | null>} perform returns the picture after a command; null if it failed
   */
  constructor(hall, perform) {
    this.#hall = hall;
    this.#perform = perform;
  }

  start() {
    const round = ++this.#round;
    this.isRunning = true;
    this.#nanos = this.#hall.picture?.nanos ?? 0;
    this.#drawn = performance.now();
    const frame = () => {
      if (round === this.#round) {
        this.#tick();
        requestAnimationFrame(frame);
      }
    };
    frame();
  }

  /** Stops; the promise ends when the engine has answered all that it was asked. */
  stop() {
    this.#round++;
    this.isRunning = false;
    return this.#work;
  }

  /** @param {boolean} held */
  hold(held) {
    this.isHeld = held;
    return this.#work;
  }

  #tick() {
    const now = performance.now();
    const rate = NANOS_PER_MILLI * this.speed;
    const passed = this.isHeld ? 0 : now - this.#drawn;
    this.#drawn = now;
    if (this.#hall.picture) {
      const next = nextEvent(this.#hall.picture);
      this.#nanos = Math.max(this.#nanos, Math.min(this.#nanos + passed * rate, next + MOST_AHEAD_MILLIS * rate));
      this.#hall.runTo(this.#nanos);
      if (this.#nanos >= next && !this.#waiting && !this.isHeld) {
        this.#inTurn(() => this.#runUntil(next));
      }
    }
  }

  /** @param {() => Promise<unknown>} work */
  #inTurn(work) {
    this.#waiting++;
    this.#work = this.#work.then(work).finally(() => this.#waiting--);
    return this.#work;
  }

  /** @param {string} command */
  async #show(command) {
    const picture = await this.#perform(command);
    if (picture) {
      this.#hall.follow(picture);
      this.#hall.runTo(this.#nanos);
    }
    return picture;
  }

  /** @param {number} nanos */
  async #runUntil(nanos) {
    const span = Math.round(nanos - (this.#hall.picture?.nanos ?? nanos));
    if (span > 0 && !await this.#show(`run ${span}ns`)) {
      this.stop();
    }
  }

  /**
   * Performs a command at the time that is shown; gives null if it is refused.
   *
   * @param {string} command
   */
  perform(command) {
    return this.#inTurn(async () => {
      // A command names a message by its place on the link, which further events would change.
      if (this.#hall.picture && !command.includes('-one ')) {
        await this.#runUntil(Math.min(Math.floor(this.#nanos / 1000) * 1000, nextEvent(this.#hall.picture) - 1));
      }
      return this.#show(command);
    });
  }
}
