/* Links that hold a scenario, or a moment in the player. The letter in front of the data names its form, so that later versions
   can read old links. All forms are JSON, deflated (without a header), in base64 with - and _:
   a: a scenario, {name, text, choices, files};
   p: a situation that the player opens, {scenario, name, settings, variant, trial, at, until, about, message, shard, files}, or
      {script, name, title, chapter, step}, with the scenario and its files if the script continues a trial;
      at and until are seconds, and more is the number of steps at the same time that have not happened yet;
      about is request, message or operation if the stretch is that of one.
   l: a moment of the lecture view; see LectureSource in lecture/globals.d.ts.
   A slash is followed by the name of a ready-made scenario, or by a moment of a ready-made lesson; see lecture/stops.js. */
const LONGEST_LINK = 8000;

async function through(stream, bytes) {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

async function packed(letter, content) {
  const bytes = await through(new CompressionStream('deflate-raw'), new TextEncoder().encode(JSON.stringify(content)));
  let letters = '';
  for (const byte of bytes) {
    letters += String.fromCharCode(byte);
  }
  return '#' + letter + btoa(letters).replaceAll('+', '-').replaceAll('/', '_').replace(/=+$/, '');
}

function linkFragment(shared) {
  return packed('a', shared);
}

function situationFragment(situation) {
  return packed('p', situation);
}

const isText = value => typeof value === 'string';
const isBoolean = value => typeof value === 'boolean';
const isObject = value => typeof value === 'object' && value !== null && !Array.isArray(value);
const isFiles = value => isObject(value) && Object.values(value).every(isText);
/** JSON has null for a field in which something else than a number was typed. */
const isTypedNumber = value => value === null || Number.isFinite(value);

/** Whether this is an object in which each of these parts is missing or passes its test. */
function hasParts(value, tests) {
  return isObject(value) && Object.entries(tests).every(([key, test]) => value[key] === undefined || test(value[key]));
}

const SCENARIO_PARTS = {
  name: isText,
  text: isText,
  choices: value => hasParts(value, { trials: isTypedNumber, seed: isTypedNumber, compare: isBoolean }),
  files: isFiles,
};

const SITUATION_PARTS = {
  scenario: isText,
  script: isText,
  name: isText,
  title: isText,
  settings: value => Array.isArray(value) && value.every(isText),
  variant: Number.isInteger,
  trial: Number.isInteger,
  shard: Number.isInteger,
  at: isTypedNumber,
  until: isTypedNumber,
  more: Number.isInteger,
  step: Number.isInteger,
  chapter: Number.isInteger,
  about: isText,
  message: isText,
  recorded: isBoolean,
  files: isFiles,
};

const LECTURE_PARTS = {
  script: isText,
  name: isText,
  scenario: isText,
  files: isFiles,
  chapter: Number.isInteger,
  stop: Number.isInteger,
  fork: isText,
};

async function unpacked(data) {
  const deflated = bytesOf(data.replaceAll('-', '+').replaceAll('_', '/'));
  return JSON.parse(new TextDecoder().decode(await through(new DecompressionStream('deflate-raw'), deflated)));
}

/** What a fragment of a known form holds; null if a part is missing or has the wrong type. */
async function readFragment(form, data) {
  if (form === '/') {
    return { name: decodeURIComponent(data) };
  }
  const shared = await unpacked(data);
  if (form === 'l') {
    return hasParts(shared, LECTURE_PARTS) && isText(shared.script) ? { lecture: validParts(shared, LECTURE_PARTS) } : null;
  }
  if (form === 'p') {
    return hasParts(shared, SITUATION_PARTS) && isText(shared.scenario ?? shared.script) ? { situation: shared } : null;
  }
  return hasParts(shared, SCENARIO_PARTS) && isText(shared.text) ? validParts(shared, SCENARIO_PARTS) : null;
}

/** The parts of an object that have a test and pass it. */
function validParts(value, tests) {
  return Object.fromEntries(Object.entries(tests).filter(([key, test]) => test(value[key])).map(([key]) => [key, value[key]]));
}

/** What a link holds: {name, text, choices, files}, only {name}, {situation} or {lecture}; null if it holds nothing. */
async function readLink(link) {
  const fragment = link.slice(link.indexOf('#') + 1).trim();
  if (!link.includes('#') || !fragment) {
    return null;
  }
  if (!'/alp'.includes(fragment[0])) {
    throw new Error('This link is from a newer version of Drydock, or it is not complete.');
  }
  const shared = await readFragment(fragment[0], fragment.slice(1)).catch(() => null);
  if (!shared) {
    throw new Error('This link is damaged: a part of it is missing or invalid. Ask for it again, or for the scenario file.');
  }
  return shared;
}
