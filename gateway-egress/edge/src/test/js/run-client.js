// @ts-check
// Runs client.js against a cell and validates the responses: node run-client.js URL KEY. check-web copies both next to their packages.
import assert from 'node:assert/strict';
import { Ajv2020 } from 'ajv/dist/2020.js';
import { trade } from './client.js';

const [url, key] = process.argv.slice(2);
const responses = await trade(url, key);
const ajv = new Ajv2020({ strict: false, validateFormats: false }).addSchema(await (await fetch(`${url}/v1`)).json(), 'api');
for (const [schema, response] of Object.entries(responses)) {
  assert.ok(ajv.validate(`api#/components/schemas/${schema}`, response), `${schema}: ${ajv.errorsText()} in ${JSON.stringify(response)}`);
}
const { side, quantity, strategy } = responses.OrderEnvelope?.data ?? {};
process.stdout.write(`placed: ${side} ${quantity} ${strategy}\n`);
