// @ts-check
// The names for people. The edge derives them, as it does for commands and notifications, and sends them with the summary.

/** @type {Record<string, string | undefined>} by the API's identifiers */
let names = {};

/** The first group is a command or an option, in which only names that can be typed replace identifiers. */
const IDENTIFIER = /(\blockstep(?: [^\s,;:]*[^\s,;:.])+|--[a-z-]+[ =]\S+)|(?<![\p{L}\p{N}_:/"'.-])(?:(?:[Tt]he )?[Aa]ccount \d+|[Ss]hard \d+|[\p{L}\p{N}_-]+(?:\.[a-z]+){1,2}(?:#\d+)?|[A-Z]+(?:_[A-Z]+)+)\b/gu;
const SCOPE_OPTION = /--(?:account \d+|shard \S+#\d+)/g;

/** @param {Record<string, string>} latest */
export function setNames(latest) {
  names = latest;
}

/** @param {string} identifier a shard, an instrument or a scope, such as BTCUSDT.spot#0 or "account 0" @returns {string} */
export const nameOf = (identifier) => (Object.hasOwn(names, identifier) && names[identifier]) || identifier;

/** @param {number | string} account its number */
export const accountName = (account) => nameOf(`account ${account}`);

/** @param {string} limit its constant @param {boolean} [isOfMarket] @returns {string} as lockstep.conf spells it */
export const limitName = (limit, isOfMarket = false) => (isOfMarket && names[`${limit} of a market`]) || nameOf(limit);

/** Replaces the identifiers in a sentence from the API. @param {string} text */
export const withNames = (text) =>
  text.replace(IDENTIFIER, (found, command) => {
    if (command || !found.includes(' ')) {
      return command?.replace(SCOPE_OPTION, nameOf) ?? limitName(found, text.includes('#'));
    }
    const key = found.toLowerCase().replace('the ', '');
    const article = key.startsWith('account') ? (/^[A-Z]/.test(found) ? 'The ' : 'the ') : '';
    return names[key] ? article + names[key] : found;
  });
