/* Draws the queues: a strip of latencies, then a lane for each server, as pixels; and the chosen request on top. */
const QUEUE_STRIP = 46;
const QUEUE_COLOURS = ['card', 'ink', 'quiet', 'line', 'busy', 'waiting', 'over', 'fault', 'out', 'slow', 'failed', 'chosen', 'latency'];
const QUEUE_MOST_DOTS = 1500;
/** Lanes that are lower than this have one colour for each queue length, and no bars. */
const QUEUE_LOWEST_BAR = 11;
const QUEUE_SHADES = 16;

/** The colours of queues.css: as texts, and as the numbers of pixels. */
class QueueColours {
  constructor(container) {
    const numbers = {};
    const pixel = ([red, green, blue]) => (255 << 24 | blue << 16 | green << 8 | red) >>> 0;
    const probe = document.createElement('i');
    probe.className = 'queue-probe';
    container.append(probe);
    this.pixels = {};
    for (const name of QUEUE_COLOURS) {
      probe.style.color = `var(--queue-${name})`;
      this[name] = getComputedStyle(probe).color;
      numbers[name] = this[name].match(/[\d.]+/g).map(Number);
      this.pixels[name] = pixel(numbers[name]);
    }
    this.shades = Array.from({ length: QUEUE_SHADES + 1 }, (_, shade) =>
      pixel(numbers.busy.map((from, i) => Math.round(from + (numbers.waiting[i] - from) * shade / QUEUE_SHADES))));
    probe.remove();
  }
}

class QueuePainter {
  constructor(canvas) {
    this.canvas = canvas;
    this.context = canvas.getContext('2d');
  }

  /** Where the lanes are: {top, row, bar}, in pixels of the page. */
  static rows(height, servers) {
    const top = LANE_AXIS + QUEUE_STRIP + 10;
    const row = (height - top - 4) / Math.max(1, servers);
    return { top, row, bar: row - (row > 16 ? 5 : row > 9 ? 2 : 1) };
  }

  static wantedHeight(servers) {
    return LANE_AXIS + QUEUE_STRIP + 14 + servers * Math.min(46, Math.max(7, 560 / servers));
  }

  draw(data, view, colours, story, stretch, time) {
    const { context, canvas } = this;
    this.ratio = window.devicePixelRatio || 1;
    this.rows = QueuePainter.rows(view.height, data.servers);
    Object.assign(this, { data, view, colours });
    context.setTransform(1, 0, 0, 1, 0, 0);
    context.fillStyle = colours.card;
    context.fillRect(0, 0, canvas.width, canvas.height);
    this.#pixels();
    context.setTransform(this.ratio, 0, 0, this.ratio, 0, 0);
    context.font = '12px system-ui, sans-serif';
    context.textBaseline = 'middle';
    const ticks = laneTicks(view.from, view.until, view.right - view.left, view.duration, false);
    context.save();
    context.beginPath();
    context.rect(view.left, 0, view.right - view.left, view.height);
    context.clip();
    this.#bandNames();
    this.#dots();
    if (time !== null) {
      context.fillStyle = colours.ink;
      context.fillRect(view.x(time) - 0.75, LANE_AXIS, 1.5, view.height);
    }
    if (stretch) {
      context.globalAlpha = 0.15;
      context.fillStyle = colours.waiting;
      context.fillRect(view.x(stretch[0]), LANE_AXIS, view.x(stretch[1]) - view.x(stretch[0]), view.height);
      context.globalAlpha = 1;
    }
    if (story) {
      this.#story(story);
    }
    context.restore();
    this.#names(story);
    this.#axis(ticks);
  }

