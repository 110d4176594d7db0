/* Which time is at which pixel, and where the lanes are. */
const LANE_AXIS = 26;
const LANE_CHIP = 20;

class LaneView {
  constructor() {
    this.from = 0;
    this.until = 1;
    this.duration = 1;
    this.own = false;
    this.lanes = 1;
    this.clients = true;
    this.chips = 0;
    /** Nanoseconds after which nothing is shown yet: in a story, "you are here". */
    this.now = Infinity;
    this.resize(100, 100);
  }

  /** The shortest stretch that can be shown: a microsecond, or four steps. */
  get shortest() {
    return Math.min(this.duration, this.own ? 4e6 : 1000);
  }

  get span() {
    return this.until - this.from;
  }

  resize(width, height) {
    this.width = width;
    this.height = height;
    this.left = width < 600 ? 46 : 78;
    this.right = width - (width < 600 ? 10 : 18);
    this.place();
  }

  /** Spreads the lanes over the height. */
  place() {
    const nodes = this.lanes - 1;
    this.top = LANE_AXIS + (this.chips ? this.chips * LANE_CHIP + 6 : 0);
    const clients = this.clients ? 0.75 : 0;
    const gap = (this.height - this.top - 8) / (nodes - 0.2 + clients);
    this.bar = Math.max(3, Math.min(20, Math.round(gap * 0.36)));
    this.ys = Array.from({ length: this.lanes }, (_, lane) => Math.round(this.top + gap * (lane ? clients + lane - 0.6 : 0.3)));
  }

  /** The height that lets every lane be read. */
  static wantedHeight(nodes, chips) {
    const gap = nodes <= 7 ? 76 : nodes <= 16 ? 44 : 20;
    return LANE_AXIS + chips * LANE_CHIP + 14 + gap * (nodes + 0.5);
  }

  x(time) {
    return this.left + (time - this.from) * (this.right - this.left) / this.span;
  }

  time(x) {
    return this.from + (x - this.left) * this.span / (this.right - this.left);
  }

  /** Further right nothing is drawn but the axis. */
  get end() {
    return Math.max(this.left, Math.min(this.right, this.x(this.now) + 1));
  }

  /** How many nanoseconds a pixel stands for. */
  get perPixel() {
    return this.span / (this.right - this.left);
  }

  /** Half the height of a lane's bar; the clients' one is a line. */
  half(lane) {
    return lane === 0 ? 2 : this.bar / 2;
  }

  /** The lane whose bar is at this height, or -1. */
  laneAt(y) {
    return this.ys.findIndex((lane, k) => (k > 0 || this.clients) && Math.abs(y - lane) <= Math.max(8, this.half(k) + 2));
  }

  /** The nearest stretch that exists: inside the run, and not too short. */
  fitting(from, until) {
    const span = Math.min(this.duration, Math.max(this.shortest, until - from));
    const middle = (from + until) / 2;
    const start = Math.min(Math.max(0, middle - span / 2), this.duration - span);
    return [start, start + span];
  }

  set(from, until) {
    [this.from, this.until] = this.fitting(from, until);
  }

  zoomed(factor, time) {
    const span = Math.min(this.duration, Math.max(this.shortest, this.span * factor));
    const share = (time - this.from) / this.span;
    const from = Math.min(Math.max(0, time - share * span), this.duration - span);
    return [from, from + span];
  }
}
