/* Messages of one group in the order in which they were sent: finds those of a stretch, and counts them by pixel. */
const LANE_BLOCK = 256;
/** Rows of the density picture between two neighbouring lanes, so that slanted traffic looks slanted. */
const LANE_ROWS = 4;
const LANE_CELLS = 1 << 20;

class LaneSeries {
  constructor(messages, list, group, lost) {
    this.messages = messages;
    this.list = list;
    this.group = group;
    this.lost = lost;
    this.lastUntil = new Float64Array(Math.ceil(list.length / LANE_BLOCK));
    for (let k = 0; k < list.length; k++) {
      const block = Math.floor(k / LANE_BLOCK);
      this.lastUntil[block] = Math.max(this.lastUntil[block], messages.until[list[k]]);
    }
  }

  /** How many messages were sent in a stretch. */
  sentWithin(from, until) {
    return this.firstAfter(until) - this.firstAfter(from);
  }

  firstAfter(time) {
    const { sent } = this.messages;
    return laneSearch(this.list.length, k => sent[this.list[k]] > time);
  }

  /** Calls `visit` with each message that was under way in a stretch, in the order in which they were sent. */
  each(from, until, visit) {
    const { until: gone } = this.messages;
    const end = this.firstAfter(until);
    for (let block = 0; block * LANE_BLOCK < end; block++) {
      if (this.lastUntil[block] >= from) {
        const last = Math.min(end, (block + 1) * LANE_BLOCK);
        for (let k = block * LANE_BLOCK; k < last; k++) {
          if (gone[this.list[k]] >= from) {
            visit(this.list[k]);
          }
        }
      }
    }
  }

  /**
   * Sums of crossings by time: `sums[row * (bins + 1) + bin]` messages had crossed this row before the bin began. Row 0 is
   * just below the clients' lane. A lost message counts only where it ends.
   */
  density(lanes, duration) {
    if (this.sums) {
      return this;
    }
    const rows = (lanes - 1) * LANE_ROWS;
    this.bins = Math.min(1 << 16, Math.max(1024, Math.floor(LANE_CELLS / Math.max(1, rows))));
    this.perBin = duration / this.bins;
    const width = this.bins + 1;
    const sums = new Uint32Array(rows * width);
    const { sent, until, from, to } = this.messages;
    for (const i of this.list) {
      const high = Math.min(from[i], to[i]) * LANE_ROWS;
      const low = Math.max(from[i], to[i]) * LANE_ROWS;
      const pace = (until[i] - sent[i]) / (low - high) / this.perBin;
      const down = from[i] < to[i];
      const first = this.lost ? low - Math.ceil(LANE_ROWS / 2) : high;
      const last = this.lost ? first + 1 : low;
      let bin = this.lost ? until[i] / this.perBin : sent[i] / this.perBin + pace / 2;
      for (let k = first; k < last; k++, bin += pace) {
        sums[(down ? k : low + high - 1 - k) * width + Math.min(this.bins, (bin | 0) + 1)]++;
      }
    }
    for (let row = 0; row < rows; row++) {
      for (let k = row * width + 1, end = (row + 1) * width; k < end; k++) {
        sums[k] += sums[k - 1];
      }
    }
    this.sums = sums;
    return this;
  }
}
