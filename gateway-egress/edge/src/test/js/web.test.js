// Tests of the dashboard's JavaScript that need no browser. ./check-web runs them.
import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';

const WEB = '../../main/resources/io/lockstep/edge/web';

process.env.TZ = 'Asia/Kolkata'; // where no full hour is one in UTC
const { amount, clock, signed } = await import(`${WEB}/format.js`);
const { call, cell, command, connect, inCoins, limitUse, watch } = await import(`${WEB}/live.js`);
const { barStart } = await import(`${WEB}/candles.js`);
const { Steady } = await import(`${WEB}/steady.js`);
const { isComplete, requestOf } = await import(`${WEB}/pages/order-form.js`);
const { Ticket } = await import(`${WEB}/pages/ticket.js`);

/** @type {{url: string, key: string}[]} what was asked of the edge */
let asked = [];
/** @type {() => any} */
let answer;

const json = (/** @type {any} */ data, headers = {}) => new Response(JSON.stringify(data), { headers });

beforeEach(() => {
  asked = [];
  sockets = [];
  cell.notes = [];
  globalThis.fetch = async (url, { headers }) => {
    asked.push({ url, key: headers['Idempotency-Key'] });
    return answer();
  };
});

/** @type {any[]} the connections that were opened */
let sockets = [];

globalThis.location = /** @type {any} */ ({ protocol: 'http:', host: 'localhost' });
globalThis.WebSocket = /** @type {any} */ (
  class {
    static CONNECTING = 0;
    readyState = 0;
    isClosed = false;
    /** @type {Record<string, (event: any) => void>} */
    on = {};
    constructor() {
      sockets.push(this);
    }
    addEventListener(/** @type {string} */ type, /** @type {any} */ listener) {
      this.on[type] = listener;
    }
    close() {
      this.isClosed = true;
    }
  }
);

const isLost = () => {
  throw new TypeError('the network is gone');
};

test('halts again, although nobody knows whether the first halt was carried out', async () => {
  for (answer of [isLost, () => json({ outcome: 'unknown' }), () => json({ outcome: 'done' })]) {
    await call('POST', '/v1/kills', {});
  }
  assert.equal(new Set(asked.map(({ key }) => key)).size, 3);
});

test('sends an order once that had no answer, and says so', async () => {
  const buy = () => command('Buy 1', 'POST', '/v1/orders', { side: 'BUY', quantity: '1' });
  answer = isLost;
  await buy();
  answer = () => json({ outcome: 'done', order: 7 }, { 'Idempotent-Replayed': 'true' });
  await buy();
  assert.equal(asked[1].key, asked[0].key);
  assert.match(cell.notes.at(-1).text, /already sent/);
  answer = () => json({ outcome: 'done', order: 8 });
  await buy();
  assert.notEqual(asked[2].key, asked[1].key);
  assert.match(cell.notes.at(-1).text, /accepted/);
});

test('keeps the key of an unanswered order while the edge is not ready', async () => {
  for (answer of [isLost, () => new Response('{}', { status: 503 }), () => json({ outcome: 'done' })]) {
    await call('POST', '/v1/orders', { side: 'SELL', quantity: '1' });
  }
  assert.equal(new Set(asked.map(({ key }) => key)).size, 1);
});

test('gives up a connection that does not open', (context) => {
  answer = () => new Promise(() => {});
  const began = Date.now();
  connect();
  context.mock.method(Date, 'now', () => began + 10_000);
  watch();
  assert.equal(sockets[0].isClosed, false);
  context.mock.method(Date, 'now', () => began + 16_000);
  watch();
  assert.equal(sockets[0].isClosed, true);
});

test('keeps all open orders and the latest that ended', () => {
  connect();
  const tell = (/** @type {any} */ message) => sockets[0].on.message({ data: JSON.stringify({ channel: 'orders', ...message }) });
  const order = (/** @type {number} */ id, /** @type {string} */ state) => ({ id, state, attempts: [] });
  tell({ at: '1.0', snapshot: Array.from({ length: 1000 }, (_, id) => order(id, 'WORKING')) });
  tell({ events: Array.from({ length: 300 }, (_, id) => ({ at: `2.${id}`, data: order(id, 'FILLED') })) });
  assert.equal(cell.orders.has(199), false);
  assert.equal(cell.orders.get(200).state, 'FILLED');
  assert.equal(cell.orders.size, 800);
});

