/*
 * Mouse, touch and keyboard on a diagram over time. The diagram has `view`, pan, zoom, moveTo, fit and speak; `focus` with
 * hover, leave, click, walk and choose; and `selection` with otherEnd, set, extend, byDragging, clear and dragging.
 */
const LANE_CLICK = 5;
/** Milliseconds after which the wheel no longer belongs to the scrolling of the page. */
const LANE_SCROLL = 300;

class LaneInput {
  constructor(canvas, lanes) {
    this.canvas = canvas;
    this.lanes = lanes;
    this.pointers = new Map();
    const listen = (name, action, options) => canvas.addEventListener(name, event => action.call(this, event), options);
    listen('pointerdown', this.down);
    listen('pointermove', this.move);
    listen('pointerup', this.up);
    listen('pointercancel', this.cancel);
    // A finger leaves when it is lifted; what it has touched stays explained.
    listen('pointerleave', event => event.pointerType === 'mouse' && this.lanes.focus.leave());
    listen('wheel', this.wheel, { passive: false });
    listen('keydown', this.key);
    this.stopped = new AbortController();
    this.scrolled = -Infinity;
    addEventListener('scroll', () => this.scrolled = performance.now(), { capture: true, passive: true, signal: this.stopped.signal });
  }

  destroy() {
    this.stopped.abort();
  }

  place(event) {
    const box = this.canvas.getBoundingClientRect();
    return { x: event.clientX - box.left, y: event.clientY - box.top };
  }

  down(event) {
    if (event.button) {
      return;
    }
    const place = this.place(event);
    this.canvas.setPointerCapture(event.pointerId);
    this.pointers.set(event.pointerId, place);
    this.moved = this.pointers.size > 1;
    this.begin = place;
    const { selection, view } = this.lanes;
    this.anchor = selection.otherEnd(place.x, event.pointerType === 'mouse' ? 6 : 22)
      ?? (event.shiftKey || selection.dragging ? view.time(place.x) : null);
  }

  move(event) {
    const place = this.place(event);
    const before = this.pointers.get(event.pointerId);
    if (!before) {
      this.lanes.focus.hover(place.x, place.y, event.pointerType);
      return;
    }
    if (!this.moved && Math.hypot(place.x - this.begin.x, place.y - this.begin.y) < LANE_CLICK) {
      return;
    }
    if (!this.moved) {
      this.moved = true;
      this.lanes.focus.leave();
    }
    if (this.pointers.size === 1) {
      if (this.anchor !== null) {
        this.lanes.selection.set(this.anchor, this.lanes.view.time(place.x), false);
      } else {
        this.lanes.pan(before.x - place.x);
      }
    } else if (this.pointers.size === 2) {
      const [other] = [...this.pointers].filter(([id]) => id !== event.pointerId).map(([, each]) => each);
      const middle = (before.x + other.x) / 2;
      const wide = Math.max(20, Math.abs(before.x - other.x));
      const now = Math.max(20, Math.abs(place.x - other.x));
      this.lanes.zoom(wide / now, middle);
      this.lanes.pan(middle - (place.x + other.x) / 2);
    }
    this.pointers.set(event.pointerId, place);
  }

  up(event) {
    const place = this.place(event);
    if (!this.pointers.delete(event.pointerId)) {
      return;
    }
    if (!this.moved) {
      this.lanes.focus.click(place.x, place.y, event.pointerType);
    } else if (this.anchor !== null && !this.pointers.size) {
      this.lanes.selection.set(this.anchor, this.lanes.view.time(place.x), true);
      this.lanes.selection.byDragging(false);
    }
  }

  cancel(event) {
    this.pointers.delete(event.pointerId);
  }

  wheel(event) {
    if (performance.now() - this.scrolled < LANE_SCROLL && !event.ctrlKey) {
      // The page is being scrolled, and the diagram has come under the pointer.
      return;
    }
    const { view } = this.lanes;
    const unit = event.deltaMode === 1 ? 30 : event.deltaMode === 2 ? 400 : 1;
    const dx = (event.shiftKey && !event.deltaX ? event.deltaY : event.deltaX) * unit;
    const dy = event.shiftKey ? 0 : event.deltaY * unit;
    if (Math.abs(dx) > Math.abs(dy)) {
      event.preventDefault();
      this.lanes.pan(dx);
    } else if (dy < 0 || view.span < view.duration) {
      // Where there is nothing to zoom out of, the page scrolls.
      event.preventDefault();
      const speed = event.ctrlKey ? 0.01 : 0.002;
      this.lanes.zoom(Math.exp(Math.max(-250, Math.min(250, dy)) * speed), this.place(event).x);
    }
  }

  key(event) {
    if (event.ctrlKey || event.metaKey || event.altKey) {
      return;
    }
    const { lanes } = this;
    const { view } = lanes;
    const tenth = (view.right - view.left) / 10;
    const actions = {
      ArrowLeft: () => event.shiftKey ? lanes.selection.extend(-1) : lanes.pan(-tenth),
      ArrowRight: () => event.shiftKey ? lanes.selection.extend(1) : lanes.pan(tenth),
      ArrowUp: () => lanes.focus.walk(-1),
      ArrowDown: () => lanes.focus.walk(1),
      PageUp: () => lanes.pan(-tenth * 9),
      PageDown: () => lanes.pan(tenth * 9),
      Home: () => lanes.moveTo(0, view.span),
      End: () => lanes.moveTo(view.duration - view.span, view.duration),
      '+': () => lanes.zoom(0.5),
      '=': () => lanes.zoom(0.5),
      '-': () => lanes.zoom(2),
      '0': () => lanes.fit(),
      Enter: () => lanes.focus.choose(),
      Escape: () => lanes.selection.clear(),
    };
    if (actions[event.key] && actions[event.key]() !== false) {
      event.preventDefault();
      event.stopPropagation();
      lanes.speak();
    }
  }
}
