/* Benchmarks over their builds. A chart is drawn when it comes near the window. */
const NAME_WIDTH = 62;
const drawn = new Set();

const percentMore = percent =>
  (percent > 0 ? '+' : percent < 0 ? '−' : '') + Number(Math.abs(percent).toFixed(Math.abs(percent) < 10 ? 1 : 0)) + ' %';
const counted = value => Number(value.toPrecision(6)).toLocaleString('en');

// In percent, the numbers on axes are rounder.
data.curves.filter(curve => curve.ratio).forEach(curve => {
  curve.values = curve.values.map(ratio => 100 * (ratio - 1));
  curve.levels = curve.levels.map(ratio => 100 * (ratio - 1));
});

/** The range of nearly all values, so that a single wild one does not flatten the rest; at least ten percent. */
function range(curve) {
  const sorted = curve.values.concat(curve.levels).sort((a, b) => a - b);
  const low = sorted[Math.floor(0.02 * (sorted.length - 1))];
  const high = sorted[Math.ceil(0.98 * (sorted.length - 1))];
  const levels = [...new Set(curve.levels)];
  const [least, most] = [Math.min(low, ...levels), Math.max(high, ...levels)];
  const tenPercent = curve.ratio ? 10 : 0.1 * most || 1;
  const room = Math.max(0.1 * (most - least), (tenPercent - (most - least)) / 2);
  return [curve.ratio ? least - room : Math.max(0, least - room), most + room];
}

/** Vertical lines at the steps, with the names of the builds where there is room for them. */
function stepLines(curve, width) {
  let named = -Infinity;
  return curve.steps.map(at => {
    const place = at / curve.values.length * width;
    const show = place - named > NAME_WIDTH;
    named = show ? place : named;
    return {
      xAxis: at, lineStyle: { color: colour(curve.levels[at] > curve.levels[at - 1] ? '--fault' : '--leader'), type: 'solid', width: 1.5 },
      label: { show, align: place > width - NAME_WIDTH / 2 ? 'right' : 'center', formatter: () => data.builds[curve.first[at]].split(' ')[0], color: colour('--ink'), fontSize: 11, width: NAME_WIDTH, overflow: 'truncate' },
    };
  });
}

function draw(index) {
  const curve = data.curves[index];
  const format = curve.ratio ? percentMore : counted;
  const [low, high] = range(curve);
  const inside = value => Math.min(high, Math.max(low, value));
  const date = i => (data.builds[curve.first[i]] || '').split(' ').pop();
  drawn.add(index);
  show('chart-' + index, Object.assign(base(), {
    grid: { left: 62, right: 22, top: 26, bottom: 28 },
    tooltip: Object.assign(tooltip(), {
      trigger: 'axis',
      formatter: params => {
        const i = params[0].dataIndex;
        const count = curve.counts[i];
        return '<b>' + escaped(data.builds[curve.first[i]]) + '</b><br>' + format(curve.values[i])
          + (count > 1 ? ' (median of ' + count + ' results from here)' : '') + '<br>level: ' + format(curve.levels[i]);
      },
    }),
    xAxis: axis({
      type: 'category', data: curve.values.map((value, i) => i), splitLine: { show: false },
      axisLabel: { color: colour('--quiet'), formatter: i => date(Number(i)), hideOverlap: true, showMinLabel: true },
    }),
    yAxis: axis({
      min: low, max: high, splitNumber: 4, axisLine: { show: false },
      axisLabel: { color: colour('--quiet'), formatter: format, showMinLabel: false, showMaxLabel: false },
    }),
    series: [{
      type: 'scatter', data: curve.values.map(inside), symbolSize: curve.values.length > 150 ? 3 : 5,
      itemStyle: { color: colour('--median'), opacity: 0.8 },
    }, {
      type: 'line', step: 'end', symbol: 'none', data: curve.levels, lineStyle: { color: colour('--tail'), width: 2.2 },
      markLine: { silent: true, symbol: 'none', data: stepLines(curve, element('chart-' + index).clientWidth - 84) },
    }],
  }));
}

const near = new IntersectionObserver(entries => entries.filter(entry => entry.isIntersecting).forEach(entry => {
  near.unobserve(entry.target);
  draw(Number(entry.target.id.slice('chart-'.length)));
}), { rootMargin: '600px' });
data.curves.forEach((curve, i) => near.observe(element('chart-' + i)));

if (element('filter')) {
  element('filter').addEventListener('input', () => {
    const wanted = element('filter').value.toLowerCase().split(/\s+/);
    document.querySelectorAll('.trend').forEach(trend => {
      const name = trend.querySelector('h2').textContent.toLowerCase();
      trend.hidden = !wanted.every(part => name.includes(part));
    });
  });
}

let width = innerWidth;
addEventListener('resize', () => {
  if (innerWidth !== width) {
    width = innerWidth;
    Object.values(charts).forEach(chart => chart.resize());
  }
});
const drawAgain = () => {
  colours.clear();
  drawn.forEach(draw);
};
matchMedia('(prefers-color-scheme: dark)').addEventListener('change', drawAgain);
addEventListener('beforeprint', () => {
  colours.clear();
  data.curves.forEach((curve, i) => draw(i));
});
addEventListener('afterprint', drawAgain);