/** A ticket for a market order, outside a browser. */
function marketTicket() {
  const ticket = new Ticket({ positions: [{ shard: 'BTCUSDT.spot#0', quantityAsset: 'BTC' }] });
  ticket.setState = (/** @type {object} */ change) => Object.assign(ticket.state, change);
  ticket.setState({ type: 'MARKET', values: { quantity: '1' } });
  return ticket;
}

test('sends one order for a double click, before and after the response', async () => {
  const ticket = marketTicket();
  const click = () => ticket.submit(new Event('submit'));
  answer = () => json({ outcome: 'done', order: 9 });
  await Promise.all([click(), click()]);
  await click();
  ticket.componentWillUnmount();
  assert.equal(asked.length, 1);
  assert.equal(cell.notes.at(-1).text, 'Order 9 placed: buy 1 BTC at market');
});

test('sends only the fields of the chosen order type, with their units', () => {
  const values = { quantity: '1', price: '100', stop: '90', trailingDistance: '0.5', twapDuration: '30s', twapSlices: '3' };
  const form = { side: 'SELL', extra: 'none', timeInForce: 'GTC', postOnly: true, reduceOnly: false, values };
  const common = { shard: 's', side: 'SELL', quantity: '1', postOnly: false, reduceOnly: false };
  assert.deepEqual(requestOf({ ...form, type: 'TRAILING_STOP' }, 's'), { ...common, type: 'TRAILING_STOP', trailingDistance: '0.5%' });
  assert.deepEqual(requestOf({ ...form, type: 'MARKET', extra: 'twap' }, 's'), { ...common, type: 'MARKET', twapDuration: '30s', twapSlices: '3' });
  assert.equal(isComplete({ ...form, type: 'LIMIT', values: { quantity: '1', price: ' ' } }), false);
});

test('keeps rows in place while the pointer is over a list', () => {
  const list = new Steady({ rows: [{ id: 2 }, { id: 1 }], current: (/** @type {any} */ row) => ({ ...row, isUpdated: true }) });
  list.rows();
  list.hold();
  list.props.rows = [{ id: 3 }, { id: 1 }];
  assert.deepEqual(list.rows(), [{ id: 2, isUpdated: true }, { id: 1, isUpdated: true }]);
  list.release();
  assert.deepEqual(list.rows(), [{ id: 3 }, { id: 1 }]);
});

test('tells what risk checks say of the order as it is now', async () => {
  const ticket = marketTicket();
  /** @type {((response: Response) => void)[]} */
  const waiting = [];
  answer = () => new Promise((told) => waiting.push(told));
  const early = ticket.check();
  ticket.state.values.quantity = '1000';
  const late = ticket.check();
  waiting[1](json({ passes: false, checks: [] }));
  await late;
  waiting[0](json({ passes: true, checks: [] }));
  await early;
  ticket.componentWillUnmount();
  assert.equal(ticket.state.verdict.passes, false);
});

test('shows no amount as nothing that is something', () => {
  assert.equal(amount('1234.5678'), '1\u202f234.57');
  assert.equal(amount('0.00001234'), '0.000012');
  assert.equal(signed('-0.004'), '−0.004');
  assert.equal(amount('0'), '0.00');
});

test('tells midnight from noon, and today from yesterday', () => {
  const midnight = new Date();
  midnight.setHours(0, 5, 0, 0);
  assert.match(clock(midnight.getTime()), /^0?0:05:00$/);
  midnight.setDate(midnight.getDate() - 1);
  assert.match(clock(midnight.getTime()), new RegExp(`\\b${midnight.getDate()}\\b.* 0?0:05:00$`));
});

test('begins bars where the edge does', () => {
  const hour = Date.parse('2026-12-24T10:00:00Z');
  const local = Date.parse('2026-12-24T15:30:00Z') / 1000;
  assert.equal(barStart(hour, 3600), local);
  assert.equal(barStart(hour + 59 * 60_000, 3600), local);
});

test('a good state is unknown while the log or the edge is silent', async () => {
  const { State } = await import(`${WEB}/parts.js`);
  for (const [link, lagMillis, expected] of [['live', 100, 'Active,Leader,Halted'], ['live', 6000, 'Unknown,Leader,Halted'], ['lost', 100, 'Unknown,Unknown,Halted']]) {
    Object.assign(cell, { link, figures: { summary: { lagMillis } } });
    assert.equal(['ACTIVE', 'LEADER', 'HALTED'].map((state) => State({ state }).props.children).join(), expected);
  }
});

