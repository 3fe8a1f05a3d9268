<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  Messages that enter the log: everything that may change what the engine says.

  Exactly once. A source numbers its inputs; the engine applies each number once, in order.

      source                     cluster
        | SourceHello(s, w)         |          a new session, or a new process w
        |──────────────────────────>|
        |   SourceWelcome(s, n)     |          n: the last input of this source that was applied
        |<──────────────────────────|
        | input n+1 … n+k           |
        |──────────────────────────>|          n+1 is applied once, however often it arrives
        |     InputAck(s, n+k)      |          whenever an input asks for it
        |<──────────────────────────|          or InputRejected(s, n+k, why), and no ack
        | input n+k+2               |          n+k+1 died with a leader
        |──────────────────────────>|
        |     InputRejected(SEQUENCE_GAP, n+k) go back behind the last answer
        |<──────────────────────────|
        | input n+k                 |          its answer died with a leader
        |──────────────────────────>|
        |     InputAck(s, n+k)      |          or InputRejected(s, n+k, why): the answer it had
        |<──────────────────────────|          where w wrote it, else InputRejected(NUMBER_TAKEN, n+k)

  An order's way to the venue, and its answer.

      engine                     gateway                     venue
        |   LeaseRequest(account)   |                          |
        |<──────────────────────────|                          |
        | LeaseGranted(epoch e)     |                          |
        |──────────────────────────>|                          |
        | PlaceOrder(7, e, o, EA-1) |                          |
        |──────────────────────────>| new order "…-o-1"        |
        |                           |─────────────────────────>|
        |                           |        accepted, fills   |
        |                           |<─────────────────────────|
        | ExecutionReport(o, EA-1)  |                          |
        |<──────────────────────────|                          |

  A gateway that died: its successor is granted epoch e+1 and receives ResolveOrder in place of PlaceOrder
  for everything that epoch e may have sent. It answers from its journal (NOT_SENT) or from the venue.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.lockstep.codecs.log" id="1101" version="8" semanticVersion="1.4"
                   description="Inputs" byteOrder="littleEndian">
    <xi:include href="types.xml"/>
    <types>
        <composite name="origin" description="The source and its sequence number. The messages of members, bots and calculations, and SourceHello, do not have it.">
            <type name="sequence" primitiveType="int64" description="Of this source, from 1, without gaps."/>
            <type name="sourceId" primitiveType="uint16"/>
            <set name="flags" encodingType="uint8">
                <choice name="ackRequested" description="Answer with InputAck when this is applied.">0</choice>
                <choice name="resultRequested" description="Of SubmitOrders: tell the orders' numbers with OrdersOpened.">1</choice>
            </set>
        </composite>
        <enum name="IntentKind" encodingType="uint8" description="A bot's request for one of its shards.">
            <validValue name="TARGET_LOTS" description="value: the position in lots">1</validValue>
            <validValue name="TARGET_WEIGHT" description="value: parts per billion of equity">2</validValue>
            <validValue name="STOP_LOSS" description="value: the trigger in ticks; 0 removes it">3</validValue>
            <validValue name="TRAILING_STOP" description="value: the distance in ppm; 0 removes it">4</validValue>
            <validValue name="TAKE_PROFIT" description="value: the trigger in ticks; 0 removes it">5</validValue>
            <validValue name="BUY_LIMIT" description="value: lots; with priceTicks and key">6</validValue>
            <validValue name="SELL_LIMIT" description="value: lots; with priceTicks and key">7</validValue>
            <validValue name="CANCEL" description="The limit order with this key. The shard is ignored.">8</validValue>
            <validValue name="CANCEL_ALL" description="The shard's limit orders.">9</validValue>
            <validValue name="CLEAR_RULES" description="Removes the portfolio's position limit, cooldown and profit targets.">10</validValue>
            <validValue name="MAX_POSITIONS" description="value: the portfolio's limit on open positions">11</validValue>
            <validValue name="COOLDOWN" description="value: ns without an entry after each exit, for all shards">12</validValue>
            <validValue name="PROFIT_TARGET" description="value: the return in ppm; key: the age in ns from which it applies, for all shards">13</validValue>
            <validValue name="PAUSE_ENTRIES" description="value: ns from now">14</validValue>
            <validValue name="TRAILING_ACTIVATION" description="value: ticks; follows TRAILING_STOP">15</validValue>
            <validValue name="PARTIAL_EXIT" description="value: ppm of the position">16</validValue>
            <validValue name="TAG" description="value: 8 bytes of the next trade's tag; key: their index">17</validValue>
            <validValue name="LEVERAGE" description="value: the leverage to set at the venue; key: 1 for isolated margin, 0 for cross">18</validValue>
            <validValue name="RESIZE" description="value: the open trade's new position in lots">19</validValue>
            <validValue name="LIMIT_OR_CANCEL" description="value: ticks; key: the timeout in ns; follows a target, PARTIAL_EXIT or RESIZE">20</validValue>
            <validValue name="LIMIT_OR_MARKET" description="The same, but the rest is traded at market after the timeout.">21</validValue>
            <validValue name="REPRICE" description="value: the new ticks of the target's limit, or -1 for the best bid, or -2 for the best ask">22</validValue>
            <validValue name="HEDGE_TARGET" description="value: the lots of this shard, the first leg of a hedged position; key: the second leg's shard">23</validValue>
            <validValue name="HEDGE_FILLS" description="key: the shard that hedges each fill of this one">24</validValue>
            <validValue name="HEDGE_SETTING" description="value: that of the setting with the index priceTicks; key: the second leg's shard; follows HEDGE_TARGET or HEDGE_FILLS">25</validValue>
        </enum>
        <enum name="DecisionEnd" encodingType="uint8" description="What follows one message of a bot's decision.">
            <validValue name="MORE" description="The decision continues in the next message. Nothing takes effect yet.">1</validValue>
            <validValue name="COMMIT" description="The decision is complete.">2</validValue>
            <validValue name="RELEASE" description="As COMMIT; the process then exits, so the bot goes offline.">3</validValue>
            <validValue name="FAULT" description="As RELEASE, after an error in the bot's code. The strategy is faulted.">4</validValue>
        </enum>
        <enum name="BotRestriction" encodingType="uint8" description="Why a bot's process holds back all entries. Any unlisted value means NONE.">
            <validValue name="NONE">1</validValue>
            <validValue name="DRY_RUN" description="Its Freqtrade configuration has dry_run, and the account is live.">2</validValue>
            <validValue name="NO_SELECTION" description="No process applies its pair list, and the account is live.">3</validValue>
        </enum>
        <enum name="DeploymentAction" encodingType="uint8" description="A change to a supervised bot.">
            <validValue name="PUSH" description="Adds a version and makes it current, unless the current one has this digest. A new bot is stopped.">1</validValue>
            <validValue name="START" description="Assigns the bot to a runner, and starts or resumes its strategy.">2</validValue>
            <validValue name="STOP" description="Also pauses its strategy.">3</validValue>
            <validValue name="SELECT" description="Makes one of the last 16 versions current.">4</validValue>
            <validValue name="REMOVE" description="Forgets a stopped bot. Its strategy and position remain.">5</validValue>
        </enum>
        <set name="DepthFlags" encodingType="uint8">
            <choice name="snapshot" description="Forget the book first: these levels are all there is.">0</choice>
            <choice name="more" description="The update goes on in the next message; the book is not whole until then.">1</choice>
        </set>
    </types>

    <!-- Sources and members -->

    <sbe:message name="SourceHello" id="1" description="A source takes its number for this session. Answer: SourceWelcome.">
        <field name="sourceId" id="1" type="SourceId"/>
        <field name="writerId" id="2" type="WriterId" description="Of its process, drawn at random: what another wrote is not its own."/>
    </sbe:message>

    <sbe:message name="StateReport" id="2" description="A member tells its hash at a checkpoint; every member compares.">
        <field name="memberId" id="1" type="MemberId"/>
        <field name="position" id="2" type="Position"/>
        <field name="hash" id="3" type="Hash"/>
        <field name="newestLevel" id="4" type="Level" sinceVersion="2" description="The newest level that the member's build knows."/>
    </sbe:message>

    <sbe:message name="DiskReport" id="4" sinceVersion="2" description="A member tells how full its disk is, where that has changed. While a member's build does not know it, none says it.">
        <field name="memberId" id="1" type="MemberId"/>
        <field name="space" id="2" type="uint8" description="0 enough, 1 little: no new risk, 2 hardly any: no market data and no snapshots."/>
    </sbe:message>

    <sbe:message name="LogLossReport" id="5" sinceVersion="3" description="The leader started from a backup or after a power failure, so the log may have lost its end. The engine halts everything and skips order ids. Sent only when all members know level 6.">
        <field name="memberId" id="1" type="MemberId"/>
    </sbe:message>

    <sbe:message name="CheckpointRequest" id="3" description="Every member makes a checkpoint here and reports it.">
        <field name="origin" id="1" type="origin"/>
    </sbe:message>

    <!-- Reference data and configuration -->

    <sbe:message name="LimitSet" id="10" description="A capacity that all members must share.">
        <field name="origin" id="1" type="origin"/>
        <field name="limitId" id="2" type="uint8" description="Position in the engine's Limit table."/>
        <field name="value" id="3" type="Count"/>
    </sbe:message>

    <sbe:message name="InstrumentDefined" id="11" description="An instrument, from the venue's exchangeInfo.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <field name="venue" id="3" type="Venue"/>
        <field name="kind" id="4" type="InstrumentKind"/>
        <field name="priceExponent" id="5" type="Exponent" description="A tick is 10^this of the quote asset."/>
        <field name="quantityExponent" id="6" type="Exponent" description="A lot is 10^this of the base asset, or of a contract."/>
        <field name="status" id="7" type="InstrumentStatus"/>
        <field name="priceStepTicks" id="8" type="Ticks" description="Prices are multiples of it."/>
        <field name="quantityStepLots" id="9" type="Lots" description="Quantities are multiples of it."/>
        <field name="minQuantityLots" id="10" type="Lots"/>
        <field name="maxQuantityLots" id="11" type="Lots"/>
        <field name="minNotionalUnits" id="12" type="Units"/>
        <field name="maxNotionalUnits" id="13" type="Units" description="0 is none."/>
        <field name="contractUnits" id="14" type="Units" description="What a quantity of 1 stands for: of the base asset, or of the quote asset where inverse. 100000000 where quantities are amounts."/>
        <field name="bandUpPpm" id="15" type="PartsPerMillion" description="The venue refuses prices further above its reference; 0 is no band."/>
        <field name="bandDownPpm" id="16" type="PartsPerMillion" description="The venue refuses prices further below its reference; 0 is no band."/>
        <field name="makerFeePpm" id="17" type="PartsPerMillion" description="Negative is a rebate."/>
        <field name="takerFeePpm" id="18" type="PartsPerMillion"/>
        <field name="fundingIntervalNs" id="19" type="DurationNs" description="0 where there is no funding."/>
        <field name="expiryNs" id="20" type="TimeNs" description="0 where it does not expire."/>
        <field name="symbol" id="21" type="Symbol"/>
        <field name="baseAsset" id="22" type="Asset"/>
        <field name="quoteAsset" id="23" type="Asset"/>
        <field name="settleAsset" id="24" type="Asset" description="Of profit and loss, margin and funding."/>
    </sbe:message>

    <sbe:message name="OrderFiltersSet" id="72" sinceVersion="3" description="The venue's filters of an instrument beyond those in InstrumentDefined. Replaces the previous ones; 0 disables a bound.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <field name="minPriceTicks" id="3" type="Ticks"/>
        <field name="maxPriceTicks" id="4" type="Ticks"/>
        <field name="marketMinLots" id="5" type="Lots" description="Of a market order."/>
        <field name="marketMaxLots" id="6" type="Lots" description="Of a market order."/>
        <field name="marketStepLots" id="7" type="Lots" description="Of a market order."/>
        <field name="marketHasMinNotional" id="8" type="uint8" description="Not 0 if the minimum notional applies to market orders."/>
        <field name="marketHasMaxNotional" id="9" type="uint8" description="Not 0 if the maximum notional applies to market orders."/>
    </sbe:message>

    <sbe:message name="FinerStepSet" id="73" sinceVersion="7" description="The venue's own rules for a market order, if its step is no whole number of lots. They hold until the next InstrumentDefined.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <field name="step" id="3" type="int64" description="In 10^-12 of a lot."/>
        <field name="minimum" id="4" type="int64" description="In 10^-12 of a lot."/>
    </sbe:message>

    <sbe:message name="ShardDefined" id="12" description="An account may trade an instrument.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="accountId" id="3" type="AccountId"/>
        <field name="instrumentId" id="4" type="InstrumentId"/>
        <field name="positionSide" id="5" type="PositionSide"/>
    </sbe:message>

    <sbe:message name="RiskLimitsSet" id="13" description="What one shard may do. Until it has limits it may do nothing.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="maxOrderLots" id="3" type="Lots" description="Per order."/>
        <field name="maxOrderNotionalUnits" id="4" type="Units" description="Per order, in the quote asset."/>
        <field name="priceCollarPpm" id="5" type="PartsPerMillion" description="A price may pass the reference by this much, to the worse side."/>
        <field name="maxPositionLots" id="6" type="Lots" description="Long or short, working orders included."/>
        <field name="maxOrdersPerWindow" id="7" type="Count" description="New attempts, in any window."/>
        <field name="windowNs" id="8" type="DurationNs"/>
        <field name="staleAfterNs" id="9" type="DurationNs" description="An older book is no reference."/>
        <field name="placeWithinNs" id="10" type="DurationNs" description="An attempt must reach the venue within this: deadline and receive window."/>
        <field name="target" id="11" type="NameDigest" sinceVersion="2" description="Of the shard."/>
    </sbe:message>

    <sbe:message name="StrategyDefined" id="14" description="A strategy, stopped.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="shardId" id="3" type="ShardId" description="Where it trades."/>
        <field name="otherShardId" id="4" type="ShardId" description="Its other leg; 65535 is none."/>
        <field name="kind" id="5" type="Name" description="As in the engine's list of strategies, market-maker say."/>
        <field name="name" id="6" type="Name" description="For people."/>
    </sbe:message>

    <sbe:message name="PortfolioDefined" id="81" sinceVersion="4" description="A strategy on 1 to 200 different shards, stopped. A portfolio strategy that exists is replaced in its present state.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="kind" id="3" type="Name" description="With the version of its jar."/>
        <field name="name" id="4" type="Name"/>
        <group name="shards" id="5" dimensionType="groupSizeEncoding">
            <field name="shardId" id="1" type="ShardId"/>
        </group>
    </sbe:message>

    <sbe:message name="HistorySupplied" id="82" sinceVersion="4" description="Consecutive past bars for a portfolio strategy. They must overlap its bars or end at most two bars before them, so the newest message comes first.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="shardId" id="3" type="ShardId"/>
        <field name="lengthNs" id="4" type="DurationNs" description="One of the strategy's time frames."/>
        <field name="lastOpenNs" id="5" type="TimeNs" description="When the last of these bars opened. It may still be open."/>
        <group name="bars" id="6" dimensionType="groupSizeEncoding" description="The oldest first.">
            <field name="openTicks" id="1" type="Ticks"/>
            <field name="highTicks" id="2" type="Ticks"/>
            <field name="lowTicks" id="3" type="Ticks"/>
            <field name="closeTicks" id="4" type="Ticks"/>
            <field name="volumeLots" id="5" type="Lots"/>
        </group>
    </sbe:message>

    <sbe:message name="PairsSelected" id="84" sinceVersion="6" description="The result of a portfolio strategy's pair list. Its other shards get no new trade.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="candidates" id="3" type="uint16" description="The number of pairs that the rule has examined; 0 ends the pair list."/>
        <field name="rule" id="4" type="Reason" description="For people; a long rule is abbreviated."/>
        <field name="intervalSeconds" id="6" type="uint32" description="The time until the next selection is due."/>
        <group name="shards" id="5" dimensionType="groupSizeEncoding" description="In the order of rank.">
            <field name="shardId" id="1" type="ShardId"/>
        </group>
    </sbe:message>

    <sbe:message name="SignalReceived" id="97" sinceVersion="5" description="Sets a hook's target and exits on one shard.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="shardId" id="3" type="ShardId"/>
        <field name="timeNs" id="4" type="TimeNs" description="The sender's time, which identifies and orders the shard's signals."/>
        <field name="positionLots" id="5" type="Lots" description="Negative for a short position."/>
        <field name="stopTicks" id="6" type="Ticks" description="0 keeps the stop of an open position."/>
        <field name="takeProfitTicks" id="7" type="Ticks" description="0 keeps the take-profit of an open position."/>
        <field name="target" id="8" type="NameDigest" description="Of the strategy."/>
    </sbe:message>

    <sbe:message name="BotDeploymentChanged" id="83" sinceVersion="4" description="Changes the desired state of a supervised bot.">
        <field name="origin" id="1" type="origin"/>
        <field name="action" id="2" type="DeploymentAction"/>
        <field name="botVersion" id="3" type="int32" description="For SELECT."/>
        <field name="bot" id="4" type="Name"/>
        <field name="runner" id="5" type="Name" description="For START."/>
        <field name="digest" id="6" type="PackageDigest" description="For PUSH."/>
    </sbe:message>

    <sbe:message name="StrategyParameterSet" id="15" description="A parameter of a strategy, at once.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="value" id="3" type="int64" description="In the unit that the parameter's name ends with."/>
        <field name="parameter" id="4" type="Name"/>
        <field name="target" id="5" type="NameDigest" sinceVersion="2" description="Of the strategy."/>
    </sbe:message>

    <sbe:message name="RiskLimitSet" id="16" description="One limit of a scope. Loosening one that is set waits for a second person.">
        <field name="origin" id="1" type="origin"/>
        <field name="scopeKind" id="2" type="Scope"/>
        <field name="scopeId" id="3" type="ScopeId"/>
        <field name="limitKind" id="4" type="RiskLimit"/>
        <field name="value" id="5" type="int64" description="In the unit that the limit's name ends with; -1 is no limit."/>
        <field name="target" id="6" type="NameDigest" sinceVersion="2" description="Of the shard or the strategy."/>
    </sbe:message>

    <sbe:message name="MarginBracketsSet" id="17" description="The venue's tiers of an instrument, in place of those before.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <group name="brackets" id="3" dimensionType="groupSizeEncoding" description="By their floors, rising from 0.">
            <field name="floorUnits" id="1" type="Units" description="Of the position's worth in the settlement asset: from here on."/>
            <field name="maintenancePpm" id="2" type="PartsPerMillion"/>
            <field name="deductionUnits" id="3" type="Units" description="Maintenance margin is worth x rate - deduction."/>
        </group>
    </sbe:message>

    <sbe:message name="ShardMarginSet" id="18" description="How a derivative's position is margined at the venue.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="marginMode" id="3" type="MarginMode"/>
        <field name="leverage" id="4" type="uint16"/>
    </sbe:message>

    <sbe:message name="ReportingAssetSet" id="19" description="What exposures, profits and losses are valued in.">
        <field name="origin" id="1" type="origin"/>
        <field name="asset" id="2" type="Asset"/>
    </sbe:message>

    <!-- Commands -->

    <sbe:message name="StrategyCommand" id="20" description="Start, stop, pause, resume or exit a strategy.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="action" id="3" type="StrategyAction"/>
        <field name="target" id="4" type="NameDigest" sinceVersion="2" description="Of the strategy."/>
    </sbe:message>

    <sbe:message name="TradingStateSet" id="21" description="The kill switch: HALTED cancels working orders and lets no new one pass.">
        <field name="origin" id="1" type="origin"/>
        <field name="scopeKind" id="2" type="Scope"/>
        <field name="scopeId" id="3" type="ScopeId"/>
        <field name="state" id="4" type="TradingState"/>
        <field name="target" id="5" type="NameDigest" sinceVersion="2" description="Of the shard or the strategy."/>
    </sbe:message>

    <sbe:message name="SubmitOrders" id="22" description="An operator's order, or a list of them that hang together: all are opened, or none.">
        <field name="origin" id="1" type="origin"/>
        <field name="listKind" id="2" type="ListKind"/>
        <group name="legs" id="3" dimensionType="groupSizeEncoding" description="As many as the kind needs, in its order.">
            <field name="shardId" id="1" type="ShardId"/>
            <field name="side" id="2" type="Side"/>
            <field name="orderType" id="3" type="OrderType"/>
            <field name="timeInForce" id="4" type="TimeInForce"/>
            <field name="flags" id="5" type="OrderFlags"/>
            <field name="triggerBy" id="6" type="TriggerBy"/>
            <field name="algorithm" id="7" type="Algorithm"/>
            <field name="retries" id="8" type="uint16" description="Further attempts for what an attempt leaves."/>
            <field name="slices" id="9" type="uint16" description="Of TWAP."/>
            <field name="priceTicks" id="10" type="Ticks" description="0 where it is at market."/>
            <field name="quantityLots" id="11" type="Lots"/>
            <field name="triggerTicks" id="12" type="Ticks" description="0 where nothing triggers it."/>
            <field name="trailingPpm" id="13" type="PartsPerMillion" description="Of TRAILING_STOP: how far the price may come back from its best."/>
            <field name="displayLots" id="14" type="Lots" description="Of ICEBERG."/>
            <field name="durationNs" id="15" type="DurationNs" description="Of TWAP."/>
            <field name="expiresNs" id="16" type="TimeNs" description="Of GTD."/>
            <field name="target" id="17" type="NameDigest" sinceVersion="2" description="Of the shard."/>
        </group>
    </sbe:message>

    <sbe:message name="CancelOrder" id="23" description="An operator cancels any synthetic order.">
        <field name="origin" id="1" type="origin"/>
        <field name="orderId" id="2" type="OrderId"/>
    </sbe:message>

    <sbe:message name="AmendOrder" id="25" description="An operator changes any synthetic order; what is at the venue is cancelled and placed anew.">
        <field name="origin" id="1" type="origin"/>
        <field name="orderId" id="2" type="OrderId"/>
        <field name="priceTicks" id="3" type="Ticks" description="0 leaves it."/>
        <field name="quantityLots" id="4" type="Lots" description="What was filled included; 0 leaves it."/>
        <field name="triggerTicks" id="5" type="Ticks" description="0 leaves it."/>
        <field name="target" id="6" type="NameDigest" sinceVersion="2" description="Of the order's shard."/>
    </sbe:message>

    <sbe:message name="CancelAll" id="26" description="Cancels every open order within a scope.">
        <field name="origin" id="1" type="origin"/>
        <field name="scopeKind" id="2" type="Scope"/>
        <field name="scopeId" id="3" type="ScopeId"/>
        <field name="target" id="4" type="NameDigest" sinceVersion="2" description="Of the shard or the strategy."/>
    </sbe:message>

    <sbe:message name="PositionAssigned" id="98" sinceVersion="5" description="Gives a recovered position to its owner.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="fromStrategyId" id="3" type="StrategyId"/>
        <field name="toStrategyId" id="4" type="StrategyId"/>
        <field name="quantityLots" id="5" type="Lots" description="0 moves the whole part, and confirms all owners of the shard."/>
        <field name="stopTicks" id="6" type="Ticks" description="The receiving strategy's stop-loss; 0 keeps its exits."/>
        <field name="target" id="7" type="NameDigest" description="Of the shard."/>
    </sbe:message>

    <sbe:message name="TradeStopSet" id="95" sinceVersion="5" description="Sets or moves the stop-loss of one owner's position.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="strategyId" id="3" type="StrategyId" description="A portfolio strategy, or none for the shared part."/>
        <field name="stopTicks" id="4" type="Ticks"/>
        <field name="target" id="5" type="NameDigest" description="Of the shard."/>
    </sbe:message>

    <sbe:message name="TradeCloseRequested" id="96" sinceVersion="5" description="Closes all or part of one owner's position at market.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="strategyId" id="3" type="StrategyId" description="A portfolio strategy, or none for the shared part."/>
        <field name="quantityLots" id="4" type="Lots" description="0 if a fraction is given."/>
        <field name="fractionPpm" id="5" type="int64" description="0 if a quantity is given."/>
        <field name="target" id="6" type="NameDigest" description="Of the shard."/>
    </sbe:message>

    <sbe:message name="CancelEntries" id="93" sinceVersion="5" description="Cancels the open orders within a scope, except the exits of positions.">
        <field name="origin" id="1" type="origin"/>
        <field name="scopeKind" id="2" type="Scope"/>
        <field name="scopeId" id="3" type="ScopeId"/>
        <field name="target" id="4" type="NameDigest" description="Of the shard or the strategy."/>
    </sbe:message>

    <sbe:message name="HaltEntries" id="99" sinceVersion="7" description="Cancels the entries within a scope and rejects new ones. Exits keep working, and a stricter state stays.">
        <field name="origin" id="1" type="origin"/>
        <field name="scopeKind" id="2" type="Scope"/>
        <field name="scopeId" id="3" type="ScopeId"/>
        <field name="target" id="4" type="NameDigest" description="Of the shard or the strategy."/>
    </sbe:message>

    <sbe:message name="PositionsQuery" id="94" sinceVersion="5" description="Response: an OwnedPositionInfo for each open position, then PositionsEnd.">
        <field name="origin" id="1" type="origin"/>
    </sbe:message>

    <sbe:message name="OpenAttemptsQuery" id="57" sinceVersion="3" description="How many of an account's attempts within a scope may be open at the venue. Response: OpenAttemptsInfo.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="scopeKind" id="3" type="Scope"/>
        <field name="scopeId" id="4" type="ScopeId"/>
    </sbe:message>

    <sbe:message name="ShardStatusQuery" id="54" sinceVersion="4" description="Response: ShardStatusInfo.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
    </sbe:message>

    <sbe:message name="PortfolioQuery" id="58" sinceVersion="4" description="Response: a PortfolioLegInfo for each shard of a portfolio strategy; nothing for another strategy.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
    </sbe:message>

    <sbe:message name="ChangeDecided" id="27" description="A second person consents to a pending change, or anybody drops it.">
        <field name="origin" id="1" type="origin"/>
        <field name="changeId" id="2" type="ChangeId"/>
        <field name="approved" id="3" type="uint8" description="1 or 0."/>
    </sbe:message>

    <sbe:message name="AdjustmentRequested" id="28" description="A correction of the ledger; waits for a second person.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="amountUnits" id="3" type="Units" description="Positive adds to the wallet."/>
        <field name="asset" id="4" type="Asset"/>
    </sbe:message>

    <sbe:message name="CorrectionRequested" id="55" sinceVersion="3" description="A correction of a wallet or a position. Always needs four-eyes approval.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="shardId" id="3" type="ShardId" description="Of a position; 65535 for a wallet."/>
        <field name="amount" id="4" type="int64" description="Signed: units of a wallet, lots of a position."/>
        <field name="priceTicks" id="5" type="Ticks" description="Of a position, which is corrected as if by a fill without a fee."/>
        <field name="asset" id="6" type="Asset" description="Of a wallet."/>
        <field name="reason" id="7" type="Reason"/>
    </sbe:message>

    <sbe:message name="LedgerQuery" id="56" sinceVersion="3" description="Answer: BalanceInfo for each wallet and derivative position, LedgerChangeProposed for each pending change, LedgerEnd.">
        <field name="origin" id="1" type="origin"/>
    </sbe:message>

    <sbe:message name="ToleranceSet" id="80" sinceVersion="3" description="How much one wallet may differ from the venue. Raising it needs four-eyes approval.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="toleranceUnits" id="3" type="Units"/>
        <field name="asset" id="4" type="Asset"/>
        <field name="reason" id="5" type="Reason" description="Required for raising it."/>
    </sbe:message>

    <sbe:message name="FundsMoved" id="29" description="Allocated funds go from one strategy or account to another of the same kind.">
        <field name="origin" id="1" type="origin"/>
        <field name="scopeKind" id="2" type="Scope"/>
        <field name="fromId" id="3" type="ScopeId"/>
        <field name="toId" id="4" type="ScopeId"/>
        <field name="amountUnits" id="5" type="Units" description="Of the reporting asset."/>
    </sbe:message>

    <sbe:message name="InstrumentQuery" id="24" description="An operator asks what an instrument is. Answer: InstrumentInfo.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
    </sbe:message>

    <sbe:message name="LevelRaised" id="50" sinceVersion="2" description="From here on the engine decides as this level says. Refused while a member's build does not know it.">
        <field name="origin" id="1" type="origin"/>
        <field name="level" id="2" type="Level"/>
    </sbe:message>

    <sbe:message name="DirectoryQuery" id="51" sinceVersion="2" description="An operator asks what there is. Answer: ShardInfo for each shard, StrategyInfo for each strategy, DirectoryEnd.">
        <field name="origin" id="1" type="origin"/>
    </sbe:message>

    <sbe:message name="ParametersQuery" id="52" sinceVersion="2" description="An operator asks for a strategy's parameters. Answer: ParameterInfo for each.">
        <field name="origin" id="1" type="origin"/>
        <field name="strategyId" id="2" type="StrategyId"/>
    </sbe:message>

    <sbe:message name="RiskStatusQuery" id="53" sinceVersion="3" description="An operator requests trading states, limits and pending changes. Response: ScopeInfo for each scope that is restricted or limited, ChangeInfo for each pending change, RiskStatusEnd.">
        <field name="origin" id="1" type="origin"/>
    </sbe:message>

    <!-- Market data -->

    <sbe:message name="BestQuote" id="30" description="Best bid and ask.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <field name="receiveTimeNs" id="3" type="TimeNs" description="When the feed read it, by the feed's clock."/>
        <field name="venueSequence" id="4" type="int64" description="The venue's update number; rises."/>
        <field name="bidTicks" id="5" type="Ticks"/>
        <field name="bidLots" id="6" type="Lots"/>
        <field name="askTicks" id="7" type="Ticks"/>
        <field name="askLots" id="8" type="Lots"/>
    </sbe:message>

    <sbe:message name="Trade" id="31" description="A public trade, or several of one side merged under back-pressure.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <field name="aggressor" id="3" type="Side" description="What the taker did."/>
        <field name="receiveTimeNs" id="4" type="TimeNs"/>
        <field name="tradeId" id="5" type="TradeId" description="Of the last one merged."/>
        <field name="priceTicks" id="6" type="Ticks" description="Of the last one merged."/>
        <field name="quantityLots" id="7" type="Lots" description="Summed."/>
    </sbe:message>

    <sbe:message name="DepthUpdate" id="32" description="Levels of the book: absolute quantities; 0 removes a level.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <field name="flags" id="3" type="DepthFlags"/>
        <field name="receiveTimeNs" id="4" type="TimeNs"/>
        <field name="venueSequence" id="5" type="int64" description="The venue's number of the last update in it."/>
        <group name="bids" id="6" dimensionType="groupSizeEncoding">
            <field name="priceTicks" id="1" type="Ticks"/>
            <field name="quantityLots" id="2" type="Lots"/>
        </group>
        <group name="asks" id="7" dimensionType="groupSizeEncoding">
            <field name="priceTicks" id="1" type="Ticks"/>
            <field name="quantityLots" id="2" type="Lots"/>
        </group>
    </sbe:message>

    <sbe:message name="FeedStatus" id="33" description="What the feed knows of an instrument; repeated while it is well.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <field name="state" id="3" type="FeedState"/>
        <field name="marketOrigin" id="4" type="MarketOrigin" sinceVersion="3" description="Any unlisted value means UNKNOWN."/>
    </sbe:message>

    <sbe:message name="MarkPrice" id="34" description="What a derivative is valued at, and what funding it will pay.">
        <field name="origin" id="1" type="origin"/>
        <field name="instrumentId" id="2" type="InstrumentId"/>
        <field name="receiveTimeNs" id="3" type="TimeNs"/>
        <field name="markTicks" id="4" type="Ticks"/>
        <field name="indexTicks" id="5" type="Ticks" description="0 is not known."/>
        <field name="fundingRatePpb" id="6" type="int64" description="Of the notional, 10^-9, for one funding interval: longs pay where positive."/>
        <field name="nextFundingNs" id="7" type="TimeNs" description="0 is not known."/>
    </sbe:message>

    <sbe:message name="CalculationResult" id="35" description="What was calculated for a strategy outside, from what the log or a feed told.">
        <field name="origin" id="1" type="origin"/>
        <field name="receiveTimeNs" id="2" type="TimeNs" description="When the newest of what it was calculated from was received."/>
        <field name="strategyId" id="3" type="StrategyId"/>
        <field name="calculationIndex" id="4" type="uint8" description="Which, in the order that the strategy declares them."/>
        <field name="value" id="5" type="int64" description="In the unit that the calculation's name ends with."/>
    </sbe:message>

    <sbe:message name="CalculationAnswered" id="36" sinceVersion="4" description="A worker's response to CalculationRequested. It has no origin: only the first response to a request counts.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="calculationIndex" id="2" type="uint16"/>
        <field name="requestId" id="3" type="int64"/>
        <field name="status" id="4" type="CalculationStatus" description="OK, FAILED or INVALID."/>
        <group name="results" id="5" dimensionType="groupSizeEncoding">
            <field name="value" id="1" type="DoubleBits"/>
        </group>
    </sbe:message>

    <!-- Bots. Their messages have no origin: the lease's epoch and its own sequence numbers make them exactly-once. -->

    <sbe:message name="BotClaim" id="90" sinceVersion="4" description="A process requests the lease of a bot. Response: BotLeaseInfo, and before it the checkpoint if the process holds the lease.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="writerId" id="2" type="WriterId"/>
        <field name="previousEpoch" id="3" type="Epoch" description="The lease is granted only if this is its current epoch, so a delayed claim cannot take it back."/>
    </sbe:message>

    <sbe:message name="BotDecision" id="91" sinceVersion="4" description="A bot's response to the log up to a position. Its intents and checkpoint take effect together. An empty one is a heartbeat. Response: BotLeaseInfo.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="epoch" id="2" type="Epoch"/>
        <field name="sequence" id="3" type="Sequence" description="Of this message within the epoch."/>
        <field name="position" id="4" type="Position" description="The bot has processed the log up to here."/>
        <field name="eventTimeNs" id="5" type="TimeNs" description="The log's time at that position."/>
        <field name="checkpointBytes" id="6" type="int32" description="The length of the new checkpoint; -1 keeps the previous one."/>
        <field name="end" id="7" type="DecisionEnd"/>
        <field name="restriction" id="11" type="BotRestriction" sinceVersion="6" description="For the headline only."/>
        <group name="intents" id="8" dimensionType="groupSizeEncoding">
            <field name="kind" id="1" type="IntentKind"/>
            <field name="shardId" id="2" type="ShardId"/>
            <field name="value" id="3" type="int64"/>
            <field name="priceTicks" id="4" type="Ticks"/>
            <field name="key" id="5" type="int64" description="The bot's own number for a limit order."/>
        </group>
        <group name="reasons" id="9" dimensionType="groupSizeEncoding" description="For explanations only.">
            <field name="shardId" id="1" type="ShardId" description="65535 for the whole bot."/>
            <field name="hasValue" id="2" type="uint8" description="1 for a signal, 0 for a log line."/>
            <field name="value" id="3" type="DoubleBits"/>
            <field name="label" id="4" type="Label"/>
        </group>
        <group name="checkpoint" id="10" dimensionType="groupSizeEncoding" description="The next bytes of the checkpoint.">
            <field name="word" id="1" type="int64" description="Eight bytes, little-endian."/>
        </group>
    </sbe:message>

    <!-- Order gateways -->

    <sbe:message name="LeaseRequest" id="40" description="A gateway asks to act for an account. Answer: LeaseGranted or LeaseRefused.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="gatewayId" id="3" type="GatewayId"/>
        <field name="environment" id="4" type="VenueEnvironment" sinceVersion="3" description="Any unlisted value means UNKNOWN."/>
        <field name="journalSinceNs" id="5" type="TimeNs" sinceVersion="3" description="Start of the period that the send journal covers; it identifies the journal. Unless it is positive, the following fields are ignored."/>
        <field name="highestSentOrderId" id="6" type="OrderId" sinceVersion="3" description="The highest in the send journal; 0 if the journal is empty."/>
        <field name="lastSentOrderId" id="7" type="OrderId" sinceVersion="3" description="Of the journal's last record."/>
        <field name="lastSentAttempt" id="8" type="Attempt" sinceVersion="3" description="Of the journal's last record."/>
        <field name="unissuedOrderId" id="9" type="OrderId" sinceVersion="3" description="An order id at the venue above the LeaseOrderIds of the previous lease; 0 is none."/>
        <field name="supportsOwnerTags" id="10" type="uint8" sinceVersion="6" description="1 if the gateway puts an attempt's owner in its client order id."/>
        <field name="notSentCode" id="11" type="uint8" sinceVersion="7" description="As in LeaseRenew, from the grant until the first renewal."/>
    </sbe:message>

    <sbe:message name="LeaseRenew" id="41" description="The holder lives. Answer: LeaseRenewed, or LeaseRefused when it is no longer the holder.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="acknowledgedSequence" id="4" type="Sequence" description="Outbox entries up to here are in the gateway's hands."/>
        <field name="environment" id="5" type="VenueEnvironment" sinceVersion="3" description="Repeated, so that a cell records it as soon as it is raised to level 6."/>
        <field name="supportsOwnerTags" id="8" type="uint8" sinceVersion="6" description="Repeated, so that a cell records it as soon as it is raised to level 9."/>
        <field name="comparedNs" id="9" type="TimeNs" sinceVersion="6" description="When the latest reported holdings were read. All earlier fills and bookings precede this message. 0 is unknown."/>
        <field name="hasBookmark" id="10" type="uint8" sinceVersion="6" description="1 if the gateway has this lease's LeaseBookmark. During a recovery it is 0, to learn when that ends."/>
        <field name="isRefused" id="11" type="uint8" sinceVersion="6" description="1 if the venue does not accept the account's requests."/>
        <field name="notSentCode" id="12" type="uint8" sinceVersion="7" description="Why the gateway could not send an order now, as in a NOT_SENT report; 0 if it could."/>
        <group name="killFiles" id="6" sinceVersion="5" description="The shards whose orders a kill file of the gateway blocks. May be omitted.">
            <field name="shardId" id="7" type="ShardId" description="65535 for the whole account."/>
        </group>
        <group name="obstructedShards" id="13" sinceVersion="8" description="The shards to which notSentCode applies. Empty or omitted for the whole account.">
            <field name="shardId" id="14" type="ShardId"/>
        </group>
    </sbe:message>

    <sbe:message name="LeaseRelease" id="42" description="The holder stops in good order.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="epoch" id="3" type="Epoch"/>
    </sbe:message>

    <sbe:message name="OutboxResume" id="43" description="The holder missed entries: send again what is unsettled behind this number.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="acknowledgedSequence" id="4" type="Sequence"/>
    </sbe:message>

    <sbe:message name="ExecutionReport" id="44" description="The outcome of an attempt. ACCEPTED of attempt 0: the venue has an open order that the engine does not manage; a backstop has its side, trigger price and quantity. EXPIRED of attempt 0: after a restore, an owner's last backstop has ended, with the quantity that it left open.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="attempt" id="3" type="Attempt"/>
        <field name="kind" id="4" type="ExecutionKind"/>
        <field name="side" id="5" type="Side" description="Of a fill; the order's otherwise."/>
        <field name="liquidity" id="6" type="Liquidity" description="Of a fill; MAKER otherwise."/>
        <field name="epoch" id="7" type="Epoch" description="The reporter's lease; NOT_SENT, IN_DOUBT and ABSENT count only from the holder."/>
        <field name="orderId" id="8" type="OrderId" description="0: an order that is none of ours."/>
        <field name="venueOrderId" id="9" type="VenueOrderId"/>
        <field name="tradeId" id="10" type="TradeId" description="Of a fill."/>
        <field name="priceTicks" id="11" type="Ticks" description="Of a fill."/>
        <field name="quantityLots" id="12" type="Lots" description="Of a fill. With ACCEPTED, if not 0: the quantity with which the venue completed the attempt."/>
        <field name="feeUnits" id="13" type="Units" description="Of a fill; negative is a rebate."/>
        <field name="venueTimeNs" id="14" type="TimeNs"/>
        <field name="venueCode" id="15" type="VenueCode" description="Of a rejection, negative. Of NOT_SENT and ABSENT, the positive code of a NotSentCause. Of a fill, 1000 if it is no whole number of ticks and lots."/>
        <field name="fillOrigin" id="16" type="FillOrigin" description="Of a fill; ORDER otherwise."/>
        <field name="feeAsset" id="17" type="Asset" description="Of a fill; empty is the instrument's settlement asset."/>
        <field name="ownerTag" id="18" type="int32" sinceVersion="6" description="The owner id in the client order id, plus 1; 0 if it has none."/>
        <field name="lotFraction" id="19" type="int64" sinceVersion="7" description="Of a fill with venueCode 1000: what it has beyond quantityLots, in 10^-12 of a lot."/>
    </sbe:message>

    <sbe:message name="FillIdsReport" id="67" sinceVersion="5" description="For audits: the venue's own ids of the preceding fill, if they are text. It changes no state.">
        <field name="origin" id="1" type="origin"/>
        <field name="tradeId" id="2" type="TradeId"/>
        <field name="venueTradeId" id="3" type="TextId"/>
        <field name="venueOrderId" id="4" type="TextId"/>
    </sbe:message>

    <sbe:message name="FundingReport" id="45" description="Funding that the venue booked for a position.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="epoch" id="3" type="Epoch" description="The reporter's lease."/>
        <field name="transactionId" id="4" type="TransactionId"/>
        <field name="amountUnits" id="5" type="Units" description="Of the settlement asset; negative was paid."/>
        <field name="venueTimeNs" id="6" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="TransferReport" id="46" description="A deposit, a withdrawal or a transfer between accounts that the venue booked.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="transactionId" id="4" type="TransactionId"/>
        <field name="amountUnits" id="5" type="Units" description="Negative went out."/>
        <field name="venueTimeNs" id="6" type="TimeNs"/>
        <field name="asset" id="7" type="Asset"/>
    </sbe:message>

    <sbe:message name="BalanceReport" id="47" description="What the venue says the account holds, to be compared with the ledger.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="walletUnits" id="4" type="Units" description="Without unrealised profit; what is locked in orders included."/>
        <field name="isSettled" id="5" type="uint8" description="1 where every fill and booking that is in it was reported before: only then a difference is one."/>
        <field name="venueTimeNs" id="6" type="TimeNs"/>
        <field name="asset" id="7" type="Asset"/>
    </sbe:message>

    <sbe:message name="HoldingsSampled" id="62" sinceVersion="3" description="Wallets or positions from one response of the venue, taken while the account may have been trading. Every booking in them was reported before.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="uncertainBookings" id="4" type="uint32" description="This many of the latest fills, funding payments and transfers may be missing from the sample."/>
        <field name="venueTimeNs" id="5" type="TimeNs" description="Best estimate of when the sample was taken."/>
        <group name="holdings" id="6" dimensionType="groupSizeEncoding">
            <field name="shardId" id="1" type="ShardId" description="Of a position; 65535 for a wallet."/>
            <field name="amount" id="2" type="int64" description="Units of a wallet, lots of a position."/>
            <field name="wraps" id="3" type="Wraps"/>
            <field name="asset" id="4" type="Asset" description="Of a wallet."/>
        </group>
    </sbe:message>

    <sbe:message name="PositionReport" id="48" description="What the venue says the account's position is, to be compared with the ledger.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="positionLots" id="4" type="Lots" description="Negative is short."/>
        <field name="isSettled" id="5" type="uint8" description="As in BalanceReport."/>
        <field name="venueTimeNs" id="6" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="SpotFundsReport" id="68" sinceVersion="5" description="The fee and the locked funds that limit a spot shard's purchases. Counts only from the lease holder.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="takerFeePpm" id="4" type="int64" description="-1: unchanged."/>
        <field name="lockedUnits" id="5" type="Units" description="Of the quote asset, in all orders of the account. -1: unchanged."/>
        <field name="isSettled" id="6" type="uint8" description="1 if no order of the cell has changed since the venue was asked."/>
    </sbe:message>

    <sbe:message name="MarginReport" id="65" sinceVersion="3" description="How the venue margins a derivative shard. Counts only from the lease holder.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="marginMode" id="4" type="MarginMode"/>
        <field name="leverage" id="5" type="uint16"/>
        <field name="floorsInLots" id="6" type="uint8" description="1: floors are position sizes in lots. 0: they are values in units of the settlement asset."/>
        <group name="brackets" id="7" dimensionType="groupSizeEncoding" description="At least one; floors rise from 0.">
            <field name="floor" id="1" type="int64"/>
            <field name="maintenancePpm" id="2" type="PartsPerMillion"/>
            <field name="deductionUnits" id="3" type="Units" description="Maintenance margin is value x rate - deduction."/>
        </group>
    </sbe:message>

    <sbe:message name="GateClosed" id="49" description="The gateway's own last check was breached: it sends nothing more, and the account's shards are halted.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="epoch" id="3" type="Epoch"/>
    </sbe:message>

    <sbe:message name="BudgetGranted" id="92" sinceVersion="4" description="The firm's risk service replaces the cell's budget. It has no origin: the serial number makes it apply at most once.">
        <field name="previousSerial" id="1" type="int64" description="The number of grants so far, as the service has observed it."/>
        <field name="epoch" id="2" type="Epoch" description="Of the service's term of office. It never falls."/>
        <field name="observedNs" id="3" type="TimeNs" description="The log's time when the service observed the cell. The budget's lifetime starts there."/>
        <field name="lifetimeNs" id="4" type="DurationNs" description="Becomes BUDGET_LIFETIME_NS if that limit is not set."/>
        <group name="lines" id="5" dimensionType="groupSizeEncoding">
            <field name="kind" id="1" type="BudgetKind"/>
            <field name="name" id="2" type="Asset" description="The base asset, or a label for the venues."/>
            <field name="venues" id="3" type="Venues"/>
            <field name="units" id="4" type="Units" description="The cell's share of the limit."/>
            <field name="unmanagedUnits" id="5" type="Units" description="What the cell's accounts hold at the venues beyond its positions."/>
            <field name="priceUnits" id="6" type="Units" description="The value of one of the asset; 0 if unknown, or not an asset."/>
            <field name="limitUnits" id="7" type="Units" description="The firm's limit."/>
        </group>
        <group name="accounts" id="6" dimensionType="groupSizeEncoding" description="The accounts that may take new risk.">
            <field name="accountId" id="1" type="AccountId"/>
        </group>
    </sbe:message>

    <sbe:message name="LeverageRequested" id="87" sinceVersion="6" description="Sets a shard's margin mode and leverage at the venue.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="marginMode" id="3" type="MarginMode"/>
        <field name="leverage" id="4" type="uint16" description="0 withdraws the request, and accepts whatever the venue has."/>
        <field name="target" id="5" type="NameDigest" description="Of the shard."/>
    </sbe:message>

    <sbe:message name="BalancesAccepted" id="88" sinceVersion="6" description="Books an account's wallet differences and resumes its shards. Needs approval.">
        <field name="origin" id="1" type="origin"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="reason" id="3" type="Reason"/>
    </sbe:message>

    <sbe:message name="HoldingAdopted" id="89" sinceVersion="6" description="Makes unowned coins, or a position that only the venue has, an owner's position. Needs approval.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="strategyId" id="3" type="StrategyId"/>
        <field name="quantityLots" id="4" type="Lots" description="Negative for a short position."/>
        <field name="priceTicks" id="5" type="Ticks" description="The entry price."/>
        <field name="stopTicks" id="6" type="Ticks" description="0 sets no stop."/>
        <field name="target" id="7" type="NameDigest" description="Of the shard."/>
    </sbe:message>

    <sbe:message name="ScopeRetired" id="86" sinceVersion="6" description="Retires a shard or a strategy that has no position or order. This frees its capacity; its id is never reused.">
        <field name="origin" id="1" type="origin"/>
        <field name="scopeKind" id="2" type="Scope"/>
        <field name="scopeId" id="3" type="ScopeId"/>
        <field name="target" id="4" type="NameDigest" description="Of the shard or the strategy."/>
    </sbe:message>

    <sbe:message name="MarginQuery" id="59" sinceVersion="6" description="Response: MarginInfo.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
    </sbe:message>

    <sbe:message name="LeverageReport" id="61" sinceVersion="6" description="The result of LeaseLeverage. It follows a MarginReport that was read afterwards. Counts only from the lease holder.">
        <field name="origin" id="1" type="origin"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="requestId" id="4" type="int64"/>
        <field name="venueCode" id="5" type="VenueCode" description="0 if the venue accepted the request."/>
    </sbe:message>
</sbe:messageSchema>
