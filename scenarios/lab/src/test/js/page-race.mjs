/*
 * Measures the time from Run to the whole report of the first scenario, for lab pages that take turns. Each turn has a new Chromium
 * with a new profile. The ratios say how many times as fast a page is as the first one.
 *
 *   node scenarios/lab/src/test/js/page-race.mjs [--rounds 5] [--json] OLD/dist/lab.html dist/lab.html 'dist/lab.html?workers=1'
 *
 * With --sliders N, it measures the time from the first slider to the first new picture, in every Nth ready-made scenario.
 *
 *   node scenarios/lab/src/test/js/page-race.mjs --sliders 4 dist/lab.html
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync } from 'node:fs';
import { rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import process from 'node:process';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { parseArgs } from 'node:util';

const PATIENCE_MILLIS = 300000;

/** Presses Run in a page that has come to rest, and returns seconds since then. */
const TURN = `(async () => {
  const byId = id => document.getElementById(id);
  const sleep = millis => new Promise(done => setTimeout(done, millis));
  while (byId('verdict')?.textContent !== 'Valid') {
    await sleep(20);
  }
  document.querySelector('nav [data-view=scenarios]').click();
  await sleep(1000);
  const { add } = Results.prototype;
  const began = performance.now();
  const seconds = () => (performance.now() - began) / 1000;
  return new Promise(done => {
    let first;
    // Older pages have only the frame.
    if (byId('full')) {
      byId('full').open = true;
      new MutationObserver(() => { first ??= seconds(); }).observe(byId('picture'), { childList: true });
    }
    byId('report').onload = () => {
      first ??= seconds();
    };
    Results.prototype.add = async function (run, ...rest) {
      const results = seconds();
      const added = await add.call(this, run, ...rest);
      byId('report').onload = () => {
        first ??= seconds();
        if (!run.early) {
          const helped = run.trialsByHelper ?? [];
          done({ first, results, whole: seconds(), trialsByWorker: [helped.reduce((rest, each) => rest - each, run.done), ...helped] });
        }
      };
      return added;
    };
    byId('run').click();
  });
})()`;

/** A picture that takes longer counts as taking this long. */
const SLIDER_SECONDS = 3;

/** @param {number} every */
const sliderTurn = every => `(async () => {
  const until = async (condition, seconds = Infinity) => {
    const began = performance.now();
    while (!condition() && performance.now() - began < 1000 * seconds) {
      await new Promise(requestAnimationFrame);
    }
    return Math.min(seconds, (performance.now() - began) / 1000);
  };
  const drawn = () => document.querySelector('#picture:not(.outdated) svg');
  await until(() => element('verdict').textContent === 'Valid');
  const times = {};
  for (const { name, title } of JSON.parse(await partText('scenarios.json')).filter((each, index) => index % ${every} === 0)) {
    location.hash = '#/' + name;
    await until(() => element('glance-title').textContent === title && document.querySelector('#sliders input'));
    await until(() => element('progress').hidden, 2);
    const slider = document.querySelector('#sliders input');
    slider.stepUp(slider.value === slider.max ? -1 : 1);
    slider.dispatchEvent(new Event('input'));
    times[name] = await until(() => element('changed').textContent && drawn(), ${SLIDER_SECONDS});
  }
  return { times };
})()`;

/** @typedef {{ first: number, results: number, whole: number, processor: number, trialsByWorker: number[] }} Turn */

