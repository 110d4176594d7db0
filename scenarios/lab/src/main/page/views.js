/* Small helpers, and which parts of the page are visible. A wide page always shows the editor beside one other view; a narrow
   one shows a single view. */
const element = id => document.getElementById(id);
const narrow = matchMedia('(max-width: 1023px)');
const VIEWS = ['scenarios', 'results', 'player', 'containers'];

/** Texts become text nodes: no text of a user is ever read as HTML. */
function make(tag, properties = {}, ...children) {
  const made = Object.assign(document.createElement(tag), properties);
  made.append(...children.filter(child => child !== null && child !== undefined));
  return made;
}

function button(text, onclick, properties = {}) {
  return make('button', { type: 'button', onclick, ...properties }, text);
}

function show(view, { focus = false } = {}) {
  document.body.dataset.view = view;
  if (view !== 'edit') {
    document.body.dataset.side = view;
  }
  const side = document.body.dataset.side;
  VIEWS.forEach(id => { element(id).hidden = id !== side; });
  for (const each of document.querySelectorAll('nav [data-view]')) {
    const current = each.dataset.view === (narrow.matches ? view : side);
    each.toggleAttribute('aria-current', current);
    if (current) {
      each.setAttribute('aria-current', 'page');
    }
  }
  if (focus) {
    element(view === 'edit' ? 'title' : view + '-title').focus();
  }
}

let noticeTimer = 0;

/** Shows a sentence (a text or an element), with an optional button beside it, until something else happens or 12 s have passed. */
function say(text, action, label) {
  clearTimeout(noticeTimer);
  const notice = element('notice');
  notice.replaceChildren(text);
  if (action) {
    notice.append(' ', button(label, () => {
      notice.replaceChildren();
      action();
    }));
  }
  noticeTimer = setTimeout(() => notice.replaceChildren(), action ? 30000 : 12000);
}

function startViews() {
  for (const each of document.querySelectorAll('nav [data-view]')) {
    each.addEventListener('click', () => show(each.dataset.view, { focus: narrow.matches }));
  }
  narrow.addEventListener('change', () => show(document.body.dataset.view));
}
