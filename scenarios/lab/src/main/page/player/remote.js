/* The player's engine when `drydock view` has served the page: the program on this machine, which knows plug-ins and recorded live
   runs. The server says so in the element <meta name="drydock-view">, with what to open at first. */
const viewServer = document.querySelector('meta[name="drydock-view"]');

class RemoteEngine {
  #address = location.origin + location.pathname;
  #page = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, '0')).join('');

  constructor() {
    addEventListener('pagehide', event => {
      // A page that the browser keeps may come back.
      if (!event.persisted) {
        navigator.sendBeacon(`${this.#address}close?page=${this.#page}`);
      }
    });
  }

  async call(name, ...args) {
    let response;
    try {
      response = await fetch(`${this.#address}call/${name}?page=${this.#page}`, { method: 'POST', body: JSON.stringify(args) });
    } catch {
      throw new LabError({ kind: 'lab', message: 'drydock view has ended. Start it again, and open the link that it prints.' });
    }
    if (!response.ok) {
      throw new LabError(await response.json());
    }
    const type = response.headers.get('Content-Type');
    return type.startsWith('text/plain') ? response.text()
      : type === 'application/json' ? response.json() : new Int8Array(await response.arrayBuffer());
  }

  async json(name, ...args) {
    return JSON.parse(await this.call(name, ...args));
  }
}

/** The engine that the player asks: the server behind the page, or else the page's own. */
function engineForPlayer(engine) {
  return viewServer ? new RemoteEngine() : engine;
}

if (viewServer?.content && location.hash.length < 2) {
  history.replaceState(null, '', viewServer.content);
}

/** Where a shared link begins. Only this machine can open a served page, but any copy of the page reads what follows the address. */
function sharedAddress() {
  return viewServer ? '' : location.href.split('#')[0];
}

/** Says how others open a shared link. */
function linkNote(onTheWeb) {
  const paste = 'To open the link, choose “Scenarios” in any copy of lab.html, and paste it into the search field.';
  return viewServer ? `Only this machine can open this page. ${paste}`
    : location.protocol === 'file:' ? `This page is a file on your disk. ${paste}` : onTheWeb;
}

/** The scenario of the stored run that `drydock view` was given; null if it was given none. */
function servedScenario() {
  const served = element('served-report');
  if (!served) {
    return null;
  }
  const { name, text } = JSON.parse(served.textContent);
  return { name, text, opened: text };
}

/** Shows the report of the stored run that `drydock view` was given, like that of a run in this page. */
async function showServedReport(results) {
  const served = element('served-report');
  if (served) {
    const { html, record, ...run } = JSON.parse(served.textContent);
    await results.add({
      ...run, opened: run.text, choices: {}, all: run.done, served: true,
      html: new Blob([html], { type: 'text/html' }),
      head: html.slice(html.indexOf('<body'), html.indexOf('<script', html.indexOf('<body'))),
      record: new Blob([record], { type: 'application/json' }),
    });
    show('results');
  }
}
