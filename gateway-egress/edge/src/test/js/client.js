// @ts-check
// An API client whose types openapi-typescript generates from openapi.json. check-web type-checks it; run-client.js runs it.
import createClient from 'openapi-fetch';

/** @import { paths } from 'lockstep-api' */

const TIMEOUT_MS = 60_000;
const POLL_MS = 250;

/**
 * Polls a route that reads a member's files, which lag behind the stream.
 * @template T
 * @param {() => Promise<{data?: T, error?: unknown}>} request
 */
async function fromFiles(request) {
  const deadline = Date.now() + TIMEOUT_MS;
  for (;;) {
    const { data, error } = await request();
    if (data) {
      return data;
    } else if (Date.now() > deadline) {
      throw new Error(`no data within ${TIMEOUT_MS} ms: ${JSON.stringify(error)}`);
    }
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

/**
 * Places a passive order on shard 0, reads it back and cancels it.
 * @param {string} baseUrl
 * @param {string} key
 * @returns the responses by the names of their schemas
 */
export async function trade(baseUrl, key) {
  /** @type {import('openapi-fetch').Client<paths>} */
  const api = createClient({ baseUrl, headers: { Authorization: `Bearer ${key}` } });
  const book = await api.GET('/v1/books/{instrument}', { params: { path: { instrument: '0' } } });
  const placed = await api.POST('/v1/orders', {
    params: { header: { 'Idempotency-Key': crypto.randomUUID() } },
    body: { shard: '0', side: 'BUY', type: 'LIMIT', quantity: '0.001', price: book.data?.data.bids.at(-1)?.[0] },
  });
  if (placed.data?.outcome !== 'done' || placed.data.order === undefined) {
    throw new Error(`the order was not placed: ${JSON.stringify(placed.error ?? placed.data)}`);
  }
  const params = { path: { order: placed.data.order } };
  const query = { asOf: placed.data.position };
  const responses = {
    OrderBookEnvelope: book.data,
    CommandResult: placed.data,
    OrderEnvelope: (await api.GET('/v1/orders/{order}', { params })).data,
    SummaryEnvelope: (await api.GET('/v1/summary')).data,
    StoryResult: await fromFiles(() => api.GET('/v1/orders/{order}/why', { params })),
    PositionListEnvelope: await fromFiles(() => api.GET('/v1/positions', { params: { query } })),
  };
  await api.DELETE('/v1/orders/{order}', { params });
  return responses;
}

/**
 * Never called: the type checker must reject each of these requests.
 * @param {import('openapi-fetch').Client<paths>} api
 */
export async function invalidRequests(api) {
  // @ts-expect-error: HOLD is not a side
  await api.POST('/v1/orders', { body: { shard: '0', side: 'HOLD', quantity: '1' } });
  // @ts-expect-error: the quantity is missing
  await api.POST('/v1/orders', { body: { shard: '0', side: 'BUY' } });
  // @ts-expect-error: the route does not exist
  await api.GET('/v1/nothing');
}
