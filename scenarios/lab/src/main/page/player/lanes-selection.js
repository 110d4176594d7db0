/* The selected stretch. */
class LaneSelection {
  constructor(lanes) {
    this.lanes = lanes;
    this.stretch = null;
    this.dragging = false;
  }

  /** If a handle is near this pixel: the time of the other end, which stays. */
  otherEnd(x, reach) {
    const { view } = this.lanes;
    if (!this.stretch) {
      return null;
    }
    const near = this.stretch.map(time => Math.abs(view.x(time) - x));
    return Math.min(...near) > reach ? null : this.stretch[near[0] < near[1] ? 1 : 0];
  }

  /** Selects what is between two times; `done` is false while the pointer moves. */
  set(one, other, done) {
    const { view, listeners } = this.lanes;
    const inside = time => Math.min(view.duration, Math.max(0, time));
    this.stretch = [inside(Math.min(one, other)), inside(Math.max(one, other))];
    this.lanes.redraw();
    if (done) {
      listeners.onStretch?.(...this.stretch);
    }
  }

  /** Moves one end by a twentieth of what is visible; begins at "you are here". */
  extend(direction) {
    const { view, place } = this.lanes;
    const here = Math.min(view.until, Math.max(view.from, place.time));
    const [from, until] = this.stretch ?? [here, here];
    this.fixed = this.fixed === until ? until : from;
    this.set(this.fixed, (this.fixed === from ? until : from) + direction * view.span / 20, true);
  }

  /** While this is on, dragging selects instead of moving the diagram. */
  byDragging(on) {
    this.dragging = on;
    this.lanes.canvas.toggleAttribute('data-selecting', on);
    this.lanes.legend.select.setAttribute('aria-pressed', on);
  }

  /** Answers false if there was nothing to clear. */
  clear() {
    const had = this.stretch !== null || this.dragging;
    this.byDragging(false);
    if (this.stretch) {
      this.stretch = null;
      this.lanes.redraw();
      this.lanes.listeners.onStretch?.(null, null);
    }
    return had;
  }
}
