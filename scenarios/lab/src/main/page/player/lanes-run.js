/* Roles, faults and marks of a run, in the order in which they are drawn. */
const LANE_CHIP_ROWS = 3;
const LANE_CHIP_TEXT = 70;

class LaneRun {
  /** `from` and `until` are the ends of what was recorded; `cuts` are those of LaneMessages. */
  constructor(overview, from, until, cuts) {
    this.from = from;
    this.until = until;
    this.marks = new Map();
    const stopped = new Set();
    for (const mark of overview.marks) {
      // The first start of a node in an own play is no restart: its lane begins there.
      if (overview.kind === 'own' && mark.what === 'restart' && !stopped.has(mark.node)) {
        continue;
      }
      if (mark.what === 'crash' || mark.what === 'halt') {
        stopped.add(mark.node);
      }
      if (!this.marks.has(mark.what)) {
        this.marks.set(mark.what, []);
      }
      this.marks.get(mark.what).push(mark);
    }
    this.signs = overview.nodes.map((_, k) => LANE_MARKS.flatMap(kind => this.marks.get(kind) ?? []).filter(({ node }) => node === k + 1).map(({ time }) => time));
    this.haveRoles = laneHasRoles(overview.roles);
    this.roles = overview.nodes.map((_, k) => this.rolesOf(k + 1, overview));
    this.readBands(overview, [...overview.bands, ...laneCutBands(cuts, overview)]);
  }

  /** The roles of a node; without roles, it is up. One of an own play that has not been started is down. */
  rolesOf(node, { roles, kind }) {
    const spans = roles.filter(span => span.node === node && span.from < this.until)
      .map(span => ({ ...span, until: Math.min(span.until, this.until), role: span.role || 'up' }));
    const started = spans[0]?.from ?? this.until;
    return kind === 'own' && started > 0 ? [{ node, from: 0, until: started, role: 'down', term: 0 }, ...spans] : spans;
  }

  roleAt(node, time) {
    return this.roles[node - 1]?.find(span => span.from <= time && span.until > time);
  }

  /** The chip at a point; short ones reach as far as their texts. */
  bandAt(view, x, y) {
    const row = Math.floor((y - LANE_AXIS) / LANE_CHIP);
    const end = band => Math.max(view.x(band.until), Math.min(view.x(band.next), view.x(band.from) + LANE_CHIP_TEXT));
    return y < view.top && this.bands.find(band => band.row === row && x >= view.x(band.from) - 2 && x <= end(band) + 2);
  }

  markAt(view, x, y) {
    for (const kind of LANE_MARKS) {
      const mark = this.marks.get(kind)?.find(({ node, time }) => node > 0 && Math.hypot(view.x(time) - x, view.ys[node] - y) < 9);
      if (mark) {
        return mark;
      }
    }
    return null;
  }

  /** The times in which no node led, if nodes of this protocol lead at all. */
  leaderless({ kind }) {
    const led = this.roles.flat().filter(({ role }) => role === 'leader').sort((a, b) => a.from - b.from);
    const gaps = [];
    let { from: until } = this;
    for (const span of kind === 'trial' ? led : []) {
      if (span.from > until) {
        gaps.push({ from: until, until: span.from });
      }
      until = Math.max(until, span.until);
    }
    if (until > this.from && until < this.until) {
      gaps.push({ from: until, until: this.until });
    }
    return gaps.map(gap => ({ ...gap, what: 'no leader', isGap: true }));
  }

  /** Gives each fault a row above the lanes in which it overlaps no other, and the lanes that its name mentions. Times without a
      leader have the first row. */
  readBands(overview, faults) {
    const gaps = this.leaderless(overview);
    const rows = gaps.length ? [{ until: Infinity }] : [];
    const most = rows.length + LANE_CHIP_ROWS;
    gaps.forEach((gap, k) => Object.assign(gap, { row: 0, lanes: [], next: gaps[k + 1]?.from ?? Infinity }));
    this.bands = [...gaps, ...faults.sort((a, b) => a.from - b.from).map(band => {
      const words = new Set(band.what.split(/[^\w.-]+/));
      const named = overview.nodes.flatMap(({ name, machine }, k) => words.has(name) || words.has(machine) ? [k + 1] : []);
      let row = rows.findIndex(last => last.until <= band.from);
      if (row < 0) {
        row = Math.min(rows.length, most - 1);
      }
      // A tint over all lanes would say nothing.
      const placed = { ...band, row, lanes: named.length < overview.nodes.length ? named : [], next: Infinity };
      if (rows[row]) {
        rows[row].next = band.from;
      }
      rows[row] = placed;
      return placed;
    })];
    this.chips = rows.length;
  }
}

/** One band for all links that are cut and mended together: "cut n1 ↔ n2", "cut n1 → n3", "n3 isolated". */
function laneCutBands(cuts, { nodes, duration }) {
  const name = node => nodes[node - 1]?.name ?? `n${node}`;
  return [...Map.groupBy(cuts, ({ since, until }) => `${since} ${until}`).values()].map(links => {
    const has = (from, to) => links.some(link => link.from === from && link.to === to);
    const numbers = nodes.map((_, k) => k + 1);
    const alone = numbers.filter(node => nodes.length > 2 && numbers.every(other => other === node || has(node, other) && has(other, node)));
    const others = links.filter(({ from, to }) => !alone.includes(from) && !alone.includes(to) && (from < to || !has(to, from)))
      .map(({ from, to }) => `${name(from)} ${has(to, from) ? '↔' : '→'} ${name(to)}`);
    const what = [alone.length && `${alone.map(name).join(', ')} isolated`, others.length && `cut ${others.join(', ')}`].filter(Boolean).join('; ');
    // The axis of a play has room for one more step.
    return { what, from: links[0].since, until: Math.min(links[0].until, duration + 1e6) };
  });
}

/** False for protocols in which all nodes are alike. */
function laneHasRoles(roles) {
  return roles.some(({ role }) => !['', 'down', 'paused'].includes(role));
}
