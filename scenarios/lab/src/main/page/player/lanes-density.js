/* Draws how many messages pass between two lanes at each pixel, where there are too many for arrows. */
/** How opaque the densest places are, of 255. */
const LANE_DENSEST = 100;
/** Pixels over which the densities of a long stretch are averaged. */
const LANE_BLUR = 8;

class LaneDensity {
  constructor() {
    this.canvas = document.createElement('canvas');
    this.context = this.canvas.getContext('2d');
  }

  /** Draws these series; `crowd` is how many times as many messages there are as could be drawn as arrows. */
  draw(context, view, messages, colours, dense, crowd) {
    const columns = Math.ceil(view.right - view.left);
    const rows = (view.lanes - 1) * LANE_ROWS;
    if (!dense.length || columns < 1 || rows < 1) {
      return;
    }
    // The more there is, the smoother: single gaps between thousands of messages say nothing.
    const blur = Math.min(LANE_BLUR, Math.max(1, crowd / 2));
    const red = new Float32Array(columns * rows);
    const green = new Float32Array(columns * rows);
    const blue = new Float32Array(columns * rows);
    const weight = new Float32Array(columns * rows);
    for (const series of dense) {
      const { sums, bins, perBin } = series.density(view.lanes, view.duration);
      const [r, g, b] = LaneColours.numbers(series.lost ? colours.fault : colours.groups[series.group]);
      // As much as there would be if the messages were spread evenly over the run: the same wherever one looks.
      const usual = Math.max(1, messages.rate * view.perPixel / 4) / (series.lost ? 20 : 1);
      const width = bins + 1;
      const scale = view.perPixel / perBin;
      for (let row = 0; row < rows; row++) {
        const until = place => laneSum(sums, row * width, bins, place);
        for (let column = 0; column < columns; column++) {
          const middle = view.from / perBin + (column + 0.5) * scale;
          const share = (until(middle + scale * blur / 2) - until(middle - scale * blur / 2)) / blur / usual;
          if (share > 0) {
            const cell = row * columns + column;
            red[cell] += r * share;
            green[cell] += g * share;
            blue[cell] += b * share;
            weight[cell] += share;
          }
        }
      }
    }
    this.paint(columns, rows, red, green, blue, weight);
    context.imageSmoothingEnabled = true;
    for (let lane = view.clients ? 0 : 1; lane < view.lanes - 1; lane++) {
      const top = view.ys[lane] + view.half(lane);
      context.drawImage(this.canvas, 0, lane * LANE_ROWS, columns, LANE_ROWS,
        view.left, top, columns, view.ys[lane + 1] - view.half(lane + 1) - top);
    }
  }

  /** Turns sums of colours into a small picture: a column for each pixel, a few rows between two lanes. */
  paint(columns, rows, red, green, blue, weight) {
    this.canvas.width = columns;
    this.canvas.height = rows;
    const image = this.context.createImageData(columns, rows);
    for (let cell = 0, k = 0; cell < weight.length; cell++, k += 4) {
      const w = weight[cell];
      if (w > 0) {
        image.data[k] = red[cell] / w;
        image.data[k + 1] = green[cell] / w;
        image.data[k + 2] = blue[cell] / w;
        image.data[k + 3] = LANE_DENSEST * (1 - Math.exp(-w));
      }
    }
    this.context.putImageData(image, 0, 0);
  }
}

/** A running sum between two bins. */
function laneSum(sums, at, bins, place) {
  if (place <= 0) {
    return 0;
  }
  const bin = place | 0;
  return bin >= bins ? sums[at + bins] : sums[at + bin] + (sums[at + bin + 1] - sums[at + bin]) * (place - bin);
}