test('contracts are shown in coins', () => {
  cell.figures.summary = { data: { quotes: [{ name: 'BTC-USDT-SWAP.okx', coin: 'BTC', coinsPerContract: '0.01' }, { name: 'BTCUSDT.usdm' }] } };
  assert.equal(inCoins('-40.5', 'BTC-USDT-SWAP.okx.short#3'), '−0.405 BTC');
  assert.equal(inCoins('0.400', 'BTCUSDT.usdm#1'), '0.400');
  delete cell.figures.summary;
});

test('the ticket and the limits show the coins beside contracts', () => {
  const [shard, unit] = ['BTC-USDT-SWAP.okx#3', 'contracts of 0.01 BTC'];
  cell.figures.summary = { data: { quotes: [{ name: 'BTC-USDT-SWAP.okx', coin: 'BTC', coinsPerContract: '0.01' }] } };
  const ticket = new Ticket({ positions: [{ shard, quantityAsset: unit }], quote: { quoteAsset: 'USDT' } });
  const label = (name, typed) => {
    ticket.state.values[name] = typed;
    return ticket.field(name).props.children[0];
  };
  assert.deepEqual(['', '4x', '0.4 BTC', '.5', ' 41 '].map((typed) => label('quantity', typed)),
    ['Quantity', 'Quantity', 'Quantity', 'Quantity = 0.005 BTC', 'Quantity = 0.41 BTC']);
  assert.equal(ticket.order().quantity, '41');
  assert.equal(label('price', '41'), 'Limit price');

  const limit = { shard, limit: 'MAX_POSITION_LOTS', used: '5', value: '41', unit };
  assert.equal(limitUse(limit), '0.05 BTC of 0.41 BTC');
  assert.equal(limitUse({ ...limit, limit: 'DAILY_LOSS_UNITS', unit: 'USDT' }), '5 of 41 USDT');
  assert.equal(limitUse({ ...limit, shard: 'BTCUSDT.usdm#1', unit: 'BTC' }), '5 of 41 BTC');
  delete cell.figures.summary;
});

test('shows percentages, seconds and no limit, and sends the unit that it shows', async () => {
  const { forApi, inPlainUnit, readable, withUnit } = await import(`${WEB}/units.js`);
  const shown = { '20000 ppm': '2%', '1000000 ppm': '100%', '-5 ppb': '-0.0000005%', '0 ms': '0 s', '200 ms': '0.2 s', '60000 ms': '60 s', '28800000 ms': '8 h', '11529215046068.46976 BTC': 'no limit', '100 USDT': '100 USDT' };
  Object.entries(shown).forEach(([given, expected]) => assert.equal(withUnit(...given.split(' ')), expected));
  for (let ppm = 1; ppm < 1e7; ppm = Math.ceil(ppm * 1.01)) {
    assert.equal(Number(inPlainUnit(String(ppm), 'ppm').value), ppm / 1e4);
  }
  assert.deepEqual([['3', '%'], ['.5', 's'], ['10bp', '%'], ['none', '%'], ['3', 'BTC']].map((each) => forApi(...each)), ['3%', '.5s', '10bp', 'none', '3']);
  const { setNames } = await import(`${WEB}/names.js`);
  setNames({ MAX_ORDER_LOTS: 'max-order', BACKSTOP_PPM: 'backstop', SINGLE_OPERATOR: 'single-operator', RESUME_NEXT_DAY: 'resume-next-day' });
  assert.equal(readable('MAX_ORDER_LOTS 1 BTC → 11529215046068.46976 BTC, BACKSTOP_PPM → 10000 ppm, SINGLE_OPERATOR → 1'), 'max-order 1 BTC → no limit, backstop → 1%, single-operator → on');
  assert.equal(readable('RESUME_NEXT_DAY 1 → 0, 92233720368.54775 BTC'), 'resume-next-day on → off, no limit');
  assert.equal(readable('order 1700000000000000000 BUY'), 'order 1700000000000000000 BUY');
});

test('names markets and accounts in a sentence, but not in a command', async () => {
  const { setNames, withNames } = await import(`${WEB}/names.js`);
  setNames({ 'BTCUSDT.spot#0': 'BTC/USDT at Binance', 'account 0': 'Binance account' });
  assert.equal(withNames('Account 0 has halted BTCUSDT.spot#0. Run lockstep resume --shard BTCUSDT.spot#0'),
    'The Binance account has halted BTC/USDT at Binance. Run lockstep resume --shard BTCUSDT.spot#0');
  assert.equal(withNames('account 7 and constructor'), 'account 7 and constructor');
});
