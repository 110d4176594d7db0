/* A small picture of a story, drawn from its commands: a lane for each node, and what happens to it from left to right. */
const PICTURE = { width: 260, height: 104, margin: 18, most: 16 };

function shape(name, attributes, ...children) {
  const made = document.createElementNS('http://www.w3.org/2000/svg', name);
  Object.entries(attributes).forEach(([key, value]) => made.setAttribute(key, value));
  made.append(...children);
  return made;
}

function storyPicture(text) {
  const { width, height, margin, most } = PICTURE;
  const commands = [...text.matchAll(/^\$ ([a-z-]+) *(.*)$/gm)].map(([, what, rest]) => ({ what, words: rest.split(/\s+/) }));
  const count = Math.min(7, Number(commands.find(({ what }) => what === 'group')?.words[0]) || 3);
  const events = commands.filter(({ what }) => /^(timeout|deliver|lose|drop|crash|write)/.test(what)).slice(0, most);
  const lane = node => margin + (Number(node?.slice(1)) - 1) * (height - 2 * margin) / Math.max(1, count - 1);
  const step = (width - 2 * margin) / Math.max(6, events.length + 1);
  const all = Array.from({ length: count }, (_, i) => `n${i + 1}`);
  let actor = 'n1';
  const shapes = events.flatMap(({ what, words }, i) => {
    const x = margin + step * (i + 0.6);
    const arrow = (from, to, kind) => shape('path', { class: kind, d: `M${x} ${lane(from)}L${x + step * 0.8} ${lane(to)}` });
    if (/^(deliver|lose|drop)/.test(what)) {
      const kind = what.startsWith('deliver') ? 'arrow' : 'lost';
      return words[1] ? [arrow(words[0], words[1], kind)] : all.filter(node => node !== actor).map(node => arrow(actor, node, kind));
    }
    actor = words[0] || actor;
    const y = lane(actor);
    return what === 'crash' ? [shape('path', { class: 'crash', d: `M${x - 5} ${y - 5}l10 10m0-10l-10 10` })]
      : [shape('circle', { class: what === 'write' ? 'client' : 'timeout', cx: x, cy: y, r: 5 })];
  }).filter(each => !each.outerHTML.includes('NaN'));
  return shape('svg', { class: 'story-picture', viewBox: `0 0 ${width} ${height}`, 'aria-hidden': 'true' },
    ...all.map(node => shape('path', { class: 'lane', d: `M${margin / 2} ${lane(node)}H${width - margin / 2}` })), ...shapes);
}
