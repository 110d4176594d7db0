/* What can be done to a node or a message, in a menu beside it. */
import { factOf } from './facts.js';

/** @typedef {[label: string, command: string]} MenuItem */

/** @type {Record<string, string>} */
const MENU_WORDS = { crash: 'Crash', start: 'Start', isolate: 'Cut off', sync: 'Finish a write', 'lose-one': 'Lose', 'duplicate-one': 'Duplicate' };
/** The timers of two-phase commit are choices. @type {Record<string, string>} */
const COMMIT_WORDS = { 'prepare': 'Prepare, and vote yes', 'give-up': 'Give up, and abort', 'commit': 'Decide to commit', 'abort': 'Decide to abort' };

/**
 * Lists what can be done to a node.
 *
 * @param {GroupPicture} picture
 * @param {string} name
 * @param {{forbidden: string[], changesMembers: boolean}} rules what a goal forbids, and whether the story has an operator
 * @returns {MenuItem[]}
 */
export function nodeItems({ choices, cuts, calls, nodes, protocol }, name, { forbidden, changesMembers }) {
  const commits = protocol === 'two-phase-commit';
  const left = commits ? /^(deliver|write|read)/ : /^deliver/;
  const items = choices.filter(({ node, command }) => node === name && !left.test(command)).map(({ command }) => {
    const [verb, , what = ''] = command.split(' ');
    const label = verb === 'timeout' ? `${what[0].toUpperCase()}${what.slice(1).replaceAll('-', ' ')} timeout`
      : MENU_WORDS[verb] ?? `A client ${verb}s ${what}`.trim();
    return /** @type {MenuItem} */ ([commits && COMMIT_WORDS[what] || label, command]);
  });
  if (nodes.some(node => node.name === name && node.up) && !forbidden.includes('again')) {
    const waiting = new Set(calls.filter(call => !calls.some(other => other.client === call.client && other.served)).map(call => call.client));
    const repeats = [...new Set([...waiting, ...calls.filter(call => !call.read).map(call => call.client).slice(-1)])].slice(-3);
    items.push(...repeats.map(client => /** @type {MenuItem} */ ([`Client ${client} tries again here`, `again ${name} ${client}`])));
  }
  const leader = nodes.find(node => node.name === name && node.role === 'leader');
  if (leader && changesMembers && !forbidden.includes('administer')) {
    const members = factOf(leader, 'members').split(/\W+/);
    items.push(...nodes.map(node => `${members.includes(node.name) ? 'remove' : 'add'} ${node.name}`)
      .map(change => /** @type {MenuItem} */ ([`Operator: ${change}`, `administer ${name} ${change}`])));
  }
  if (cuts.some(cut => cut.includes(Number(name.slice(1))))) {
    items.push(['Connect again', `connect ${name}`]);
  }
  return items;
}

/**
 * Lists what can be done to a message.
 *
 * @param {GroupPicture} picture
 * @param {Flight} flight
 * @returns {MenuItem[]}
 */
export function messageItems({ choices, messages }, { id, from, to }) {
  const which = messages.filter(each => each.from === from && each.to === to).findIndex(each => each.id === id) + 1;
  const choice = choices.find(({ command }) => command === `deliver-one n${from} n${to}${which === 1 ? '' : ` ${which}`}`);
  return !choice ? [] : [
    [choice.lost ? 'Deliver (it will be lost)' : 'Deliver', choice.command],
    ...choice.others.map(command => /** @type {MenuItem} */ ([MENU_WORDS[command.split(' ')[0]], command])),
  ];
}

/**
 * Opens a menu, which closes after a choice, a click beside it, or Escape.
 *
 * @param {Element} beside
 * @param {string} title
 * @param {MenuItem[]} items
 * @returns {Promise<string>} the chosen command; empty if there is none
 */
export function chooseFrom(beside, title, items) {
  /** @type {HTMLDialogElement} */
  const menu = make('dialog', { className: 'hall-menu', ariaLabel: title }, make('p', {}, title),
    ...items.map(([label, command]) => button(label, () => menu.close(command), { title: `$ ${command}` })),
    items.length ? '' : make('p', {}, 'The goal allows nothing here.'));
  menu.addEventListener('click', event => event.target === menu && menu.close());
  (beside.closest('section') ?? document.body).append(menu);
  menu.showModal();
  const [near, own] = [beside.getBoundingClientRect(), menu.getBoundingClientRect()];
  menu.style.left = `${Math.max(4, Math.min(near.right + 4, innerWidth - own.width - 4))}px`;
  menu.style.top = `${Math.max(4, Math.min(near.top, innerHeight - own.height - 4))}px`;
  return new Promise(resolve => menu.addEventListener('close', () => {
    menu.remove();
    resolve(menu.returnValue);
  }));
}
