/* Shows and saves the figures of a sweep, which the page holds as finished SVG. */

/** @typedef {{ view: string, file: string, svg: string, caption: string }} SweepFigure */

/** @param {HTMLElement} drawing the element that shows a figure */
function offerSweep(drawing) {
  /** @type {SweepFigure[][]} */
  const figures = JSON.parse(document.getElementById('sweep-data')?.textContent ?? '[]');
  const measure = /** @type {HTMLSelectElement} */ (document.getElementById('sweep-measure'));
  const view = /** @type {HTMLSelectElement} */ (document.getElementById('sweep-view'));
  const chosen = () => figures[measure.selectedIndex][view.selectedIndex];
  const showChosen = () => {
    drawing.innerHTML = chosen().svg;
    document.getElementById('sweep-caption')?.replaceChildren(chosen().caption);
  };
  // Another measure is shown in the same way, if it has such a figure.
  const listViews = () => {
    const names = figures[measure.selectedIndex].map(figure => figure.view);
    const kept = Math.max(0, names.indexOf(view.value));
    view.replaceChildren(...names.map(name => new Option(name, name)));
    view.selectedIndex = kept;
    view.parentElement?.toggleAttribute('hidden', names.length === 1);
    showChosen();
  };
  measure.addEventListener('change', listViews);
  view.addEventListener('change', showChosen);
  document.getElementById('sweep-save')?.addEventListener(
    'click', () => download(chosen().file, new Blob([chosen().svg], { type: 'image/svg+xml' })));
  listViews();
}

offerSweep(/** @type {HTMLElement} */ (document.getElementById('sweep')));