  #axis({ ticks }) {
    const { context, view, colours } = this;
    context.textAlign = 'center';
    context.font = '12px system-ui, sans-serif';
    for (const tick of ticks) {
      const x = view.x(tick.time);
      context.fillStyle = colours.line;
      context.fillRect(Math.round(x), LANE_AXIS - 6, 1, 5);
      context.fillStyle = colours.quiet;
      context.fillText(tick.text, Math.min(view.width - 24, x), 11);
    }
  }

  /** Everything that has many parts, straight into the pixels of the screen. */
  #pixels() {
    const { data, view, colours: { pixels }, ratio, rows, context } = this;
    const left = Math.round(view.left * ratio);
    const width = Math.round(view.right * ratio) - left;
    const top = Math.round(LANE_AXIS * ratio);
    const height = this.canvas.height - top;
    if (width <= 0 || height <= 0) {
      return;
    }
    if (this.image?.width !== width || this.image.height !== height) {
      this.image = context.createImageData(width, height);
      this.words = new Uint32Array(this.image.data.buffer);
      this.held = new Uint16Array(width);
      this.busy = new Uint16Array(width);
      this.tall = new Float32Array(width);
      this.marks = new Uint8Array(width);
    }
    const { words, held, busy } = this;
    words.fill(pixels.card);
    const fill = (x, from, until, colour, step = 1) => {
      for (let at = from * width + x, end = until * width; at < end; at += step * width) {
        words[at] = colour;
      }
    };
    for (const band of data.overview.bands) {
      const [from, until] = this.#lane(band.server).map(y => Math.round(y * ratio) - top);
      const end = Math.min(width, Math.ceil(view.x(band.until) * ratio) - left);
      for (let x = Math.max(0, Math.floor(view.x(band.from) * ratio) - left); x < end; x++) {
        if (band.what === 'fault') {
          fill(x, from, until, pixels.fault);
        } else {
          // Slanting lines, so that a fault below them can be seen.
          fill(x, from + (x >> 1) % 4, until, pixels.out, 4);
        }
      }
    }
    for (let lane = 0; lane < data.servers; lane++) {
      const [, bottom] = this.#lane(lane).map(y => Math.round(y * ratio) - top);
      const bar = Math.max(1, Math.round(rows.bar * ratio));
      const end = (bottom - 1) * width;
      data.longest(lane, view.from, view.until, held, busy);
      if (rows.bar < QUEUE_LOWEST_BAR) {
        this.#shades(bottom - bar, bottom);
        continue;
      }
      words.fill(pixels.line, end, end + width);
      for (let x = 0; x < width; x++) {
        if (held[x]) {
          const tall = Math.max(2, Math.round(Math.min(1, held[x] / data.full) * bar));
          const served = Math.min(tall, Math.round(busy[x] / data.full * bar));
          fill(x, bottom - tall, bottom - served, held[x] > data.full ? pixels.over : pixels.waiting);
          fill(x, bottom - served, bottom, pixels.busy);
        }
      }
    }
    this.#latencies(fill, width, Math.round(QUEUE_STRIP * ratio));
    context.putImageData(this.image, left, top);
  }

  /** One row of pixels, and copies of it below. */
  #shades(top, bottom) {
    const { held, words, data: { full }, colours: { shades, pixels } } = this;
    const width = held.length;
    const first = top * width;
    for (let x = 0; x < width; x++) {
      if (held[x]) {
        // Each doubling of the queue is the same step of colour.
        words[first + x] = held[x] > full ? pixels.over : shades[Math.round(Math.log2(held[x]) / Math.log2(full) * QUEUE_SHADES)];
      }
    }
    for (let row = top + 1; row < bottom; row++) {
      words.copyWithin(row * width, first, first + width);
    }
  }

  /** The latency that fills the strip. */
  get #tallest() {
    return Math.max(1e-3, 3 * this.data.overview.slow / 1e6);
  }

  #visible() {
    const { data, view } = this;
    return [QueueData.after(data.arrived, view.from, 0, data.requests), QueueData.after(data.arrived, view.until, 0, data.requests)];
  }

  /** The longest latency of each column, unless the requests are few enough for a dot each. */
  #latencies(fill, width, height) {
    const { data, view, colours: { pixels } } = this;
    const [first, end] = this.#visible();
    this.dots = end - first <= QUEUE_MOST_DOTS;
    if (this.dots) {
      return;
    }
    const { tall, marks } = this;
    data.latencies(view.from, view.until, tall, marks);
    const colours = [pixels.latency, pixels.slow, pixels.failed];
    for (let x = 0; x < width; x++) {
      const top = height - Math.max(tall[x] ? 2 : 0, Math.round(Math.sqrt(Math.min(1, tall[x] / this.#tallest)) * height));
      fill(x, top, height, colours[marks[x]]);
    }
  }

  #latencyY(latency) {
    return LANE_AXIS + QUEUE_STRIP * (1 - 0.94 * Math.sqrt(Math.min(1, Math.max(0, latency) / this.#tallest))) - 1;
  }

  #dots() {
    if (!this.dots) {
      return;
    }
    const { context, data, view, colours } = this;
    const [first, end] = this.#visible();
    for (let i = first; i < end; i++) {
      context.fillStyle = data.outcome[i] > 1 ? colours.failed : data.latency[i] * 1e6 > data.overview.slow ? colours.slow : colours.latency;
      context.beginPath();
      context.arc(view.x(data.arrived[i]), this.#latencyY(data.latency[i]), 2.6, 0, 7);
      context.fill();
    }
  }

  /** Top and bottom of a server's lane. */
  #lane(server) {
    const bottom = this.rows.top + (server + 1) * this.rows.row;
    return [bottom - this.rows.bar, bottom];
  }

  laneAt(y) {
    const lane = Math.floor((y - this.rows.top) / this.rows.row);
    return lane >= 0 && lane < this.data.servers ? lane : -1;
  }

  #names(story) {
    const { context, data, view, colours, rows } = this;
    const chosen = new Set(story?.attempts.map(attempt => attempt.server));
    const looked = new Set(story?.attempts.flatMap(attempt => attempt.looked.map(({ server }) => server)));
    const named = [...chosen, ...looked.size <= 4 ? looked : []];
    context.textAlign = 'right';
    context.fillStyle = colours.quiet;
    context.font = `${view.left < 60 ? 10.5 : 12}px system-ui, sans-serif`;
    context.fillText('latency', view.left - 7, LANE_AXIS + QUEUE_STRIP / 2);
    const every = Math.ceil(13 / rows.row);
    data.overview.servers.forEach(({ name }, lane) => {
      const strong = named.includes(lane);
      if (strong || (lane % every === 0 && !named.some(other => Math.abs(other - lane) < every))) {
        context.font = `${chosen.has(lane) ? '700 ' : ''}12px system-ui, sans-serif`;
        context.fillStyle = chosen.has(lane) ? colours.chosen : strong ? colours.ink : colours.quiet;
        context.fillText(name, view.left - 7, this.#lane(lane)[1] - rows.bar / 2);
      }
    });
  }

  #bandNames() {
    const { context, view, data, colours, rows } = this;
    if (rows.bar < 13) {
      return;
    }
    context.textAlign = 'left';
    context.font = '11px system-ui, sans-serif';
    for (const band of data.overview.bands.filter(({ what }) => what === 'fault')) {
      const [from, until] = [Math.max(view.left, view.x(band.from)), Math.min(view.right, view.x(band.until))];
      const { width } = context.measureText(band.text);
      if (width + 12 < until - from) {
        const top = this.#lane(band.server)[0];
        context.globalAlpha = 0.85;
        context.fillStyle = colours.card;
        context.fillRect(from + 3, top, width + 6, 14);
        context.globalAlpha = 1;
        context.fillStyle = colours.ink;
        context.fillText(band.text, from + 6, top + 7);
      }
    }
  }

  /** The chosen request: what its balancer looked at, and its way through a server. */
  #story(story) {
    const { context, view, colours, rows } = this;
    context.lineWidth = 2;
    for (const attempt of story.attempts) {
      const x = view.x(attempt.sent);
      const ys = attempt.looked.map(({ server }) => this.#lane(server)[1] - rows.bar / 2);
      const chosen = attempt.server < 0 ? LANE_AXIS + QUEUE_STRIP : this.#lane(attempt.server)[1] - rows.bar / 2;
      context.strokeStyle = colours.ink;
      context.globalAlpha = 0.45;
      context.beginPath();
      context.moveTo(x, LANE_AXIS);
      context.lineTo(x, Math.max(chosen, ...ys));
      context.stroke();
      context.globalAlpha = 1;
      this.#way(attempt, x, chosen);
      attempt.looked.forEach((look, i) => this.#ring(x, ys[i], look, look.server === attempt.server));
      if (!attempt.looked.some(({ server }) => server === attempt.server) && attempt.server >= 0) {
        this.#ring(x, chosen, null, true);
      }
    }
    const last = story.attempts.at(-1);
    if (last) {
      context.fillStyle = colours.chosen;
      context.beginPath();
      context.arc(view.x(story.arrived), this.#latencyY(story.over < 0 ? 0 : (story.over - story.arrived) / 1e6), 4.5, 0, 7);
      context.fill();
    }
  }

  /** From the balancer to the server, waiting, in service, and back. */
  #way(attempt, x, y) {
    const { context, view, colours, rows } = this;
    const end = view.x(attempt.ended < 0 ? view.until : attempt.ended);
    const thick = Math.max(3, Math.min(9, rows.bar * 0.4));
    context.strokeStyle = context.fillStyle = colours.chosen;
    context.beginPath();
    context.moveTo(x, y);
    context.lineTo(end, y);
    context.stroke();
    if (attempt.reached >= 0) {
      const [reached, began, left] = [attempt.reached, attempt.reached + attempt.waited, attempt.left].map(time => view.x(time));
      context.fillStyle = colours.card;
      context.fillRect(reached, y - thick / 2, began - reached, thick);
      context.strokeRect(reached, y - thick / 2, began - reached, thick);
      context.fillStyle = colours.chosen;
      context.fillRect(began, y - thick / 2 - 1, Math.max(2, left - began), thick + 2);
    }
  }

  #ring(x, y, look, chosen) {
    const { context, colours, rows } = this;
    const radius = Math.max(2.5, Math.min(6, rows.row * 0.32));
    context.beginPath();
    context.arc(x, y, radius, 0, 7);
    context.fillStyle = chosen ? colours.chosen : colours.card;
    context.fill();
    context.strokeStyle = chosen ? colours.chosen : colours.ink;
    context.stroke();
    if (look && rows.row >= 13) {
      const text = look.unit === 'requests' || look.unit.startsWith('of ') ? `saw ${look.seen}` : `saw ${look.text}`;
      context.font = '600 12px system-ui, sans-serif';
      context.textAlign = 'right';
      const wide = context.measureText(text).width;
      const left = x - radius - 6 - wide < this.view.left;
      context.fillStyle = colours.card;
      context.globalAlpha = 0.85;
      context.fillRect(left ? x + radius + 3 : x - radius - 7 - wide, y - 8, wide + 4, 16);
      context.globalAlpha = 1;
      context.fillStyle = colours.ink;
      context.fillText(text, left ? x + radius + 5 + wide : x - radius - 5, y + 0.5);
    }
  }
}
