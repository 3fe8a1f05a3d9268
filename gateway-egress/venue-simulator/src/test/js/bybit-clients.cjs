// Trades with the unmodified ccxt and bybit-api on the paper venue at the URL in the first argument. BybitClientsTest runs it.
const assert = require("node:assert/strict");
const { once } = require("node:events");
const { RestClientV5, WebsocketClient } = require("bybit-api");
const ccxt = require("ccxt");

const http = process.argv[2];
const ws = http.replace("http", "ws");

function exchange(secret) {
  const client = new ccxt.bybit({ apiKey: "k", secret, enableRateLimit: false });
  client.urls.api = Object.fromEntries(Object.keys(client.urls.api).map((name) => [name, http]));
  return client;
}

async function tradeWithCcxt(symbol) {
  const client = exchange("s");
  const bid = (await client.fetchOrderBook(symbol)).bids[0][0];
  assert.ok((await client.fetchTicker(symbol)).last > 0);
  assert.ok((await client.fetchOHLCV(symbol)).length > 0 && (await client.fetchTrades(symbol)).length > 0);

  const resting = await client.createOrder(symbol, "limit", "buy", 0.01, bid * 0.98, { postOnly: true });
  await client.editOrder(resting.id, symbol, "limit", "buy", 0.02, bid * 0.97);
  assert.deepEqual((await client.fetchOpenOrders(symbol)).map((order) => order.amount), [0.02]);
  await client.cancelOrder(resting.id, symbol);
  await assert.rejects(client.cancelOrder(resting.id, symbol), ccxt.OrderNotFound);

  const bought = await client.createOrder(symbol, "market", "buy", 0.01);
  assert.equal((await client.fetchClosedOrder(bought.id, symbol)).filled, 0.01);
  assert.ok((await client.fetchMyTrades(symbol)).some((trade) => trade.order === bought.id));
  assert.ok((await client.fetchBalance()).USDT.total > 0);

  const { swap } = client.market(symbol);
  if (swap) {
    await client.setLeverage(5, symbol);
    const [position] = await client.fetchPositions([symbol]);
    assert.deepEqual([position.side, position.contracts, position.leverage], ["long", 0.01, 5]);
  }
  const trigger = swap ? { stopLossPrice: bid * 0.96 } : { triggerPrice: bid * 0.96 };
  await client.createOrder(symbol, "market", "sell", 0.01, undefined, trigger);
  assert.equal((await client.fetchOpenOrders(symbol))[0].info.orderStatus, "Untriggered");
  await client.cancelAllOrders(symbol, { trigger: true });
  assert.deepEqual(await client.fetchOpenOrders(symbol), []);
}

async function tradeWithBybitApi(category) {
  const account = { key: "k", secret: "s" };
  const socket = (path) => new WebsocketClient({ ...account, wsUrl: ws + path, restOptions: { baseUrl: http } });
  const market = socket(`/v5/public/${category}`);
  market.subscribeV5("orderbook.50.BTCUSDT", category);
  assert.equal((await once(market, "update"))[0].type, "snapshot");

  const events = socket("/v5/private");
  events.subscribeV5("execution", category);
  while ((await once(events, "response"))[0].op !== "subscribe");
  const execution = once(events, "update");
  const order = { category, symbol: "BTCUSDT", side: "Sell", orderType: "Market", qty: "0.01", orderLinkId: category };
  const placed = await socket("/v5/trade").sendWSAPIRequest("v5PrivateTrade", "order.create", order);
  assert.equal((await execution)[0].data[0].orderId, placed.data.orderId);

  const rest = new RestClientV5({ ...account, baseUrl: http });
  assert.equal((await rest.submitOrder(order)).retCode, category === "spot" ? 170141 : 110072);
  assert.equal((await rest.submitOrder({ ...order, orderLinkId: `${category}-2` })).retCode, 0);
  const first = (await rest.getExecutionList({ category, limit: 1 })).result;
  const second = (await rest.getExecutionList({ category, limit: 1, cursor: first.nextPageCursor })).result;
  assert.notEqual(first.list[0].execId, second.list[0].execId);
  assert.equal((await new RestClientV5({ key: "k", secret: "wrong", baseUrl: http }).submitOrder(order)).retCode, 10004);
}

async function main() {
  await tradeWithCcxt("BTC/USDT");
  await tradeWithCcxt("BTC/USDT:USDT");
  await assert.rejects(exchange("wrong").fetchBalance(), ccxt.AuthenticationError);
  await tradeWithBybitApi("spot");
  await tradeWithBybitApi("linear");
  console.log("both clients traded");
  process.exit(0);
}

main();
