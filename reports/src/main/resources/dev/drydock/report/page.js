/* What happens when the page opens and when somebody uses it. */
function copyCommand() {
  getSelection().selectAllChildren(element('command'));
  // Frames may not use navigator.clipboard unless the page around them allows it.
  document.execCommand('copy');
}

/** Opens the folded sections around the element that an address such as #theory leads to. */
function unfold(hash) {
  for (let fold = element(hash.slice(1))?.closest('details'); fold; fold = fold.parentElement.closest('details')) {
    fold.open = true;
  }
}

/** Paper cannot be clicked, so it gets the folded sections. */
function unfoldOnPaper() {
  const closed = document.querySelectorAll('details:is(.fold, .printed):not([open])');
  closed.forEach(fold => fold.toggleAttribute('open', true));
  addEventListener('afterprint', () => closed.forEach(fold => fold.toggleAttribute('open', false)), { once: true });
}

/** Browsers refuse links to sections in documents without an address of their own, such as a frame that another page fills. */
function followLink(event) {
  const section = element(event.currentTarget.hash.slice(1));
  unfold(event.currentTarget.hash);
  if (['about:', 'blob:'].includes(location.protocol) && section) {
    event.preventDefault();
    section.tabIndex = -1;
    section.focus({ preventScroll: true });
    section.scrollIntoView();
  }
}

/** Lets cures be copied, and applied if the lab page is around this report. */
function startCures() {
  document.querySelectorAll('.copy-cure').forEach(button => button.addEventListener('click', () =>
    copyText(button.parentElement.querySelector('code').textContent, button)));
  document.querySelectorAll('.apply-cure').forEach(button => {
    button.hidden = !window.applyInLab;
    button.addEventListener('click', () => window.applyInLab(JSON.parse(button.dataset.set)));
  });
}

startCures();
element('copy').addEventListener('click', copyCommand);
document.querySelectorAll('a[href^="#"]').forEach(link => link.addEventListener('click', followLink));
addEventListener('beforeprint', unfoldOnPaper);
addEventListener('hashchange', () => unfold(location.hash));
unfold(location.hash);
if (element('course')) {
  element('variant').addEventListener('change', fillTrials);
  element('trial').addEventListener('change', showTrial);
  element('reset').addEventListener('click', () => zoomTo(0, 100));
  element('course').addEventListener('keydown', courseKey);
  element('course').addEventListener('dblclick', () => zoomTo(0, 100));
  // In the capturing phase, which is before echarts requests the tooltip.
  element('course').addEventListener('mousemove', event => {
    pointerX = event.clientX - element('course').getBoundingClientRect().left;
  }, true);
  startStretch();
  fillTrials();
}
startPlayer();
if (element('latency')) {
  element('latency-view').addEventListener('change', () => redraw('latency'));
}
if (element('distribution')) {
  element('distribution-measure').addEventListener('change', () => redraw('distribution'));
}
if (element('track')) {
  element('track-name').addEventListener('change', () => redraw('track'));
}
addChart('course', drawCourse);
addChart('latency', drawLatency);
addChart('track', drawTrack);
addChart('distribution', drawDistribution);
document.querySelectorAll('[data-figure]').forEach(({ id, dataset }) => addChart(id, () => drawFigure(id, JSON.parse(dataset.figure))));
startCharts();
offerFigures();
