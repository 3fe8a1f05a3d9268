<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!-- Types that the schemas of log, outbox and snapshot share. A type's name is its unit. -->
<types>
    <composite name="messageHeader" description="In front of every message.">
        <type name="blockLength" primitiveType="uint16"/>
        <type name="templateId" primitiveType="uint16"/>
        <type name="schemaId" primitiveType="uint16"/>
        <type name="version" primitiveType="uint16"/>
    </composite>
    <composite name="groupSizeEncoding" description="In front of every repeating group.">
        <type name="blockLength" primitiveType="uint16"/>
        <type name="numInGroup" primitiveType="uint16"/>
    </composite>

    <type name="TimeNs" primitiveType="int64" description="Nanoseconds since 1970-01-01T00:00:00Z."/>
    <type name="DurationNs" primitiveType="int64" description="Nanoseconds."/>
    <type name="Position" primitiveType="int64" description="Byte position in the Raft log, just behind a message."/>
    <type name="Ticks" primitiveType="int64" description="Price: a multiple of the instrument's tick, 10^priceExponent of the quote asset."/>
    <type name="Lots" primitiveType="int64" description="Quantity: a multiple of the instrument's lot, 10^quantityExponent of the base asset."/>
    <type name="Units" primitiveType="int64" description="Money: 10^-8 of an asset."/>
    <type name="PartsPerMillion" primitiveType="int64" description="A ratio: 10^-6."/>
    <type name="Hash" primitiveType="int64" description="The value of the hash chain, see StateHash."/>
    <type name="Count" primitiveType="int64" description="A number of things."/>
    <type name="Exponent" primitiveType="int8" description="A power of ten."/>

    <type name="SourceId" primitiveType="uint16" description="A process that writes sequenced inputs: one number per feed, gateway or operator's desk."/>
    <type name="WriterId" primitiveType="int64" description="Tells processes apart that write as one source: drawn at random by each."/>
    <type name="Sequence" primitiveType="int64" description="Counts from 1, without gaps, per source (inputs) or per account (outbox)."/>
    <type name="MemberId" primitiveType="int32" description="A member of the cluster."/>
    <type name="Level" primitiveType="uint16" presence="optional" nullValue="0" description="Which decisions are in force; absent is the first level."/>
    <type name="NameDigest" primitiveType="int64" presence="optional" nullValue="0" description="Of what a number is to stand for; absent is not checked."/>
    <type name="SessionId" primitiveType="int64" description="A client session of Aeron Cluster."/>
    <type name="InstrumentId" primitiveType="uint16" description="What is traded at one venue; given out by the cell's configuration."/>
    <type name="ShardId" primitiveType="uint16" description="One account on one instrument."/>
    <type name="AccountId" primitiveType="uint16" description="One venue account (api)."/>
    <type name="AssetId" primitiveType="uint16" description="An asset; given out by the engine in the order it hears of them."/>
    <type name="StrategyId" primitiveType="uint16" description="One strategy; 65535 is none: an operator's order."/>
    <type name="GatewayId" primitiveType="uint16" description="One order gateway and its send journal."/>
    <type name="Epoch" primitiveType="int64" description="Rises by one each time an account's lease is granted."/>
    <type name="OrderId" primitiveType="int64" description="A synthetic order; given out by the engine, counting from 1."/>
    <type name="Attempt" primitiveType="uint16" description="EA-1, EA-2, … of a synthetic order."/>
    <type name="ScopeId" primitiveType="uint16" description="Of an account, a strategy or a shard, as the scope says; 0 for TOTAL."/>
    <type name="ChangeId" primitiveType="int64" description="A change that waits, or waited, for a second person; counts from 1."/>
    <type name="VenueOrderId" primitiveType="int64" description="The venue's number of an order; 0 is not known."/>
    <type name="TradeId" primitiveType="int64" description="The venue's number of a trade, or a hash of its id if that is text; 0 is not known."/>
    <type name="TransactionId" primitiveType="int64" description="The venue's number of a booking, rising per account; 0 is not known."/>
    <type name="VenueCode" primitiveType="int32" description="The venue's own error code; 0 is none."/>

    <type name="Symbol" primitiveType="char" length="24" characterEncoding="UTF-8" description="UTF-8, padded with zero bytes."/>
    <type name="Name" primitiveType="char" length="32" description="ASCII, padded with zero bytes."/>
    <type name="PackageDigest" primitiveType="char" length="64" description="The SHA-256 of a bot's package, in lowercase hex."/>
    <type name="Reason" primitiveType="char" length="160" characterEncoding="UTF-8" description="An operator's explanation: UTF-8, padded with zero bytes."/>
    <type name="Label" primitiveType="char" length="64" characterEncoding="UTF-8" description="The name of a signal, or a log line: UTF-8, padded with zero bytes."/>
    <type name="DoubleBits" primitiveType="int64" description="The bits of an IEEE 754 double."/>
    <type name="Wraps" primitiveType="int64" description="The upper part of a wallet balance, which is wraps x 2^64 + the signed units beside it; 0 up to 92 billion coins."/>
    <type name="TextId" primitiveType="char" length="64" characterEncoding="US-ASCII" description="An id as the venue writes it, padded with zero bytes."/>
    <type name="Asset" primitiveType="char" length="12" characterEncoding="UTF-8" description="UTF-8, padded with zero bytes."/>

    <enum name="Side" encodingType="uint8" description="What the order does, or the taker of a trade did.">
        <validValue name="BUY">1</validValue>
        <validValue name="SELL">2</validValue>
    </enum>
    <enum name="OrderType" encodingType="uint8" description="How the price binds.">
        <validValue name="MARKET" description="Any price.">1</validValue>
        <validValue name="LIMIT" description="This price or better.">2</validValue>
        <validValue name="STOP_MARKET" description="At market, once the price has come to the trigger, against us.">3</validValue>
        <validValue name="STOP_LIMIT" description="At its price, once triggered like a stop.">4</validValue>
        <validValue name="TAKE_PROFIT_MARKET" description="At market, once the price has come to the trigger, in our favour.">5</validValue>
        <validValue name="TAKE_PROFIT_LIMIT" description="At its price, once triggered like a take-profit.">6</validValue>
        <validValue name="TRAILING_STOP" description="At market, once the price has come back so far from its best.">7</validValue>
    </enum>
    <enum name="TimeInForce" encodingType="uint8" description="How long an attempt stays at the venue.">
        <validValue name="GTC" description="Good till cancelled.">1</validValue>
        <validValue name="IOC" description="Immediate or cancel: what does not fill at once expires.">2</validValue>
        <validValue name="FOK" description="Fill or kill: all at once, or nothing.">3</validValue>
        <validValue name="GTD" description="Good till a time of the log's.">4</validValue>
    </enum>
    <enum name="TriggerBy" encodingType="uint8" description="Which price triggers.">
        <validValue name="LAST" description="Of the last trade.">1</validValue>
        <validValue name="MARK">2</validValue>
        <validValue name="QUOTE" description="The bid for a sale, the ask for a purchase.">3</validValue>
    </enum>
    <enum name="Algorithm" encodingType="uint8" description="How an order is cut into attempts.">
        <validValue name="NONE" description="All of it at once.">1</validValue>
        <validValue name="ICEBERG" description="A part is shown; when it is filled, the next.">2</validValue>
        <validValue name="TWAP" description="Slices at equal distances in time.">3</validValue>
    </enum>
    <enum name="ListKind" encodingType="uint8" description="How orders hang together.">
        <validValue name="SINGLE" description="One order by itself.">1</validValue>
        <validValue name="OCO" description="One cancels the other.">2</validValue>
        <validValue name="OTO" description="The first, once filled, releases the second.">3</validValue>
        <validValue name="BRACKET" description="Entry, take-profit, stop-loss: what the entry fills, the other two protect.">4</validValue>
    </enum>
    <enum name="RequestState" encodingType="uint8" description="What became of a request, apart from the order it is about.">
        <validValue name="NONE">1</validValue>
        <validValue name="PENDING" description="Committed; no answer yet.">2</validValue>
        <validValue name="DONE" description="The venue did it, or it is no longer needed.">3</validValue>
        <validValue name="REFUSED" description="The venue said no.">4</validValue>
        <validValue name="IN_DOUBT" description="Sent, or maybe sent, and no answer.">5</validValue>
        <validValue name="NOT_SENT" description="Proven never to have come to life.">6</validValue>
    </enum>
    <set name="OrderFlags" encodingType="uint8" description="Conditions on an order.">
        <choice name="postOnly" description="Rejected by the venue if it would take.">0</choice>
        <choice name="reduceOnly" description="Makes the position smaller, never through zero.">1</choice>
        <choice name="offsetExit" description="Only in the outbox: closes its owner's position, although the net position may grow.">2</choice>
    </set>
    <enum name="InstrumentKind" encodingType="uint8" description="What is exchanged.">
        <validValue name="SPOT">1</validValue>
        <validValue name="LINEAR_PERPETUAL" description="Margined and settled in the quote asset.">2</validValue>
        <validValue name="INVERSE_PERPETUAL" description="Contracts of the quote asset, margined and settled in the base asset.">3</validValue>
        <validValue name="LINEAR_FUTURE" description="Linear, until its expiry.">4</validValue>
        <validValue name="INVERSE_FUTURE" description="Inverse, until its expiry.">5</validValue>
    </enum>
    <enum name="InstrumentStatus" encodingType="uint8" description="What the venue lets one do with an instrument.">
        <validValue name="TRADING">1</validValue>
        <validValue name="CANCEL_ONLY" description="No new order; cancelling is possible.">2</validValue>
        <validValue name="CLOSED" description="Nothing: a break, delisted or expired.">3</validValue>
    </enum>
    <enum name="PositionSide" encodingType="uint8" description="In hedging mode an instrument has two positions, each a shard of its own.">
        <validValue name="NET" description="Netting mode: one position, long or short.">1</validValue>
        <validValue name="LONG" description="Hedging mode: never below zero.">2</validValue>
        <validValue name="SHORT" description="Hedging mode: never above zero.">3</validValue>
    </enum>
    <enum name="Venue" encodingType="uint8" description="Where an instrument is traded, and so the dialect it speaks.">
        <validValue name="BINANCE_SPOT">1</validValue>
        <validValue name="BINANCE_USDM">2</validValue>
        <validValue name="OKX_SPOT">3</validValue>
        <validValue name="OKX_SWAP" description="Perpetuals; quantities are contracts.">4</validValue>
        <validValue name="OKX_FUTURES" description="Contracts with an expiry; quantities are contracts.">5</validValue>
        <validValue name="BYBIT_SPOT">6</validValue>
        <validValue name="BYBIT_LINEAR" description="Linear perpetuals.">7</validValue>
    </enum>
    <enum name="BudgetKind" encodingType="uint8" description="What a line of a budget limits.">
        <validValue name="ASSET" description="Gross exposure in one base asset.">1</validValue>
        <validValue name="VENUE" description="Gross exposure at some venues.">2</validValue>
        <validValue name="DAILY_LOSS" description="Loss since midnight UTC.">3</validValue>
    </enum>
    <type name="Venues" primitiveType="uint32" description="A set of venues: bit N stands for the Venue with the value N."/>
    <enum name="Liquidity" encodingType="uint8" description="Which side of a trade we were.">
        <validValue name="MAKER">1</validValue>
        <validValue name="TAKER">2</validValue>
    </enum>
    <enum name="FillOrigin" encodingType="uint8" description="Who made the order that a fill is of.">
        <validValue name="ORDER" description="We, or somebody else on our account.">1</validValue>
        <validValue name="LIQUIDATION" description="The venue: margin ran out.">2</validValue>
        <validValue name="DELEVERAGING" description="The venue: our profit paid another's loss (ADL).">3</validValue>
        <validValue name="SETTLEMENT" description="The venue: delivery or settlement.">4</validValue>
    </enum>
    <enum name="LedgerKind" encodingType="uint8" description="The chart of accounts; what each means stands at the engine's LedgerKind.">
        <validValue name="WALLET">1</validValue>
        <validValue name="CAPITAL">2</validValue>
        <validValue name="ADJUSTMENTS">3</validValue>
        <validValue name="EXCHANGE">4</validValue>
        <validValue name="CONTRACTS">5</validValue>
        <validValue name="UNSETTLED">6</validValue>
        <validValue name="REALISED">7</validValue>
        <validValue name="FEES">8</validValue>
        <validValue name="FUNDING">9</validValue>
        <validValue name="ROUNDING">10</validValue>
    </enum>
    <enum name="PostingReason" encodingType="uint8" description="Why a group of postings was made.">
        <validValue name="FILL" description="A trade and its fee. Reference: trade id.">1</validValue>
        <validValue name="FUNDING" description="Paid or received for a position. Reference: the venue's transaction.">2</validValue>
        <validValue name="TRANSFER" description="Into the venue account or out of it. Reference: the venue's transaction.">3</validValue>
        <validValue name="OPENING" description="What the venue account held when it was first told of.">4</validValue>
        <validValue name="ADJUSTMENT" description="By an operator, with a second person's consent. Reference: the pending change.">5</validValue>
        <validValue name="ROUNDING" description="The venue rounded fills differently from the ledger.">6</validValue>
    </enum>
    <enum name="FeedState" encodingType="uint8" description="What a feed knows of an instrument.">
        <validValue name="SYNCED" description="The book is the venue's; also the heartbeat of a quiet market.">1</validValue>
        <validValue name="SYNCHRONISING" description="A gap, or no snapshot yet: quotes and trades are good, depth is not.">2</validValue>
        <validValue name="STALE" description="Nothing is known: connection lost, silent or lying.">3</validValue>
    </enum>
    <enum name="MarketOrigin" encodingType="uint8" description="What a feed is connected to.">
        <validValue name="UNKNOWN">1</validValue>
        <validValue name="SYNTHETIC">2</validValue>
        <validValue name="RECORDING">3</validValue>
        <validValue name="PAPER_VENUE">4</validValue>
        <validValue name="TESTNET">5</validValue>
        <validValue name="EXCHANGE">6</validValue>
    </enum>
    <enum name="VenueEnvironment" encodingType="uint8" description="What an order gateway is connected to.">
        <validValue name="UNKNOWN">1</validValue>
        <validValue name="PAPER">2</validValue>
        <validValue name="TESTNET">3</validValue>
        <validValue name="LIVE">4</validValue>
    </enum>
    <enum name="ExecutionKind" encodingType="uint8" description="What became of an attempt.">
        <validValue name="ACCEPTED" description="The venue has it.">1</validValue>
        <validValue name="FILL" description="A trade: price, quantity and fee are its own, not cumulative.">2</validValue>
        <validValue name="CANCELLED" description="Off the book, on our request or the venue's.">3</validValue>
        <validValue name="REJECTED" description="The venue said no.">4</validValue>
        <validValue name="EXPIRED" description="Its time in force ended.">5</validValue>
        <validValue name="NOT_SENT" description="Proven by the gateway's own journal: it never left.">6</validValue>
        <validValue name="IN_DOUBT" description="Sent, or maybe sent, and no definitive answer.">7</validValue>
        <validValue name="ABSENT" description="Proven: receive window over, venue does not know it, no trade of it.">8</validValue>
        <validValue name="CANCEL_REJECTED" description="The venue would not cancel it.">9</validValue>
    </enum>
    <enum name="CalculationStatus" encodingType="uint8" description="The outcome of a requested calculation.">
        <validValue name="OK">1</validValue>
        <validValue name="FAILED" description="The worker raised an exception or died, or no worker was free.">2</validValue>
        <validValue name="INVALID" description="The response was not 1 to 16 finite numbers.">3</validValue>
        <validValue name="TIMED_OUT" description="No response arrived before the deadline.">4</validValue>
        <validValue name="LATE" description="A response arrived after the deadline, and was ignored.">5</validValue>
    </enum>
    <enum name="StrategyAction" encodingType="uint8" description="A supervisor's command.">
        <validValue name="START">1</validValue>
        <validValue name="STOP" description="Cancel its orders and forget its state.">2</validValue>
        <validValue name="PAUSE" description="Cancel its orders, keep its state.">3</validValue>
        <validValue name="RESUME">4</validValue>
        <validValue name="GRACEFUL_EXIT" description="Bring its positions back to nothing, in its own way, then stop.">5</validValue>
        <validValue name="FORCE_EXIT" description="The same at once, at market.">6</validValue>
    </enum>
    <enum name="OutboxKind" encodingType="uint8" description="What an outbox entry asks of the venue.">
        <validValue name="PLACE">1</validValue>
        <validValue name="CANCEL">2</validValue>
    </enum>
    <enum name="Role" encodingType="uint8" description="What a session's principal may write into the log.">
        <validValue name="FEED">1</validValue>
        <validValue name="GATEWAY">2</validValue>
        <validValue name="OPERATOR">3</validValue>
        <validValue name="MEMBER">4</validValue>
        <validValue name="READER" description="Reads the log from an archive, and writes nothing.">5</validValue>
        <validValue name="RISK" description="The firm's risk service, which grants budgets.">6</validValue>
        <validValue name="BOT" description="Defines and trades the one bot that its principal names.">7</validValue>
    </enum>
    <enum name="OrderState" encodingType="uint8" description="The life of an attempt, and of the synthetic order it works.">
        <validValue name="PENDING" description="Committed; no answer yet.">1</validValue>
        <validValue name="WORKING" description="On the venue's book.">2</validValue>
        <validValue name="PARTIALLY_FILLED" description="On the venue's book, some of it traded.">3</validValue>
        <validValue name="IN_DOUBT" description="Sent, or maybe sent; risk stays reserved.">4</validValue>
        <validValue name="FILLED">5</validValue>
        <validValue name="CANCELLED">6</validValue>
        <validValue name="REJECTED" description="By the venue.">7</validValue>
        <validValue name="EXPIRED">8</validValue>
        <validValue name="NOT_SENT" description="Proven never to have reached the venue.">9</validValue>
        <validValue name="WAITING" description="Nothing is at the venue: for a trigger, for its turn in a list, or for its next slice.">10</validValue>
    </enum>
    <enum name="Scope" encodingType="uint8" description="What a limit or a trading state is about.">
        <validValue name="TOTAL">1</validValue>
        <validValue name="ACCOUNT">2</validValue>
        <validValue name="STRATEGY" description="65535 is operators' orders.">3</validValue>
        <validValue name="SHARD">4</validValue>
    </enum>
    <enum name="RiskLimit" encodingType="uint8" description="A limit of a scope. The first eight a shard must have; they are set together.">
        <validValue name="MAX_ORDER_LOTS" description="Per order.">1</validValue>
        <validValue name="MAX_ORDER_NOTIONAL_UNITS" description="Per order, in the quote asset.">2</validValue>
        <validValue name="PRICE_COLLAR_PPM" description="How far a price may pass the middle to the worse side.">3</validValue>
        <validValue name="MAX_POSITION_LOTS" description="Long or short, working orders included.">4</validValue>
        <validValue name="ORDERS_PER_WINDOW" description="New attempts, in any window.">5</validValue>
        <validValue name="WINDOW_NS" description="How long a window is.">6</validValue>
        <validValue name="STALE_AFTER_NS" description="An older book is no reference.">7</validValue>
        <validValue name="PLACE_WITHIN_NS" description="An attempt must reach the venue within this.">8</validValue>
        <validValue name="GROSS_EXPOSURE_UNITS" description="Sum of all positions with their working orders, in the reporting asset.">9</validValue>
        <validValue name="NET_EXPOSURE_UNITS" description="Longs less shorts, with working orders, in the reporting asset.">10</validValue>
        <validValue name="OPEN_ORDERS" description="At once.">11</validValue>
        <validValue name="CANCELS_PER_WINDOW" description="Asked for by strategies and operators, in any window.">12</validValue>
        <validValue name="EXECUTIONS_PER_WINDOW" description="Fills in any window; more halt the scope.">13</validValue>
        <validValue name="DUPLICATE_WINDOW_NS" description="An equal order within this is refused.">14</validValue>
        <validValue name="DAILY_LOSS_UNITS" description="Since midnight UTC, in the reporting asset; more halts the scope.">15</validValue>
        <validValue name="DRAWDOWN_UNITS" description="From the highest profit, in the reporting asset; more halts the scope.">16</validValue>
        <validValue name="MARGIN_USE_PPM" description="Initial margin of positions and orders over equity.">17</validValue>
        <validValue name="LIQUIDATION_DISTANCE_PPM" description="Of the mark: nearer to liquidation only reducing orders pass.">18</validValue>
        <validValue name="FUNDS_UNITS" description="Allocated: gross exposure over leverage may take no more, in the reporting asset.">19</validValue>
        <validValue name="DIFFERENCE_UNITS" description="Of an account: a balance may differ by so much from the ledger, for rounding.">20</validValue>
        <validValue name="BUDGET_LIFETIME_NS" description="Of the whole cell: new risk needs a budget from the firm's risk service, which lasts this long.">21</validValue>
        <validValue name="CLOSE_ON_LOSS" description="1: a loss limit of the scope also closes its positions.">22</validValue>
        <validValue name="BACKSTOP_PPM" description="A stop also has an order at the venue, this far beyond its price.">23</validValue>
        <validValue name="BACKSTOP_OWNERS" description="The most owners with backstops on one derivative position.">24</validValue>
        <validValue name="SINGLE_OPERATOR" description="1: the operator who requested a change may approve it.">25</validValue>
        <validValue name="RESUME_NEXT_DAY" description="1: a halt by a daily loss limit ends at midnight UTC.">26</validValue>
        <validValue name="MAX_LEVERAGE" description="The highest leverage that may be requested, or used for an entry.">27</validValue>
        <validValue name="RESTING_ENTRIES" description="1: a target's limit entry rests at the venue even with backstops on.">28</validValue>
    </enum>
    <enum name="MarginMode" encodingType="uint8" description="What stands behind a derivative's position.">
        <validValue name="CROSS" description="All of the account's wallet of the settlement asset.">1</validValue>
        <validValue name="ISOLATED" description="What the position's entry was worth over its leverage.">2</validValue>
    </enum>
    <enum name="ChangeKind" encodingType="uint8" description="What waits for a second person.">
        <validValue name="TRADING_STATE" description="More is to be permitted.">1</validValue>
        <validValue name="RISK_LIMIT" description="A limit is to be looser.">2</validValue>
        <validValue name="SHARD_LIMITS" description="A shard's limits are to be looser.">3</validValue>
        <validValue name="ADJUSTMENT" description="A correction of the ledger.">4</validValue>
        <validValue name="CORRECTION" description="A correction of a wallet or position, with a reason.">5</validValue>
        <validValue name="TOLERANCE" description="A wallet's tolerance is to be raised.">6</validValue>
        <validValue name="MARGIN" description="A shard's margin mode or leverage.">7</validValue>
        <validValue name="MARGIN_BRACKETS" description="An instrument's margin brackets.">8</validValue>
        <validValue name="REPORTING_ASSET">9</validValue>
        <validValue name="LEVERAGE" description="A shard's margin mode or leverage at the venue.">10</validValue>
        <validValue name="RESUMPTION" description="The shards that one cause has halted resume, with any accepted balances.">11</validValue>
        <validValue name="ADOPTION" description="A holding becomes an owner's position.">12</validValue>
    </enum>
    <enum name="TradingState" encodingType="uint8" description="What may be done within a scope.">
        <validValue name="ACTIVE">1</validValue>
        <validValue name="REDUCING" description="Only what makes a position smaller, and never through zero.">2</validValue>
        <validValue name="HALTED" description="Nothing but cancelling; working orders are cancelled when it begins.">3</validValue>
    </enum>
    <enum name="StrategyState" encodingType="uint8" description="The life of a strategy.">
        <validValue name="STOPPED">1</validValue>
        <validValue name="RUNNING">2</validValue>
        <validValue name="PAUSED">3</validValue>
        <validValue name="FAULTED" description="It threw; its orders were cancelled.">4</validValue>
        <validValue name="EXITING" description="It brings its positions back to nothing, and stops then.">5</validValue>
    </enum>
</types>
