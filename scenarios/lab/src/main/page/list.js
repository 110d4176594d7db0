/* The ready-made scenarios, by symptom and by topic, found by typing. */

/** The question that a description starts with, and the sentence after it. */
function questionOf(about) {
  const end = about.indexOf('? ') + 1;
  const question = end > 0 && end < 260 ? about.slice(0, end) : '';
  const rest = about.slice(question.length).trim();
  const stop = /[.!?](?=\s+[A-Z`]|$)/.exec(rest);
  return { question, sentence: stop ? rest.slice(0, stop.index + 1) : rest };
}

const GROUPS = {
  balancing: 'Load balancing', compare: 'Comparing protocols', live: 'Also for live runs', paxos: 'Paxos',
  placement: 'Containers and placement', queues: 'Message queues', raft: 'Raft', systems: 'Whole systems',
};

class ScenarioList {
  #all;
  #symptoms;
  #lessons;
  #choose;
  #current = '';

  /** Calls choose(scenario) for one of the list, or openLink(text) for a lesson or a link pasted into the search. */
  constructor(scenarios, symptoms, lessons, choose, openLink) {
    this.#symptoms = symptoms;
    this.#lessons = lessons.map(({ name, title, about, text }, place) => ({
      name: `lesson ${name}`, title: `Lesson ${place + 1}: ${title}`, question: '', sentence: about, open: () => openLink(`#/${name}/0`),
      head: `${name} ${title} lessons story stories course`.toLowerCase(),
      body: text.replace(/^[$|].*\n/gm, '').replace(/\n[#?=!] /g, ' ').toLowerCase(),
    }));
    this.#all = scenarios.map(each => {
      const { question, sentence } = questionOf(each.about);
      const [group, short] = each.name.includes('/') ? each.name.split('/') : ['', each.name];
      return { ...each, question, sentence, group, short };
    });
    this.#choose = choose;
    const search = element('search');
    search.addEventListener('input', () => {
      if (/#[a-z/]/.test(search.value) && !/\s/.test(search.value.trim())) {
        openLink(search.value.trim());
        search.value = '';
      }
      this.#fill();
    });
    search.addEventListener('keydown', event => {
      const first = element('list').querySelector('button');
      if (event.key === 'ArrowDown' && first) {
        event.preventDefault();
        first.focus();
      } else if (event.key === 'Enter' && first && search.value.trim()) {
        first.click();
      }
    });
    element('symptoms').append(...symptoms.symptoms.map(({ title }) => button(title, () => {
      search.value = title;
      this.#fill();
      element('list').querySelector('button').focus();
    })));
    element('list').addEventListener('keydown', event => this.#move(event));
    this.#fill();
  }

  find(name) {
    return this.#all.find(each => each.name === name || each.short === name);
  }

  mark(name) {
    this.#current = name;
    for (const each of element('list').querySelectorAll('button')) {
      each.toggleAttribute('aria-current', false);
      if (each.dataset.name === name) {
        each.setAttribute('aria-current', 'true');
      }
    }
  }

  /** Every scenario under its topic, and before that under the symptoms that it shows. Incidents have only these. */
  #everything() {
    const topics = Object.entries(Object.groupBy(this.#all.filter(each => each.group !== 'incidents'), each => each.group));
    return [
      ...this.#symptoms.symptoms.map(({ title, scenarios }) => [title, scenarios.map(name => this.find(name))]),
      ...topics.map(([group, members]) => [GROUPS[group] ?? group, members]),
    ];
  }

  #matching(query) {
    const words = query.split(/\s+/);
    const { groups, mentions, weak } = findScenarios(this.#symptoms, this.#all, query);
    const lessons = this.#lessons.filter(each => words.every(word => each.head.includes(word) || each.body.includes(word)));
    const named = lessons.filter(each => words.every(word => each.head.includes(word)) || words.length > 1 && each.body.includes(query));
    const doubt = weak ? 'No close match. ' : '';
    return [
      ...groups.map(({ symptom, scenarios }) => [(doubt && `${doubt}Perhaps: `) + (symptom || (groups.length > 1 ? 'Others' : 'Scenarios')), scenarios]),
      ['Lessons', named],
      [groups.length || named.length ? 'Also mentioned in' : `${doubt}These mention it`, [...mentions, ...lessons.filter(each => !named.includes(each))]],
    ].filter(([, members]) => members.length);
  }

  #fill() {
    const query = element('search').value.toLowerCase().trim();
    const groups = query ? this.#matching(query) : this.#everything();
    const found = new Set(groups.flatMap(([, members]) => members)).size;
    element('symptoms').hidden = query !== '';
    element('found').textContent = found === 0
      ? 'No scenario or lesson matches. Try fewer or other words, such as raft, partition or retry.'
      : query ? `${found} of ${this.#all.length} scenarios and ${this.#lessons.length} lessons` : `${found} scenarios, by symptom and then by topic`;
    element('list').replaceChildren(...groups.flatMap(([heading, members]) => [
      make('h3', {}, heading),
      make('ul', {}, ...members.map(each => make('li', {}, this.#card(each)))),
    ]));
    this.mark(this.#current);
  }

  #card(scenario) {
    const card = button('', scenario.open ?? (() => this.#choose(scenario)));
    card.dataset.name = scenario.name;
    card.append(
      make('strong', {}, scenario.title),
      make('span', { className: 'question' }, scenario.question || scenario.sentence),
      scenario.question ? make('span', { className: 'sentence' }, scenario.sentence) : '');
    return card;
  }

  #move(event) {
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    const cards = [...element('list').querySelectorAll('button')];
    const at = cards.indexOf(event.target);
    if (step && at >= 0) {
      event.preventDefault();
      (cards[at + step] ?? (step < 0 ? element('search') : cards[at])).focus();
    }
  }
}
