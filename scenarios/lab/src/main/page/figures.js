/* Reads the key figures of a run from its report, and says which of them clearly differ from an earlier run's. */

function figuresOf(reportText, measuresCsv) {
  const report = new DOMParser().parseFromString(reportText, 'text/html');
  const textOf = (parent, selector) => parent.querySelector(selector)?.textContent.trim() ?? '';
  const names = new Map([...report.querySelectorAll('.measures tbody tr')]
    .map(row => [row.querySelector('th')?.firstChild?.textContent.trim(), textOf(row, 'th > code')]));
  const intervals = intervalsOf(measuresCsv);
  return {
    title: textOf(report, 'h1'),
    answer: textOf(report, '.answer'),
    verdict: report.querySelector('header[data-verdict]').dataset.verdict,
    state: report.querySelector('header[data-state]').dataset.state,
    tiles: [...report.querySelectorAll('.tile')].map(tile => {
      const name = textOf(tile, '.tile-name');
      const notes = [...tile.querySelectorAll('.tile-note')].map(note => note.textContent);
      return {
        name, title: tile.title, value: textOf(tile, '.tile-value'), note: notes.length > 1 ? notes[0] : '',
        interval: intervals.get(names.get(name)),
      };
    }),
  };
}

/** The confidence intervals of the means, by measure, of the first variant. A single trial has none. */
function intervalsOf(csv) {
  const [head, ...rows] = csv.trim().split('\n').map(line => line.split(','));
  const column = Object.fromEntries(head.map((name, i) => [name, i]));
  return new Map(rows.filter(row => row[column.variant] === rows[0][column.variant] && Number(row[column.trials]) > 1)
    .map(row => [row[column.measure], [row[column['mean.low']], row[column['mean.high']]]])
    .filter(([, ends]) => ends.every(end => end !== '' && end !== undefined))
    .map(([measure, ends]) => [measure, ends.map(Number)]));
}

/** "less" or "more" if the intervals do not overlap; "unclear" if they do; '' if there is nothing to compare. */
function difference(now, before) {
  if (!now?.interval || !before?.interval) {
    return '';
  }
  const [[low, high], [oldLow, oldHigh]] = [now.interval, before.interval];
  return high < oldLow ? 'less' : low > oldHigh ? 'more' : 'unclear';
}
