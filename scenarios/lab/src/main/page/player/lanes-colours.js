/* The colours of lanes.css as the canvas needs them: numbers, also where the reader's system chooses the colours. */
const LANE_COLOURS = ['card', 'ink', 'quiet', 'line', 'accent', 'fault', 'election', 'replication', 'reply', 'client',
  'leader', 'on-leader', 'candidate', 'on-candidate', 'pre-candidate', 'follower', 'on-follower', 'learner', 'paused', 'down', 'edge'];

class LaneColours {
  constructor(container) {
    const probe = document.createElement('i');
    probe.className = 'lanes-probe';
    container.append(probe);
    for (const name of LANE_COLOURS) {
      probe.style.color = `var(--lane-${name})`;
      this[name] = getComputedStyle(probe).color;
    }
    probe.remove();
    this.hasEdges = !this.edge.startsWith('rgba');
    this.groups = LANE_GROUPS.map(group => this[group.name]);
  }

  /** Red, green and blue of a colour, 0 to 255. */
  static numbers(colour) {
    return colour.match(/[\d.]+/g).slice(0, 3).map(Number);
  }

  role(role) {
    return this[role] ?? this.follower;
  }

  /** Text on a bar of this role. */
  onRole(role) {
    return this[`on-${role}`] ?? (role === 'learner' || role === 'paused' || role === 'pre-candidate' ? this['on-candidate'] : this['on-follower']);
  }
}