/** A headless Chromium, controlled through the DevTools protocol over a pipe. */
class Chromium {
  #profile = mkdtempSync(join(tmpdir(), 'drydock-race'));
  #process = spawn(process.env.CHROMIUM ?? 'chromium', [
    '--headless', '--disable-gpu', '--disable-dev-shm-usage', '--no-first-run', '--disable-background-networking',
    '--disable-component-update', '--disable-sync', '--window-size=1200,900', '--remote-debugging-pipe', `--user-data-dir=${this.#profile}`,
    ...process.getuid?.() === 0 ? ['--no-sandbox'] : [], 'about:blank',
  ], { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'], timeout: PATIENCE_MILLIS });
  #ended = once(this.#process, 'close');
  /** @type {Map<number | string, (message: any) => void>} by the id of a command, or the name of an event */
  #waiting = new Map();
  #lastId = 0;

  constructor() {
    let rest = '';
    this.#process.stdio[4].setEncoding('utf8').on('data', text => {
      const messages = (rest + text).split('\0');
      rest = messages.pop();
      messages.map(each => JSON.parse(each)).forEach(message => this.#waiting.get(message.id ?? message.method)?.(message));
    });
  }

  /** @param {number | string} key */
  next(key) {
    return Promise.race([
      new Promise(resolve => this.#waiting.set(key, resolve)),
      this.#ended.then(() => Promise.reject(new Error('Chromium ended before the page had its report'))),
    ]);
  }

  /**
   * @param {string} method
   * @param {object} params
   * @param {string} [sessionId]
   */
  async call(method, params = {}, sessionId = undefined) {
    const id = ++this.#lastId;
    this.#process.stdio[3].write(JSON.stringify({ id, method, params, sessionId }) + '\0');
    const { result, error } = await this.next(id);
    if (error || result.exceptionDetails) {
      throw new Error(`${method} failed: ${JSON.stringify(error ?? result.exceptionDetails)}`);
    }
    return result;
  }

  async close() {
    this.#process.kill();
    await this.#ended;
    // Its other processes outlive it by a moment, and write into the profile until they end.
    await sleep(500);
    await rm(this.#profile, { recursive: true, force: true, maxRetries: 10 });
  }
}

/**
 * @param {string} page a file, optionally with a query
 * @returns {Promise<Turn>} its processor time is that of all processes of the browser, including their start
 */
async function turn(page, expression = TURN) {
  const [file, query] = page.split('?');
  const browser = new Chromium();
  try {
    const { targetId } = await browser.call('Target.createTarget', { url: 'about:blank' });
    const { sessionId } = await browser.call('Target.attachToTarget', { targetId, flatten: true });
    await browser.call('Page.enable', {}, sessionId);
    await Promise.all([
      browser.next('Page.loadEventFired'),
      browser.call('Page.navigate', { url: pathToFileURL(file) + (query ? `?${query}` : '') }, sessionId),
    ]);
    const { result } = await browser.call('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true }, sessionId);
    const { processInfo } = await browser.call('SystemInfo.getProcessInfo');
    return { ...result.value, processor: processInfo.reduce((sum, each) => sum + each.cpuTime, 0) };
  } finally {
    await browser.close();
  }
}

/** @param {number[]} values */
function median(values) {
  const sorted = values.toSorted((a, b) => a - b);
  return (sorted[sorted.length - 1 >> 1] + sorted[sorted.length >> 1]) / 2;
}

const { values: options, positionals: pages } = parseArgs({
  allowPositionals: true,
  options: { rounds: { type: 'string', default: '5' }, sliders: { type: 'string' }, json: { type: 'boolean' } },
});
const rounds = Number(options.sliders ?? options.rounds);
if (!pages.length || !Number.isInteger(rounds) || rounds < 1 || !pages.every(page => existsSync(page.split('?')[0]))) {
  console.error('usage: page-race.mjs [--rounds N | --sliders N] [--json] PAGE...; each page must be a built lab.html, and N at least 1');
  process.exit(2);
}

if (options.sliders) {
  for (const page of pages) {
    const { times } = await turn(page, sliderTurn(rounds));
    const seconds = value => `${value < SLIDER_SECONDS ? '' : 'over '}${value.toFixed(2)} s`;
    Object.entries(times).forEach(([name, value]) => console.log(`${name}: ${seconds(value)}`));
    console.log(`${page}: median of ${Object.keys(times).length} scenarios: ${seconds(median(Object.values(times)))}`);
  }
  process.exit(0);
}

/** @type {Turn[][]} */
const turns = pages.map(() => []);
for (let round = 0; round < rounds; round++) {
  const order = [...pages.keys()];
  for (const index of round % 2 ? order.reverse() : order) {
    turns[index].push(await turn(pages[index]));
  }
}

const rows = turns.map((own, index) => {
  const ratios = own.map((each, round) => turns[0][round].whole / each.whole);
  return {
    page: pages[index],
    ...Object.fromEntries(['first', 'results', 'whole', 'processor'].map(key => [key, median(own.map(each => each[key]))])),
    ratio: median(ratios),
    lowest: Math.min(...ratios),
    highest: Math.max(...ratios),
    trialsByWorker: own.at(-1).trialsByWorker,
  };
});
if (options.json) {
  console.log(JSON.stringify(rows));
} else {
  console.log('| page | first picture | results | whole report | processor time | trials by worker | times as fast |\n|---|---|---|---|---|---|---|');
  for (const row of rows) {
    const times = [row.first, row.results, row.whole, row.processor].map(seconds => `${seconds.toFixed(1)} s`);
    const ratio = `${row.ratio.toFixed(2)} (${row.lowest.toFixed(2)} to ${row.highest.toFixed(2)})`;
    console.log(`| ${[row.page, ...times, row.trialsByWorker.join(', '), ratio].join(' | ')} |`);
  }
}
