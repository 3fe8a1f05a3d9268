// Rewrites each line "MARKET REQUEST" of a file as a call of an independent client, and type-checks the calls. RequestTypesTest runs it.
const assert = require("node:assert/strict");
const fs = require("node:fs");
const load = require("node:module").createRequire(process.argv[2]);
const ts = load("typescript");

/** @type {Record<string, [string, string]>} */
const CLIENTS = {
  BINANCE_SPOT: ["binance", "MainClient"],
  BINANCE_USDM: ["binance", "USDMClient"],
  OKX: ["okx-api", "RestClient"],
  BYBIT: ["bybit-api", "RestClientV5"],
};

/** The clients add these by themselves. On Binance's web socket, the caller passes most timestamps. */
const AUTHENTICATION = ["apiKey", "signature", "recvWindow"];

/** The exchange's own client or documentation has these parameters, but the types lack them. */
const GAPS = [/clientAlgoId.*WSAPIFuturesAlgoOrderCancelRequest/, /tradeQuoteCcy.*AlgoOrderRequest/, /conditional,oco.*AlgoOrderType/];
const SESSION = /^(auth|login|subscribe|ping|time|LIST_SUBSCRIPTIONS|userDataStream\..*)$/;

/**
 * @param {string} request
 * @returns {{verb: string, name: string, params: Record<string, unknown>}} the verb is empty on a web socket
 */
function parse(request) {
  if (!request.startsWith("/")) {
    const message = request === "ping" ? { op: request } : JSON.parse(request);
    return { verb: "", name: message.method ?? message.op, params: message.params ?? message.args?.[0] };
  }
  const [target, body] = request.split(" ");
  const [path, query] = target.split("?");
  const verb = body || /(countdownCancelAll|leverage|marginType|order\/test)$/.test(path) ? "post" : "get";
  return { verb, name: path.slice(1), params: body ? JSON.parse(body) : Object.fromEntries(new URLSearchParams(query)) };
}

/**
 * Finds the client's method by the endpoint in its source.
 * @param {string} line
 * @returns {string[]}
 */
function calls(line) {
  const market = line.split(" ", 1)[0];
  const { verb, name, params } = parse(line.slice(market.length + 1));
  if (SESSION.test(name) || name.endsWith("/time")) return [];
  const [library, rest] = CLIENTS[market] ?? CLIENTS[market.split("_")[0]];
  const client = verb ? rest : "WebsocketAPIClient";
  const methods = Object.entries(Object.getOwnPropertyDescriptors(load(library)[client].prototype));
  const socket = market === "BINANCE_USDM" ? "(usdm|Futures)[^]*" : "";
  const endpoint = new RegExp(verb ? `this\\.${verb}\\w*\\(\\s*.\\/?${name}['\`]` : `${socket}'${name}'`);
  const method = methods.find(([key, { value }]) => key !== "constructor" && endpoint.test(String(value)));
  assert(method, `${library} has no method for ${line}`);
  [...AUTHENTICATION, ...(verb || (market === "BINANCE_SPOT" && name === "order.place") ? ["timestamp"] : [])].forEach((key) => delete params[key]);

  // A query string has no types, and Binance accepts a number as text. Bybit's client takes the margin mode without its object.
  const json = JSON.stringify(params.setMarginMode ?? params).replace(/^{}$/, "");
  const argument = verb === "get" || library === "binance" ? json.replace(/"[0-9.]+"|\d{13}/g, "numeric") : json;
  const first = /^\w+\(market/.test(String(method[1].value)) ? '"usdm", ' : "";
  return [`({} as import("${library}").${client}).${method[0]}(${first}${argument.replace(/XA[A-Z]/g, "XAA")});`];
}

const lines = [...new Set(fs.readFileSync(process.argv[2], "utf8").trim().split("\n").flatMap(calls))];
fs.writeFileSync("requests.ts", [...lines, "declare const numeric: never;"].join("\n"));
const program = ts.createProgram(["requests.ts"], { strict: true, skipLibCheck: true, module: ts.ModuleKind.Node16, types: [] });
const errors = ts
  .getPreEmitDiagnostics(program, program.getSourceFile("requests.ts"))
  .map((error) => ts.flattenDiagnosticMessageText(error.messageText, " "))
  .filter((text) => !GAPS.some((gap) => gap.test(text)));
assert.deepEqual(errors, []);
console.log(`${lines.length} kinds of request match`);
