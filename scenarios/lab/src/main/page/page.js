/* What happens when the page opens, and how its parts work together. */
/** All its trials must end within five seconds on two cores; page-race.mjs measures that. */
const FIRST_SCENARIO = 'raft-leader-kill';

function startSharing(scenario, sources) {
  element('share').addEventListener('click', async () => {
    const panel = element('share-panel');
    panel.hidden = !panel.hidden;
    element('share').setAttribute('aria-expanded', !panel.hidden);
    if (panel.hidden) {
      return;
    }
    const { name, text, choices } = scenario;
    const files = sources.filesToShare({ name, text });
    const link = sharedAddress() + await linkFragment({ name, text, choices, files });
    const fits = link.length <= LONGEST_LINK;
    element('link').value = fits ? link : '';
    element('link').parentElement.hidden = !fits;
    element('link-note').textContent = !fits
      ? 'This scenario is too long for a link. Save it, and send the file instead: it can be dropped into this page.'
      : linkNote('The scenario is in the link itself; no server stores it.');
    if (fits) {
      element('link').select();
    } else {
      element('save').focus();
    }
  });
  element('copy').addEventListener('click', async () => {
    element('link').select();
    try {
      await navigator.clipboard.writeText(element('link').value);
    } catch {
      document.execCommand('copy');
    }
    say('Link copied.');
  });
}

