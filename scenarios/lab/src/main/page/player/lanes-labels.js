/* Names of messages beside their arrows, where there is room for them. */
const LANE_LABELS = 60;
/** Pixels of the diagram's width for each arrow, so that names are worth reading. */
const LANE_ROOM = 15;

/** Draws names without overlaps: one for all messages of a kind that a node sent at once, those that explain most first. */
function laneLabels(painter, arrows, messages, colours) {
  const inside = arrows.filter(({ x1, x2 }) => x2 > painter.view.left && x1 < painter.view.end && x2 - x1 > 15).reverse();
  if (arrows.length > 300 || inside.length > (painter.view.right - painter.view.left) / LANE_ROOM) {
    return;
  }
  const named = new Set();
  const { context, view } = painter;
  const taken = [];
  const slots = [0.5, 0.35, 0.65, 0.22, 0.78];
  for (const arrow of inside) {
    if (taken.length >= LANE_LABELS) {
      return;
    }
    const together = [messages.kind[arrow.i], messages.from[arrow.i], messages.sent[arrow.i]].join();
    if (named.has(together)) {
      continue;
    }
    const text = messages.kinds[messages.kind[arrow.i]];
    const width = painter.width(text, 11) + 8;
    const x1 = Math.max(view.left, arrow.x1);
    const x2 = Math.min(view.end, arrow.x2);
    const slope = (arrow.y2 - arrow.y1) / (arrow.x2 - arrow.x1 || 1);
    for (const slot of slots) {
      const x = x1 + (x2 - x1) * slot;
      const y = arrow.x2 - arrow.x1 < 1 ? arrow.y1 + (arrow.y2 - arrow.y1) * slot : arrow.y1 + (x - arrow.x1) * slope;
      const box = { x1: x - width / 2, x2: x + width / 2, y1: y - 8, y2: y + 8 };
      const free = box.x1 >= view.left && box.x2 <= view.end
        && view.ys.every((lane, k) => Math.abs(lane - y) > view.half(k) + 8)
        && taken.every(other => box.x2 < other.x1 || box.x1 > other.x2 || box.y2 < other.y1 || box.y1 > other.y2);
      if (free) {
        taken.push(box);
        named.add(together);
        context.fillStyle = colours.card;
        context.fillRect(box.x1, y - 7, width, 14);
        const colour = arrow.fate === LANE_FATES.LOST ? colours.fault : colours.ink;
        painter.text(text, x, y + 0.5, colour, { size: 11, align: 'center' });
        break;
      }
    }
  }
}
