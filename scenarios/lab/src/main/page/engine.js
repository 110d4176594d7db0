/* Talks to the worker. A worker that dies is replaced, and gets the files again that lie beside the scenario. */

/** True if this browser has the WebAssembly that the lab is compiled to: a module with one struct type is valid. */
function canRunLab() {
  return typeof WebAssembly === 'object' && typeof DecompressionStream === 'function'
      && WebAssembly.validate(Uint8Array.of(0, 97, 115, 109, 1, 0, 0, 0, 1, 5, 1, 95, 1, 120, 0));
}

const MOST_WORKERS = 8;

/** How many workers a run may use: one for each processor and GB of memory, or as many as ?workers= in the address says. */
function workersOfRun(query = location.search, { hardwareConcurrency = 1, deviceMemory = 4 } = navigator) {
  const asked = Number(new URLSearchParams(query).get('workers'));
  return Number.isInteger(asked) && asked > 0 ? Math.min(asked, 4 * MOST_WORKERS)
    : Math.max(1, Math.min(hardwareConcurrency, Math.floor(deviceMemory), MOST_WORKERS));
}

class LabError extends Error {
  constructor({ kind, message }) {
    super(message);
    this.kind = kind;
  }
}

class Engine {
  #worker = null;
  #waiting = new Map();
  #lastId = 0;
  #files = new Map();
  #ready = null;
  #workers;

  constructor(workers = workersOfRun()) {
    this.#workers = workers;
  }

  /** Loads the module; later calls return the same promise until the worker dies. */
  ready() {
    this.#ready ??= this.#start();
    return this.#ready;
  }

  async #start() {
    const [runtime, worker, helper] = await Promise.all(['runtime.js', 'worker.js', 'helper.js'].map(partText));
    const script = text => new Blob([runtime, '\n', text], { type: 'text/javascript' });
    const address = URL.createObjectURL(script(worker));
    this.#worker = new Worker(address);
    this.#worker.onmessage = ({ data }) => this.#hear(data);
    this.#worker.onerror = event => {
      event.preventDefault();
      this.replace({ kind: 'broken', message: event.message || 'The worker ended.' });
    };
    await this.#ask('load', [part('lab.wasm'), part('charts.json'), script(helper)]);
    URL.revokeObjectURL(address);
    for (const [name, text] of this.#files) {
      await this.#ask('put', [name, text]);
    }
  }

  #ask(call, args, onProgress) {
    const id = ++this.#lastId;
    return new Promise((resolve, reject) => {
      this.#waiting.set(id, { resolve, reject, onProgress });
      this.#worker.postMessage({ id, call, args });
    });
  }

  #hear({ id, progress, result, error }) {
    const request = this.#waiting.get(id);
    if (progress) {
      request?.onProgress?.(progress);
      return;
    }
    this.#waiting.delete(id);
    if (error) {
      request?.reject(new LabError(error));
      if (error.kind === 'broken' || error.kind === 'memory') {
        this.replace(error);
      }
    } else {
      request?.resolve(result);
    }
  }

  /** Ends the worker at once. All open requests fail with this error; the next request starts a new worker. */
  replace(error) {
    this.#worker?.terminate();
    this.#worker = null;
    this.#ready = null;
    const open = [...this.#waiting.values()];
    this.#waiting.clear();
    open.forEach(request => request.reject(new LabError(error)));
  }

  async call(name, ...args) {
    await this.ready();
    return this.#ask(name, args);
  }

  async json(name, ...args) {
    return JSON.parse(await this.call(name, ...args));
  }

  async put(name, text) {
    this.#files.set(name, text);
    await this.call('put', name, text);
  }

  get files() {
    return this.#files;
  }

  /** Runs a scenario; the promise has its results. With early, some progress messages have a picture of the trials so far. */
  async run(yaml, choices, early, onProgress) {
    await this.ready();
    return this.#ask('start', [yaml, choices, early, this.#workers], onProgress);
  }

  /** Searches for a cure for the latest run; update is the workload whose update it simulates, or empty. */
  async cure(thorough, update, onProgress) {
    await this.ready();
    return this.#ask('cure', [thorough, update], onProgress);
  }
}
