/* The queues of all servers and the latencies of all requests, as the class QueueColumns wrote them. */
const QUEUE_OUTCOMES = ['under way', 'answered', 'failed', 'refused', 'timed out', 'cancelled', 'no server'];
/** The share of the time in which a queue may be longer than its lane is high. */
const QUEUE_OVER = 0.01;
/** A stretch is marked if it has more slow requests than this; on average one in a hundred is slow. */
const QUEUE_SLOW_SHARE = 0.05;

class QueueData {
  constructor(overview, bytes) {
    // Typed arrays begin at multiples of their size.
    const buffer = bytes.byteOffset % 8 ? bytes.slice().buffer : bytes.buffer;
    let at = bytes.byteOffset % 8 ? 0 : bytes.byteOffset;
    const next = (Type, length) => {
      const column = new Type(buffer, at, length);
      at += column.byteLength;
      return column;
    };
    const [servers, changes, requests] = next(Int32Array, 4);
    this.overview = overview;
    this.servers = servers;
    this.requests = requests;
    this.changed = next(Float64Array, changes);
    this.arrived = next(Float64Array, requests);
    this.latency = next(Float32Array, requests);
    this.first = next(Int32Array, servers + 1);
    this.held = next(Uint16Array, changes);
    this.busy = next(Uint16Array, changes);
    this.server = next(Uint16Array, requests);
    this.outcome = next(Uint8Array, requests);
    this.full = this.#full();
  }

  /** The queue that fills a lane: only for a small share of the time are there longer ones. */
  #full() {
    const spans = [];
    let all = 0;
    for (let lane = 0; lane < this.servers; lane++) {
      for (let i = this.first[lane]; i < this.first[lane + 1]; i++) {
        const span = (i + 1 < this.first[lane + 1] ? this.changed[i + 1] : this.overview.until) - this.changed[i];
        spans[this.held[i]] = (spans[this.held[i]] ?? 0) + span;
        all += span;
      }
    }
    let over = 0;
    let full = spans.length - 1;
    while (full > 4 && over + (spans[full] ?? 0) <= QUEUE_OVER * all) {
      over += spans[full--] ?? 0;
    }
    return Math.max(4, full);
  }

  /** The first place from `low` on, before `high`, whose value is above `value`. */
  static after(column, value, low, high) {
    while (low < high) {
      const middle = (low + high) >>> 1;
      if (column[middle] <= value) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }

  /** The last change of a server's queue by a time; -1 before the first. */
  at(lane, time) {
    const place = QueueData.after(this.changed, time, this.first[lane], this.first[lane + 1]) - 1;
    return place < this.first[lane] ? -1 : place;
  }

  /** The longest queue of a server, and its requests in service then, for each of `longest.length` equal parts of a stretch. */
  longest(lane, from, until, longest, serving) {
    const { changed, held, busy } = this;
    const step = (until - from) / longest.length;
    const last = this.first[lane + 1] - 1;
    let i = this.at(lane, from);
    let queue = i < 0 ? 0 : held[i];
    let served = i < 0 ? 0 : busy[i];
    i = i < 0 ? this.first[lane] - 1 : i;
    for (let x = 0; x < longest.length; x++) {
      const end = from + (x + 1) * step;
      let most = queue;
      let then = served;
      while (i < last && changed[i + 1] < end) {
        i++;
        queue = held[i];
        served = busy[i];
        if (queue > most) {
          most = queue;
          then = served;
        }
      }
      longest[x] = most;
      serving[x] = then;
    }
  }

  /** The longest latency for each of `longest.length` equal parts of a stretch; `marks` gets 2 for failed requests, 1 for many slow ones. */
  latencies(from, until, longest, marks) {
    const { arrived, latency, outcome } = this;
    const step = (until - from) / longest.length;
    const slow = this.overview.slow / 1e6;
    let i = QueueData.after(arrived, from, 0, this.requests);
    for (let x = 0; x < longest.length; x++) {
      const end = from + (x + 1) * step;
      const first = i;
      let most = 0;
      let long = 0;
      let failed = false;
      for (; i < this.requests && arrived[i] < end; i++) {
        most = latency[i] > most ? latency[i] : most;
        long += latency[i] > slow ? 1 : 0;
        failed ||= outcome[i] > 1;
      }
      longest[x] = most;
      marks[x] = failed ? 2 : long > QUEUE_SLOW_SHARE * (i - first) ? 1 : 0;
    }
  }

  /** The request that is nearest to a time among those of one server, or of all for -1; -1 if there is none close by. */
  nearest(time, lane, within) {
    const middle = QueueData.after(this.arrived, time, 0, this.requests);
    let best = -1;
    const look = (i, step) => {
      for (; i >= 0 && i < this.requests && Math.abs(this.arrived[i] - time) <= within; i += step) {
        if (lane < 0 || this.server[i] === lane) {
          best = best < 0 || Math.abs(this.arrived[i] - time) < Math.abs(this.arrived[best] - time) ? i : best;
          return;
        }
      }
    };
    look(middle - 1, -1);
    look(middle, 1);
    return best;
  }
}
