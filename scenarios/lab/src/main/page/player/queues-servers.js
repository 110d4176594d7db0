/* All servers at one moment, as a table that is read when the reader opens it. */
class QueueServers {
  #time = 0;

  constructor(overview, player) {
    this.overview = overview;
    this.player = player;
    this.summary = make('summary');
    this.body = make('tbody');
    const several = overview.services.length > 1;
    this.root = make('details', { className: 'queue-servers', ontoggle: () => this.#read() }, this.summary,
      make('table', {}, make('thead', {}, make('tr', {},
        ...['server', several ? 'service' : null, 'waiting', 'in service', 'speed', 'state'].filter(Boolean).map(text => make('th', { scope: 'col' }, text)))), this.body));
  }

  show(time) {
    this.#time = time;
    this.summary.textContent = `All servers at ${laneTime(time, 6)}`;
    this.#read();
  }

  async #read() {
    if (!this.root.open) {
      return;
    }
    const time = this.#time;
    const { servers } = await this.player.ask('playServicesAt', time);
    if (time !== this.#time) {
      return;
    }
    const { services } = this.overview;
    this.body.replaceChildren(...servers.map((now, i) => {
      const { name, service } = this.overview.servers[i];
      const { balancers } = services[service];
      const used = now.usedBy === balancers ? '' : now.usedBy === 0 ? 'not used' : `used by ${now.usedBy} of ${balancers} balancers`;
      return make('tr', {}, make('th', { scope: 'row' }, name), services.length > 1 ? make('td', {}, services[service].name) : null,
        ...[now.waiting, now.inService, Number(now.speed.toPrecision(3)), [now.fault, used].filter(Boolean).join(', ') || 'ok']
          .map(text => make('td', {}, String(text))));
    }));
  }
}
