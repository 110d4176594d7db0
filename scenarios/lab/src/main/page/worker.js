/* The worker: holds the compiled lab and answers requests. {id, call, args} is answered by {id, result} or {id, error}.
   A run goes on in slices, so that checks, completion and "stop" are answered while it runs. */
const SLICE_MILLIS = 50;
const EARLY_MILLIS = 2500;
const turns = new MessageChannel();
let lab = null;
let charts = null;
let run = null;

async function load(module, chartLibrary) {
  lab = (await TeaVM.wasmGC.load(await partBytes(module))).exports;
  charts = partBytes(chartLibrary).then(bytes => JSON.parse(new TextDecoder().decode(bytes)));
}

/** What a report says about the machine that made it. */
function machine() {
  const agent = navigator.userAgent;
  const [, browser, version] = /(Firefox|Edg|OPR|Chrome|Version)\/(\d+)/.exec(agent.replace(/Chrome(?=.*(Edg|OPR)\/)/, '')) ?? [];
  return JSON.stringify({
    browser: browser ? `${{ Edg: 'Edge', OPR: 'Opera', Version: 'Safari' }[browser] ?? browser} ${version}` : 'a browser',
    system: /Android|iPhone|iPad|Windows|Mac OS X|CrOS|Linux/.exec(agent)?.[0] ?? 'an unknown system',
    processors: navigator.hardwareConcurrency ?? 1,
  });
}

/** With early, the results of the first trials are sent while the others run. */
function start(id, yaml, choices, early) {
  lab.start(yaml, JSON.stringify(choices));
  run = { id, early, paused: false, lastTrial: false, done: 0, millis: 0 };
  turns.port2.postMessage(null);
}

/** One slice of the run, then a turn for the messages that have arrived. */
async function moveOn() {
  if (!run || run.paused) {
    return;
  }
  const { id } = run;
  try {
    const began = performance.now();
    const state = JSON.parse(lab.advance(SLICE_MILLIS));
    run.millis += performance.now() - began;
    const stopped = !state.finished && run.lastTrial && state.done > run.done;
    run.done = state.done;
    if (state.finished || stopped) {
      await finish(stopped);
    } else {
      const early = run.early && state.done > 1 && run.millis > EARLY_MILLIS;
      if (early) {
        run.early = false;
      }
      postMessage({ id, progress: { ...state, millis: run.millis, results: early ? results(await charts) : null } });
      turns.port2.postMessage(null);
    }
  } catch (error) {
    run = null;
    postMessage({ id, error: plain(error) });
  }
}

async function finish(stopped) {
  const { id, done } = run;
  run = null;
  if (stopped) {
    lab.stop();
  }
  try {
    postMessage({ id, result: done > 0 ? { done, stopped, ...results(await charts) } : { done, stopped } });
  } catch (error) {
    postMessage({ id, error: plain(error) });
  }
}

/** Everything that is kept of a run. Files are Blobs, which do not use up the page's memory. */
function results({ base64, hash }) {
  const html = lab.report(base64, hash, machine());
  return {
    html: new Blob([html], { type: 'text/html' }),
    // Without charts and scripts: what the list of runs reads.
    head: html.slice(html.indexOf('<body'), html.indexOf('<script', html.indexOf('<body'))),
    measures: lab.measures(),
    record: new Blob([lab.record()], { type: 'application/json' }),
  };
}

const CALLS = {
  load,
  pause() {
    if (run) {
      run.paused = true;
    }
  },
  resume() {
    if (run && run.paused) {
      run.paused = false;
      turns.port2.postMessage(null);
    }
  },
  /** With afterTrial, the trial that runs is completed first. */
  stop(afterTrial) {
    if (run && afterTrial) {
      run.lastTrial = true;
      CALLS.resume();
    } else if (run) {
      return finish(true);
    }
    return undefined;
  },
};

/** An error as data: the page turns its kind into advice. */
function plain(error) {
  const message = String(error && error.message || error);
  if (error instanceof RangeError) {
    return { kind: /stack/i.test(message) ? 'stack' : 'memory', message };
  }
  return { kind: error instanceof WebAssembly.RuntimeError ? 'broken' : 'lab', message };
}

turns.port1.onmessage = moveOn;
onmessage = async ({ data: { id, call, args } }) => {
  try {
    if (call === 'start') {
      start(id, ...args);
    } else if (!CALLS[call] && !lab[call]) {
      throw new Error('This page cannot do that.');
    } else {
      postMessage({ id, result: await (CALLS[call] ? CALLS[call](...args) : lab[call](...args)) });
    }
  } catch (error) {
    postMessage({ id, error: plain(error) });
  }
};
