// @ts-check
// The cell's state, kept up to date by the stream, and the functions that send commands.
import { confirmed } from './dialogs.js';
import { exact, isNumber, product, words } from './format.js';
import { nameOf, setNames, withNames } from './names.js';
import { inPlainUnit, isUnlimited, readable, withUnit } from './units.js';

/**
 * @typedef {{id: number, kind: 'good' | 'bad' | 'waits', text: string, more?: string}} Note
 * @typedef {{fills: Api<'Fill'>[], decisions: Api<'Rejection'>[], events: Api<'OperationalEvent'>[], journal: Api<'JournalEntry'>[]}} Events
 */

export const cell = {
  /** @type {Api<'CurrentUser'> | null} */
  me: null,
  /** @type {'connecting' | 'live' | 'lost'} */
  link: 'connecting',
  /** When the last message came. */
  heardAt: Date.now(),
  /** @type {States} */
  figures: {},
  /** @type {Map<number, Api<'Order'>>} by number, those that changed last at the end */
  orders: new Map(),
  /** @type {Events} the newest first */
  events: { fills: [], decisions: [], events: [], journal: [] },
  /** @type {Set<string>} the channels of events that were told so far: before that, none is not "there are none" */
  told: new Set(),
  /** @type {Note[]} */
  notes: [],
  isDemo: false,
  demoMarket: '',
  /** @type {string[]} all cells of the edge */
  names: [],
  /** The one that is shown, if there are several. */
  name: '',
};

