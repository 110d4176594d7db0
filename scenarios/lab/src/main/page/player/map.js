/* How many flights of a message fit into the picture when the reader begins to step. */
const FLIGHTS = 8;
/** In a trial that was taken over, each choice takes as long as a step of an own play. */
const CHOSEN_STEPS = 24;
const MOST_SAMPLES = 500;

/** The usual time from sending a message to its arrival, in nanoseconds; 0 if none has arrived. */
function usualFlight({ count, sent, ended }) {
  const flights = [];
  for (let i = 0; i < count; i += Math.ceil(count / MOST_SAMPLES)) {
    if (ended[i] > sent[i]) {
      flights.push(ended[i] - sent[i]);
    }
  }
  return flights.sort((a, b) => a - b)[flights.length >> 1] ?? 0;
}

/* The picture of all nodes and messages, with the servers' queues under it where there are any. */
class PlayerMap {
  #player;
  #lanes = null;
  #queues = null;
  /** The stretch of time to show at the first step; 0 afterwards, when the reader has chosen one. */
  #closeUp = 0;
  #isTakenOver = false;

  constructor(player) {
    this.#player = player;
    this.lanes = make('div', { className: 'diagram' });
    this.queues = make('div', { className: 'queues', hidden: true });
    this.root = make('div', { className: 'player-map' }, this.lanes, this.queues);
  }

  open(overview, columns, opened) {
    if (opened) {
      this.#lanes?.destroy();
      this.lanes.replaceChildren();
      this.#lanes = new Lanes(this.lanes, {
        onPosition: position => {
          this.#closeUp = 0;
          this.#player.controls.pause();
          this.#player.go(position);
        },
        onStretch: (from, until) => from === null ? this.#player.moments.close() : this.#player.moments.digest(from, until),
      });
      this.#queues?.destroy();
      this.lanes.hidden = overview.nodes.length === 0;
      this.queues.hidden = !overview.services;
      this.#queues = overview.services ? new Queues(this.queues, this.#player) : null;
    }
    // A trial that was taken over keeps its times.
    this.#lanes.data(this.#player.hasTimes ? { ...overview, kind: 'trial' } : overview, columns);
    const isTakenOver = this.#player.isFree && this.#player.hasTimes;
    if (isTakenOver && !this.#isTakenOver) {
      this.#closeUp = CHOSEN_STEPS * STEP_NANOS;
    }
    this.#isTakenOver = isTakenOver;
    if (opened) {
      this.#lanes.fit();
      this.#closeUp = !this.#player.hasTimes ? 0 : FLIGHTS * usualFlight(this.#lanes.messages);
    }
  }

  show(scene) {
    this.#lanes.position(scene.position, scene.time, scene);
    if (this.#closeUp > 0 && scene.position > 0) {
      this.#lanes.show(scene.time - this.#closeUp * 0.7, scene.time + this.#closeUp * 0.3, true);
      this.#closeUp = 0;
    }
    this.#queues?.show(scene);
  }

  /** Shows a stretch of time with a little room around it. */
  reveal(from, until) {
    this.#closeUp = 0;
    const room = (until - from) * 0.08;
    this.#lanes.show(Math.max(0, from - room), until + room, true);
  }
}