async function startPage() {
  startViews();
  // The manual is shipped beside the page, but drydock view serves only the page.
  element('manual').hidden = Boolean(viewServer);
  const engine = startedEngine;
  if (!canRunLab()) {
    document.body.classList.remove('arriving');
    element('start').hidden = true;
    element('no-lab').textContent = NO_LAB;
    element('no-lab').hidden = false;
    element('demo').textContent = NO_LAB;
    engine.call = () => new Promise(() => {});
  }
  // Modules have run when the document is ready.
  const modules = new Promise(resolve => document.addEventListener('DOMContentLoaded', resolve));
  const [editor, scenarios, symptoms, stories] = await Promise.all(
    [...['editor.js', 'scenarios.json', 'symptoms.json', 'stories.json'].map(partText), modules]);
  // A script of 350 KB, a third of it when packed.
  (0, eval)(editor);
  const save = () => remember(scenario.edited, {
    text: scenario.text, opened: scenario.opened, name: scenario.name, choices: scenario.choices,
    files: Object.fromEntries([...engine.files].filter(([file]) => !(file in (list.find(scenario.name)?.files ?? {})))),
  });
  const cures = new CureBar(engine, (searched, files) => results.revise(searched, files));
  const scenario = new Scenario(engine, {
    onRun: () => run.start(),
    onChange: () => { cures.stop(); save(); list.mark(scenario.name); sliders.follow(); },
    onChecked: () => sliders.follow(),
  });
  const sliders = new Sliders(engine, scenario, () => run.start({ bySlider: true }));
  sliders.select(canRunLab() ? 'sliders' : 'editor');

  /** Opens a text in the editor; typed text that it replaces can be brought back. To uncover is to leave any view that hides the editor. */
  function open(next, { uncover = false } = {}) {
    const before = scenario.edited
      ? { name: scenario.name, text: scenario.text, opened: scenario.opened, choices: scenario.choices } : null;
    sources.put(next);
    scenario.open(next);
    list.mark(next.name ?? '');
    element('share-panel').hidden = true;
    const covered = uncover && !narrow.matches && element('edit').offsetParent === null;
    if (covered || ['home', 'lecture'].includes(document.body.dataset.side)) {
      show('scenarios');
    }
    show(narrow.matches ? 'edit' : document.body.dataset.side, { focus: narrow.matches });
    if (before) {
      say(`Opened ${next.title ?? next.name}.`, () => open(before), 'Bring back my text');
    }
  }

  function openAndRun(next, options) {
    open(next, options);
    run.start();
  }

  /** Writes a cure into the text with which it was tried, and runs that. */
  async function applyCure(failed, set) {
    try {
      open({ ...failed, title: `run ${failed.number} with its cure`, text: await engine.call('edited', failed.text, set.join('\0')) });
      await run.start();
    } catch (error) {
      say(adviceFor(error, 'cure'));
    }
  }

  /** Opens a story in the lecture view, unless a step of its diagram is asked for, and all else in the player. */
  function openScript(situation) {
    return isStory(situation.script ?? '') && situation.step === undefined ? lessons.open(situation) : openPlayer(situation);
  }

  /** The state is that of the link's entry in the browser's history, if the page made that entry. */
  async function openLink(link, state) {
    try {
      const shared = await readLink(link);
      if (shared?.lecture) {
        await lessons.open(sources.prepare(shared.lecture), state?.isOwnWork || undefined);
        return;
      }
      if (shared?.situation) {
        openScript(shared.situation);
        return;
      }
      const known = shared?.name && list.find(shared.name);
      if (shared?.text !== undefined) {
        openShared({ ...shared, opened: known ? known.text : undefined, title: 'the shared scenario' });
      } else if (known) {
        openShared(known);
      } else if (!shared || !lessons.openPath(shared.name)) {
        say(shared ? `There is no scenario or lesson ${shared.name}.` : 'This link holds no scenario.');
      }
    } catch (error) {
      say(error.message);
    }
  }

  /** Opens the scenario of a link, and clears the address, so that a reload brings back what was typed since. */
  function openShared(next) {
    openAndRun(next, { uncover: true });
    followView('');
  }

  async function openLocation(address) {
    if (new URL(address).hash.length > 1) {
      await openLink(address, history.state);
    } else if (history.state?.view === 'home') {
      show('home');
    }
  }

  const list = new ScenarioList(JSON.parse(scenarios), JSON.parse(symptoms), JSON.parse(stories), openAndRun, openLink);
  const sources = new ScenarioSources(engine, list, scenario);
  const results = new Results(run => open(run), applyCure);
  const run = new Run(engine, scenario, results, cures);
  const containers = new Containers(engine, openAndRun);

  const playing = engineForPlayer(engine);
  const lessons = new Lessons(playing, JSON.parse(stories), script => sources.prepare({ script }).scenario ?? '');
  startPlayer(new PlayerEngine(playing), scenario, sources, situation => lessons.showStep(situation));
  startSharing(scenario, sources);
  element('save').addEventListener('click', () =>
    saveFile(fileName(scenario.name || scenario.title) + '.yaml', new Blob([scenario.text], { type: 'application/yaml' })));
  startFiles({
    scenario: ([file]) => {
      sliders.select('editor');
      open(file);
    },
    containers: files => containers.add(files),
    script: ([file]) => openScript({ script: file.text, name: file.name }),
    data: async files => {
      await Promise.all(files.map(({ name, text }) => engine.put(name, text)));
      say(`The scenario can now read ${files.map(file => file.name).join(', ')}.`);
      scenario.check();
    },
  });

  const address = location.href;
  const { state } = history;
  const before = state?.view;
  show(before && before !== 'lecture' ? before : location.hash.length > 1 || servedScenario() ? 'scenarios' : 'home');
  const recalled = recall();
  const first = servedScenario() ?? (recalled.text === undefined ? list.find(FIRST_SCENARIO) : recalled);
  sources.put(first);
  scenario.open(first);
  list.mark(scenario.name);
  await showServedReport(results);
  addEventListener('hashchange', event => openLocation(event.newURL));
  if (new URL(address).hash.length > 1) {
    await openLink(address, state);
  }
  // The same text gives the same results, so after a reload they are simulated again, once they are looked at.
  const fillResults = () => element('results').offsetParent && run.startFirst();
  document.addEventListener('viewchange', fillResults);
  fillResults();
}

// A lesson that is still opening uncovers the page itself.
startPage().finally(() => document.body.matches('.opening') || document.body.classList.remove('arriving'));
