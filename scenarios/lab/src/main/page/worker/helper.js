/* A further worker of one run: simulates the trials that it is lent, in their order. helpers.js is the other side. */
import { loadLab } from './compiled.js';

/** @import { Lab } from './compiled.js' */
/** @import { FromHelper, Task, ToHelper } from './helpers.js' */

/** Between slices it reports its progress, and can be paused or ended. */
const HELPER_SLICE_MILLIS = 50;

const slices = new MessageChannel();
/** @type {Lab} */
let lab;
/** @type {string[]} the first is being simulated */
const ids = [];
let millis = 0;
let paused = false;
let scheduled = false;

/** @param {FromHelper} message */
function send(message) {
  postMessage(message, message.kind === 'result' ? [message.result.buffer] : []);
}

/** @param {Task} task */
async function prepare({ module, files, yaml, choices }) {
  ({ lab } = await loadLab(module));
  for (const [name, text] of Object.entries(JSON.parse(files))) {
    lab.put(name, text);
  }
  lab.help(yaml, choices);
  send({ kind: 'ready' });
}

function schedule() {
  if (!scheduled && !paused && ids.length) {
    scheduled = true;
    slices.port2.postMessage(null);
  }
}

/** An exception is left uncaught: the worker that started this one hears of it as an error event. */
slices.port1.onmessage = () => {
  const [id] = ids;
  const began = performance.now();
  const result = lab.helpAdvance(id, HELPER_SLICE_MILLIS);
  millis += performance.now() - began;
  if (result) {
    send({ kind: 'result', id, result, millis });
    ids.shift();
    millis = 0;
  } else {
    send({ kind: 'progress', id, share: lab.helpShare() });
  }
  scheduled = false;
  schedule();
};

onmessage = (/** @type {MessageEvent<ToHelper>} */ { data }) => {
  if (data.kind === 'task') {
    prepare(data.task).catch(reportError);
  } else if (data.kind === 'trials') {
    ids.push(...data.ids);
  } else {
    paused = data.paused;
  }
  schedule();
};

onmessageerror = () => reportError(new Error('the task cannot be read'));
