/* The search for a cure after a failed run: its progress, Stop, and the button that searches further. The report shows what it finds. */

/**
 * @typedef {{number: number, update: string}} SearchedRun
 * @typedef {{share: number}} SearchProgress
 * @typedef {{cures: number, further: boolean, stopped: boolean, files: object}} SearchResult
 * @typedef {object} SearchingEngine
 * @property {(name: string) => Promise<unknown>} call
 * @property {(thorough: boolean, update: string, onProgress: (progress: SearchProgress) => void) => Promise<SearchResult>} cure
 */

export class CureBar {
  #engine;
  #onFound;
  /** @type {SearchedRun | null} The latest run, which is the one that the worker has. */
  #run = null;
  /** @type {Promise<void> | null} */
  #search = null;

  /**
   * @param {SearchingEngine} engine
   * @param {(run: SearchedRun, files: object) => Promise<void>} onFound gets the files of a run again, with what was found
   */
  constructor(engine, onFound) {
    this.#engine = engine;
    this.#onFound = onFound;
    element('cure-stop').addEventListener('click', () => this.stop());
    element('cure-further').addEventListener('click', () => {
      this.#start(true);
      element('cure-stop').focus();
    });
  }

  /** @param {SearchedRun} run whose failure has just been shown */
  follow(run) {
    this.#run = run;
    this.#start(false);
  }

  /** Ends the search, if there is one; what it has found stays. */
  async stop() {
    if (this.#search) {
      // If the worker has died, the search itself says so.
      this.#engine.call('stopCure').catch(() => {});
      await this.#search;
    }
  }

  /** Makes way for another run. */
  async close() {
    await this.stop();
    element('cure').hidden = true;
  }

  /** @param {boolean} thorough */
  #start(thorough) {
    if (this.#run) {
      this.#search ??= this.#find(this.#run, thorough).finally(() => { this.#search = null; });
    }
  }

  /**
   * @param {SearchedRun} run
   * @param {boolean} thorough
   */
  async #find(run, thorough) {
    element('cure-bar').removeAttribute('value');
    this.#show(`Searching for a cure for run ${run.number} …`, { searching: true });
    try {
      const { cures, further, stopped, files } = await this.#engine.cure(thorough, run.update,
        ({ share }) => element('cure-bar').setAttribute('value', String(share)));
      await this.#onFound(run, files);
      const found = cures ? `The report of run ${run.number} has ${cures === 1 ? 'a cure' : `${cures} cures`}.`
        : `No cure for run ${run.number} ${further ? 'so far' : 'was found'}.`;
      this.#show((stopped ? 'Stopped. ' : '') + found, { further });
    } catch (error) {
      this.#show(`The search for a cure failed. ${adviceFor(error, 'cure')}`, {});
    }
  }

  /**
   * @param {string} text
   * @param {{searching?: boolean, further?: boolean}} state
   */
  #show(text, { searching = false, further = false }) {
    const hadFocus = document.activeElement === element('cure-stop');
    element('cure').hidden = false;
    element('cure-state').textContent = text;
    element('cure-bar').hidden = !searching;
    element('cure-stop').hidden = !searching;
    element('cure-further').hidden = !further;
    if (hadFocus) {
      element(further ? 'cure-further' : 'report').focus();
    }
  }
}

globalThis.CureBar = CureBar;
