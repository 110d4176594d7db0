/* One request in words: why its server was chosen, how long the queues were, and what became of it. */
const QUEUE_MOMENTS = {
  any: 'request', slow: 'slow request', failed: 'failed request', retried: 'retried request',
  longest: 'longest queue', fault: 'change of faults', ejected: 'server left out',
};

class QueueRequest {
  constructor(overview, { onJump, onNumber, onWhole }) {
    this.overview = overview;
    this.what = make('select', { ariaLabel: 'Kind of moment to jump to', onchange: () => this.#able() },
      ...Object.entries(QUEUE_MOMENTS).map(([value, text]) => make('option', { value }, text)));
    this.previous = button('‹', () => onJump(this.what.value, false));
    this.following = button('›', () => onJump(this.what.value, true));
    this.number = make('input', { type: 'text', inputMode: 'numeric', size: 7, ariaLabel: `Number of a request, 1 to ${overview.requests}` });
    this.title = make('h3', { tabIndex: -1 });
    this.place = make('p', { className: 'note' });
    this.attempts = make('ol', { className: 'queue-attempts' });
    this.spoken = make('p', { className: 'unseen', role: 'status' });
    this.controls = make('div', { className: 'queue-controls' },
      make('div', { className: 'jumps', role: 'group', ariaLabel: 'Jump' }, this.previous, this.what, this.following),
      make('form', { onsubmit: event => {
        event.preventDefault();
        onNumber(Number(this.number.value.replace(/[^\d]/g, '')));
      } }, make('label', {}, 'Request ', this.number)),
      button('Whole run', onWhole));
    this.root = make('section', { className: 'queue-request', ariaLabel: 'The chosen request' },
      this.title, this.place, this.attempts, this.spoken);
  }

  /** Buttons that lead nowhere look so. Moments without a number are looked for when they are asked for. */
  #able() {
    const name = QUEUE_MOMENTS[this.what.value];
    for (const [each, where, which] of [[this.previous, this.story?.previous, 'Previous'], [this.following, this.story?.next, 'Next']]) {
      each.setAttribute('aria-disabled', where?.[this.what.value] === 0);
      each.ariaLabel = each.title = `${which} ${name}`;
    }
  }

  show(story) {
    this.story = story;
    const { services } = this.overview;
    const service = services[story.service];
    const good = story.outcome === 'answered';
    const took = story.over <= story.arrived ? '' : ` after ${laneDuration(story.over - story.arrived)}`;
    this.number.value = story.number;
    this.title.replaceChildren(`Request ${story.number.toLocaleString('en')} `,
      make('span', { className: `queue-outcome ${good ? (story.slow ? 'slow' : 'good') : 'bad'}` },
        `${story.outcome}${took}${story.slow ? ': among the slowest 1%' : ''}`));
    this.place.textContent = `Arrived at ${laneTime(story.arrived, 6)}${services.length > 1 ? ` at ${service.name}` : ''}.`;
    this.attempts.replaceChildren(...story.attempts.map((attempt, i) => this.#attempt(attempt, i, story)));
    this.spoken.textContent = `Request ${story.number}, ${story.outcome}${took}. ${this.#sentence(story.attempts[0], story)}`;
    this.#able();
  }

  #name(server) {
    return this.overview.servers[server].name;
  }

  #sentence(attempt, story) {
    const who = this.overview.services[story.service].balancers > 1 ? `Balancer ${story.balancer}` : 'The balancer';
    return attempt ? `${who} ${attempt.why}.` : 'It was never sent.';
  }

  #attempt(attempt, i, story) {
    return make('li', {},
      story.attempts.length > 1 ? make('h4', {}, `Attempt ${i + 1}${i ? `, ${laneDuration(attempt.sent - story.arrived)} after the arrival` : ''}`) : null,
      make('p', { className: 'queue-why' }, this.#sentence(attempt, story)),
      attempt.looked.length ? this.#looked(attempt) : null,
      attempt.hindsight ? make('p', { className: 'queue-hindsight' }, attempt.hindsight) : null,
      this.#course(attempt),
      make('p', { className: 'queue-fate' }, attempt.fate));
  }

  /** The servers side by side: what the balancer saw, and how many requests there really were. */
  #looked({ looked, others, server }) {
    const counted = looked.every(({ unit }) => unit === 'requests');
    const own = looked.every(({ unit }) => unit.startsWith('of its own requests'));
    const most = Math.max(1, ...looked.map(({ requests }) => requests), ...counted || own ? looked.map(({ seen }) => seen) : []);
    const mostSeen = counted || own ? most : Math.max(1e-9, ...looked.map(({ seen }) => Math.abs(seen)));
    const bar = (value, of, kind) => value === 0 ? null : make('i', { className: `queue-bar ${kind}`, style: `--share: ${Math.min(1, Math.abs(value) / of)}` });
    const row = look => make('tr', { className: look.server === server ? 'chosen' : '' },
      make('th', { scope: 'row' }, this.#name(look.server), look.server === server ? make('span', { className: 'unseen' }, ', chosen') : null),
      make('td', {}, bar(look.seen, mostSeen, 'seen'), make('span', {}, counted || own ? String(look.seen) : look.text)),
      make('td', {}, bar(look.requests, most, 'true'), make('span', {}, String(look.requests))));
    const head = counted ? 'it saw' : own ? 'its own requests there' : 'it knew';
    return make('table', {},
      make('thead', {}, make('tr', {}, ...['server', head, 'really there'].map(text => make('th', { scope: 'col' }, text)))),
      make('tbody', {}, ...looked.map(row)),
      others ? make('caption', {}, `and ${others} more between the last two`) : null);
  }

  /** The way through the server as one bar. */
  #course({ sent, reached, waited, left, ended }) {
    if (reached < 0 || ended <= sent) {
      return null;
    }
    const end = Math.max(ended, left);
    const parts = [['travel', reached - sent], ['wait', waited], ['serve', left - reached - waited], ['travel', end - left]];
    const names = { travel: 'on the way', wait: 'waiting', serve: 'in service' };
    return make('div', { className: 'queue-course', ariaHidden: 'true' }, ...parts.filter(([, nanos]) => nanos > 0).map(([kind, nanos]) =>
      make('span', { className: kind, style: `flex-grow: ${nanos / (end - sent)}`, title: `${names[kind]} ${laneDuration(nanos)}` },
        nanos > 0.22 * (end - sent) ? `${names[kind]} ${laneDuration(nanos)}` : '')));
  }
}
