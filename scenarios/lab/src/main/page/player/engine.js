/* The player's side of the engine: opens a situation and asks about it. */
const PLAYER_SLICE_MILLIS = 100;

class PlayerEngine {
  #engine;
  #opened = 0;

  constructor(engine) {
    this.#engine = engine;
  }

  /** Opens a situation in place of the one before. onProgress gets the share that is done; the promise is true unless
      another situation was opened meanwhile. */
  async open(situation, onProgress = () => {}) {
    const number = ++this.#opened;
    await this.#engine.call('playOpen', JSON.stringify(situation));
    for (let finished = false; !finished;) {
      if (number !== this.#opened) {
        return false;
      }
      const state = await this.#engine.json('playAdvance', PLAYER_SLICE_MILLIS);
      ({ finished } = state);
      onProgress(state.share);
    }
    return number === this.#opened;
  }

  /** Asks by one of the names that begin with "play"; texts that are JSON are parsed. */
  async call(name, ...args) {
    const answer = await this.#engine.call(name, ...args);
    if (name.endsWith('Columns')) {
      return new Uint8Array(answer.buffer, answer.byteOffset, answer.byteLength);
    }
    return typeof answer === 'string' && name !== 'playScript' && name !== 'playCommand' ? JSON.parse(answer) : answer;
  }
}