/** @param {string} name of a shard or an instrument @returns its quote, unless its quantities are already in coins */
export const contractOf = (name) => cell.figures.summary?.data.quotes.find((each) => each.coin && each.name === name.replace(/(\.long|\.short)?#\d+$/, ''));

/** A quantity in coins, with the coin's name if it was converted. @param {string | undefined} quantity @param {string} name of a shard or an instrument */
export function inCoins(quantity, name) {
  const contract = contractOf(name);
  return quantity && contract?.coinsPerContract ? `${product(quantity, contract.coinsPerContract)} ${contract.coin}` : exact(quantity);
}

/** The coins in a number of contracts; empty if there is nothing to convert. @param {string | undefined} typed @param {string} name of a shard */
export function coinEquivalent(typed, name) {
  const quantity = typed?.trim().replace(/^\./, '0.');
  return contractOf(name) && isNumber(quantity) ? inCoins(quantity, name) : '';
}

/** Like {@link coinEquivalent}, for a limit's value. @param {Api<'LimitUsage'>} limit */
export const limitInCoins = ({ limit, shard, value }) => (shard && limit.endsWith('_LOTS') && !isUnlimited(value) ? coinEquivalent(value, shard) : '');

/** @param {Api<'LimitUsage'>} limit @returns {string} such as "0.1 of 0.4 BTC" */
export function limitUse(limit) {
  const coins = limitInCoins(limit);
  return coins ? `${inCoins(limit.used, limit.shard ?? '')} of ${coins}` : `${inPlainUnit(limit.used ?? '', limit.unit).value} of ${withUnit(limit.value, limit.unit)}`;
}

const HALT_ALL_CELLS = 'POST /v1/kills {}';
const KEPT = 300;
const KEPT_ENDED = 100;
const KEPT_ATTEMPTS = 20;
const EVENT_CHANNELS = new Set(['orders', 'fills', 'decisions', 'events', 'journal']);

let draw = () => {};
let isDue = false;

/** @param {() => void} newDraw shows everything anew */
export function onChange(newDraw) {
  draw = newDraw;
}

/** Something is new: it is shown soon, and what comes until then with it. */
export function changed() {
  if (!isDue) {
    isDue = true;
    setTimeout(() => {
      isDue = false;
      draw();
    }, 80);
  }
}

/** @type {WebSocket | null} */
let socket = null;
/** When that was begun. */
let begunAt = 0;
let pause = 300;
/** @type {Map<string, number>} channel and how often it is wanted, in milliseconds; 0 is each event */
let wanted = new Map();
/** @type {Set<number>} the orders that ended, the latest at the end */
const ended = new Set();
/** @type {Map<string, string>} up to which event each channel is known */
const places = new Map();

/** @param {Api<'StreamRequest'>} message */
function say(message) {
  if (socket?.readyState === WebSocket.OPEN) {
    socket.send(JSON.stringify(message));
  }
}

/**
 * @param {string} channel
 * @param {number} everyMillis
 */
function subscribe(channel, everyMillis) {
  const after = places.get(channel);
  if (EVENT_CHANNELS.has(channel)) {
    say(after ? { subscribe: channel, after } : { subscribe: channel });
  } else {
    say({ subscribe: channel, everyMillis });
  }
}

/**
 * What the page needs from now on.
 * @param {Record<string, number>} channels
 */
export function follow(channels) {
  const next = new Map(Object.entries(channels));
  for (const channel of wanted.keys()) {
    if (!next.has(channel)) {
      say({ unsubscribe: channel });
      places.delete(channel);
    }
  }
  for (const [channel, everyMillis] of next) {
    if (wanted.get(channel) !== everyMillis) {
      subscribe(channel, everyMillis);
    }
  }
  wanted = next;
}

/** A path of the API, for the cell that is shown. @param {string} path */
export const inCell = (path) => (cell.name ? `${path}${path.includes('?') ? '&' : '?'}cell=${encodeURIComponent(cell.name)}` : path);

export function connect() {
  const own = new WebSocket(`${location.protocol === 'https:' ? 'wss' : 'ws'}://${location.host}${inCell('/v1/stream')}`);
  socket = own;
  begunAt = Date.now();
  own.addEventListener('open', () => {
    pause = 300;
    cell.link = 'live';
    cell.heardAt = Date.now();
    for (const [channel, everyMillis] of wanted) {
      subscribe(channel, everyMillis);
    }
    changed();
  });
  own.addEventListener('message', (event) => {
    if (socket === own) {
      cell.heardAt = Date.now();
      onMessage(JSON.parse(event.data));
      changed();
    }
  });
  own.addEventListener('close', (event) => {
    if (socket === own) {
      socket = null;
      onLost(event.code);
    }
  });
}

const PATIENCE_MS = 5000;
const OPENING_MS = 15_000;

/**
 * The edge is heard every second: where it is not, the connection is dead, and may not say so for minutes. So may one that
 * was begun while there was no network.
 */
export function watch() {
  const isOpening = socket?.readyState === WebSocket.CONNECTING;
  if (socket && Date.now() - Math.max(cell.heardAt, begunAt) > (isOpening ? OPENING_MS : PATIENCE_MS)) {
    const dead = socket;
    socket = null;
    dead.close();
    onLost(0);
  }
}

/** @param {number} code why the stream ended; 0 is silence */
async function onLost(code) {
  cell.link = 'lost';
  changed();
  if (code === 4001 || (await call('GET', '/v1/session', undefined, PATIENCE_MS)).problem?.status === 401) {
    cell.me = null;
    changed();
    return; // somebody signs in, and connects
  }
  setTimeout(connect, pause);
  pause = Math.min(5000, pause * 2);
}

/** @param {Api<'StreamMessage'>} message */
function onMessage(message) {
  if ('snapshot' in message) {
    cell.told.add(message.channel);
    places.set(message.channel, message.at);
    if (message.channel === 'orders') {
      cell.orders.clear();
      ended.clear();
      message.snapshot.forEach(addOrder);
    } else {
      Object.assign(cell.events, { [message.channel]: message.snapshot.toReversed().slice(0, KEPT) });
    }
  } else if ('events' in message) {
    message.events.forEach(({ at }) => places.set(message.channel, at));
    if (message.channel === 'orders') {
      for (const { data } of message.events) {
        reportIfUnfilled(data);
        addOrder(data);
      }
    } else if (message.channel !== 'positions') {
      const added = message.events.map(({ data }) => data).toReversed();
      Object.assign(cell.events, { [message.channel]: [...added, ...cell.events[message.channel]].slice(0, KEPT) });
    }
  } else if ('data' in message) {
    if (message.channel === 'summary') {
      setNames(/** @type {Api<'Summary'>} */ (message.data).names);
    }
    Object.assign(cell.figures, { [message.channel]: message });
  }
}

/** A command succeeds when the engine accepts its order, which can still fail at the venue. @param {Api<'Order'>} order */
function reportIfUnfilled(order) {
  const isPlain = order.strategy === 'by hand' && ['MARKET', 'LIMIT'].includes(order.type ?? '');
  if (isPlain && ['REJECTED', 'EXPIRED', 'NOT_SENT'].includes(order.state) && !ended.has(order.id)) {
    const terms = `${words(order.side)} ${inCoins(order.quantity, order.shard)} on ${nameOf(order.shard)}, filled ${inCoins(order.filled, order.shard)}`;
    noteUntilDismissed('bad', `Order ${order.id}: ${words(order.state).toLowerCase()}`, order.why ? `${terms}: ${order.why}.` : `${terms}.`);
  }
}

/** @param {Api<'Order'>} order */
function addOrder(order) {
  const attempts = new Map(cell.orders.get(order.id)?.attempts.map((each) => [each.number, each]));
  for (const each of order.attempts) {
    attempts.set(each.number, each); // an event has only those that changed
  }
  cell.orders.delete(order.id);
  cell.orders.set(order.id, { ...order, attempts: [...attempts.values()].slice(-KEPT_ATTEMPTS) });
  ended.delete(order.id);
  if (hasEnded(order)) {
    ended.add(order.id);
  }
  if (ended.size > KEPT_ENDED) {
    const [oldest] = ended;
    ended.delete(oldest);
    cell.orders.delete(oldest);
  }
}

/** @type {Set<Api<'OrderState'>>} */
const ENDED = new Set(['FILLED', 'CANCELLED', 'REJECTED', 'EXPIRED', 'NOT_SENT']);

/** @param {Api<'Order'>} order */
export const hasEnded = (order) => ENDED.has(order.state);

/** What would be done twice. All else is to be done whenever it is said: trading may go on again since it was halted last. */
const ONCE = new Set(['POST /v1/orders', 'POST /v1/trade-closes']);

/** @type {Map<string, string>} the keys of orders that have no answer yet: said again, they are sent once */
const unanswered = new Map();

/**
 * Sends a request. The types of its body and its response follow from the method and the path.
 * @template {Method} M
 * @template {string} U
 * @param {M} method
 * @param {U} path
 * @param {RequestOf<M, U>} [body]
 * @param {number} [withinMs] the timeout; the default is the browser's
 * @returns {Promise<{data?: ResponseOf<M, U>, problem?: Problem, isRepeated?: boolean}>} isRepeated marks the outcome of an earlier request
 */
export async function call(method, path, body, withinMs) {
  const said = `${method} ${path} ${JSON.stringify(body)}`;
  const isOnce = ONCE.has(`${method} ${path}`);
  const isNew = !unanswered.has(said);
  const key = unanswered.get(said) ?? crypto.randomUUID();
  try {
    /** @type {Record<string, string>} */
    const headers = method === 'GET' ? {} : { 'Idempotency-Key': key, 'Idempotency-Key-New': String(isNew) };
    if (isOnce) {
      unanswered.set(said, key);
    }
    if (body) {
      headers['Content-Type'] = 'application/json';
    }
    const signal = withinMs === undefined ? undefined : AbortSignal.timeout(withinMs);
    const answer = await fetch(said === HALT_ALL_CELLS ? path : inCell(path), { method, headers, body: body && JSON.stringify(body), signal });
    const data = answer.status === 204 ? {} : await answer.json();
    if (data.outcome !== 'unknown' && (isNew || answer.status !== 503)) {
      unanswered.delete(said);
    }
    return answer.ok ? { data, isRepeated: answer.headers.has('Idempotent-Replayed') } : { problem: data };
  } catch {
    const problem = {
      title: 'No response from the edge',
      detail: 'the request may or may not have been executed',
      remedy: isOnce ? 'Send the same order again: it is placed at most once.' : 'Check the connection and try again.',
      status: 0,
    };
    return { problem };
  }
}

let notes = 0;

/**
 * Shows people what became of something.
 * @param {Note['kind']} kind
 * @param {string} text
 * @param {string} [more]
 */
export function note(kind, text, more) {
  const id = noteUntilDismissed(kind, text, more);
  setTimeout(() => forget(id), kind === 'good' ? 4000 : 12000);
}

/** @param {Note['kind']} kind @param {string} text @param {string} [more] @returns {number} its id */
function noteUntilDismissed(kind, text, more) {
  const id = ++notes;
  cell.notes = [...cell.notes.slice(-3), { id, kind, text: readable(text), more: more && readable(more) }];
  changed();
  return id;
}

/** @param {number} id */
export function forget(id) {
  cell.notes = cell.notes.filter((each) => each.id !== id);
  changed();
}

/** @param {Problem} problem @returns {string} its detail and its remedy, as sentences */
export const explain = ({ detail, remedy }) => withNames(`${detail}. ${remedy}`);

/** @type {Set<string>} the commands that await their response */
const inFlight = new Set();

/**
 * Sends a command and shows its outcome. An identical command is ignored while the first awaits its response.
 * @template {Method} M
 * @template {string} U
 * @param {string} what the action, such as "Cancel order 7"
 * @param {M} method
 * @param {U} path
 * @param {RequestOf<M, U>} [body]
 * @param {(response: Api<'CommandResult'>) => string} [success] the message if the command is executed
 * @returns {Promise<{data?: Api<'CommandResult'>, problem?: Problem}>}
 */
export async function command(what, method, path, body, success) {
  const id = `${method} ${path} ${JSON.stringify(body)}`;
  if (inFlight.has(id)) {
    return {};
  }
  inFlight.add(id);
  const { data: response, problem, isRepeated } = await call(method, path, body);
  const data = /** @type {Api<'CommandResult'>} */ (response);
  inFlight.delete(id);
  if (problem) {
    note('bad', `${what}: ${problem.reason ? 'rejected' : problem.title.toLowerCase()}`, explain(problem));
  } else if (data.outcome === 'waits' && cell.figures.summary?.data.singleOperator) {
    const change = (await call('GET', '/v1/changes')).data?.data.find((each) => each.id === data.change);
    const isConfirmed = await confirmed(`${what}?`, `${readable(change?.text ?? what)}. ${data.warning ?? ''}`, 'Confirm');
    const outcome = () => `${what}: ${isConfirmed ? 'confirmed' : 'dropped'}`;
    return command(what, 'PUT', `/v1/changes/${data.change}`, { decision: isConfirmed ? 'approve' : 'drop' }, outcome);
  } else if (data.outcome === 'waits') {
    note('waits', `${what}: pending approval`, `A second user must approve change ${data.change} on the Risk page. ${data.warning ?? ''}`);
  } else if (data.outcome === 'unknown') {
    note('waits', `${what}: outcome unknown`, 'The cell has not responded yet. Check the result before you try again.');
  } else if (isRepeated) {
    note('waits', `${what}: already sent`, 'The earlier request was executed, so this one was not sent. Repeat it to place another order.');
  } else {
    note(data.warning ? 'waits' : 'good', success?.(data) ?? `${what}: ${data.value ?? 'accepted'}`, data.warning);
  }
  return { data, problem };
}

/** @param {Api<'Right'>} right */
export const may = (right) => cell.me?.rights.includes(right) ?? false;

/** A healthy log grows ten times a second, and an election takes less than this. */
const OLD_AFTER_MS = 5000;

/** Whether the figures may no longer be true, because the edge or the log is silent. */
export const isOld = () => cell.link !== 'live' || (cell.figures.summary?.lagMillis ?? 0) > OLD_AFTER_MS;

const BACKSTOP_ATTEMPT = 65535;

/** @param {Api<'Order'>} order */
export const isBackstop = (order) => order.attempts.some((each) => each.number === BACKSTOP_ATTEMPT);
