/* The whole run as a small picture above the lanes, with the visible stretch, which can be moved like a scroll bar. */
class LaneStrip {
  constructor(container, lanes) {
    this.lanes = lanes;
    /** How far from the left end the visible stretch is held, in nanoseconds; null if it is not. */
    this.grip = null;
    this.root = document.createElement('div');
    this.root.className = 'lanes-strip';
    // Everything here can be done on the diagram itself by keyboard.
    this.root.setAttribute('aria-hidden', 'true');
    this.canvas = document.createElement('canvas');
    this.thumb = document.createElement('div');
    this.thumb.className = 'lanes-thumb';
    this.here = document.createElement('div');
    this.here.className = 'lanes-here';
    this.root.append(this.canvas, this.here, this.thumb);
    container.append(this.root);
    this.root.addEventListener('pointerdown', event => this.start(event));
    this.root.addEventListener('pointermove', event => this.drag(event));
    for (const end of ['pointerup', 'pointercancel']) {
      this.root.addEventListener(end, () => this.grip = null);
    }
  }

  time(event) {
    const box = this.root.getBoundingClientRect();
    return (event.clientX - box.left) / box.width * this.lanes.view.duration;
  }

  start(event) {
    if (event.button) {
      return;
    }
    event.preventDefault();
    const { view } = this.lanes;
    const time = this.time(event);
    const near = view.duration * 8 / this.root.clientWidth;
    // A press beside the visible stretch brings it there.
    const inside = time > view.from - near && time < view.until + near;
    this.grip = inside ? time - view.from : view.span / 2;
    this.root.setPointerCapture(event.pointerId);
    this.drag(event);
  }

  drag(event) {
    if (this.grip !== null) {
      const { view } = this.lanes;
      const from = this.time(event) - this.grip;
      this.lanes.show(from, from + view.span);
    }
  }

  /** Draws the run: a row for each node in the colours of its roles, faults above. */
  draw(overview, roles, bands, colours) {
    // As wide as the lanes below it.
    this.root.style.marginInline = `${this.lanes.view.left}px ${this.lanes.view.width - this.lanes.view.right}px`;
    this.root.toggleAttribute('data-story', Boolean(overview.story));
    const width = this.root.clientWidth;
    const height = this.root.clientHeight;
    const ratio = window.devicePixelRatio || 1;
    this.canvas.width = Math.round(width * ratio);
    this.canvas.height = Math.round(height * ratio);
    const context = this.canvas.getContext('2d');
    context.scale(ratio, ratio);
    const { duration } = this.lanes.view;
    const scale = width / duration;
    const top = bands.length ? 6 : 2;
    const row = (height - top - 2) / Math.max(1, overview.nodes.length);
    context.fillStyle = colours.fault;
    for (const band of bands.filter(({ isGap }) => !isGap)) {
      context.fillRect(band.from * scale, 1, Math.max(1.5, (band.until - band.from) * scale), 3);
    }
    roles.forEach((spans, k) => {
      for (const span of spans) {
        if (span.role !== 'down') {
          context.fillStyle = colours.role(span.role);
          const least = span.role === 'follower' ? 0 : 1.5;
          context.fillRect(span.from * scale, top + k * row, Math.max(least, (span.until - span.from) * scale), Math.max(1, row - 1));
        }
      }
    });
    context.fillStyle = colours.fault;
    for (const { time } of overview.broken ?? []) {
      context.fillRect(time * scale - 1, 0, 2, height);
    }
  }

  /** Moves the frame of the visible stretch, and the line of "you are here". */
  update(view, time) {
    const share = value => `${100 * value / view.duration}%`;
    this.thumb.style.left = share(view.from);
    this.thumb.style.width = share(view.span);
    this.here.style.left = share(time);
    this.here.hidden = time < 0;
  }
}
