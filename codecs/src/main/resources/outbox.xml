<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  Messages that leave the engine.

  Answers (1 to 29) go to one session. Delivery is at most once, so nothing relies on any of them arriving:
  inputs are re-sent until acknowledged, and outbox entries are state, numbered per account.

      engine                                   gateway
        | PlaceOrder(seq 8, previous 7)           |      8 is next: take it
        |────────────────────────────────────────>|
        | PlaceOrder(seq 9, previous 8)           X      lost with a leader
        | PlaceOrder(seq 10, previous 9)          |      previous is not 8: something is missing
        |────────────────────────────────────────>|
        |                 OutboxResume(8)         |
        |<────────────────────────────────────────|
        | PlaceOrder(seq 9, previous 8)           |
        | PlaceOrder(seq 10, previous 9)          |
        |────────────────────────────────────────>|

  PlaceOrder, CancelAttempt, ResolveOrder and LeaseOrder have two more bytes in their block if the attempt's
  client order id names its owner (OwnerTags). They are not a field, because other attempts keep their released bytes.
  Likewise, LeaseShard has one more byte if it includes the margin mode of the shard's orders (ShardMarginModes).

  Events (30 and up) go to nobody: whoever replays the log has them. They feed the hash chain, so that
  two replicas with equal hashes have said the same things.

  The bytes of all outputs are in the hash chain, headers included, and an old log must replay to the hash that was
  reported live. So the schema's version stays 1 and no message here gets another field: what is new is a new message.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.lockstep.codecs.outbox" id="1102" version="1" semanticVersion="1.0"
                   description="Outputs" byteOrder="littleEndian">
    <xi:include href="types.xml"/>
    <types>
        <enum name="RejectReason" encodingType="uint8" description="Why an input, a proposal or an amendment was not carried out. The engine's RejectReason says more.">
            <validValue name="NONE">0</validValue>
            <validValue name="MALFORMED">1</validValue>
            <validValue name="NOT_AUTHORISED">2</validValue>
            <validValue name="SEQUENCE_GAP">3</validValue>
            <validValue name="UNKNOWN_SOURCE">4</validValue>
            <validValue name="CAPACITY">5</validValue>
            <validValue name="INVALID_VALUE">6</validValue>
            <validValue name="CONFLICTING_DEFINITION">7</validValue>
            <validValue name="UNKNOWN_INSTRUMENT">8</validValue>
            <validValue name="UNKNOWN_SHARD">9</validValue>
            <validValue name="UNKNOWN_ACCOUNT">10</validValue>
            <validValue name="UNKNOWN_STRATEGY">11</validValue>
            <validValue name="UNKNOWN_PARAMETER">12</validValue>
            <validValue name="UNKNOWN_ORDER">13</validValue>
            <validValue name="WRONG_STATE">14</validValue>
            <validValue name="OUT_OF_SEQUENCE">15</validValue>
            <validValue name="CROSSED">16</validValue>
            <validValue name="NOT_LEASE_HOLDER">17</validValue>
            <validValue name="DUPLICATE_FILL">18</validValue>
            <validValue name="IMPOSSIBLE_TRANSITION">19</validValue>
            <validValue name="HALTED">20</validValue>
            <validValue name="NO_LIMITS">21</validValue>
            <validValue name="NO_GATEWAY">22</validValue>
            <validValue name="SHARD_IN_DOUBT">23</validValue>
            <validValue name="PRICE_STEP">24</validValue>
            <validValue name="QUANTITY_STEP">25</validValue>
            <validValue name="QUANTITY_BELOW_MINIMUM">26</validValue>
            <validValue name="QUANTITY_ABOVE_MAXIMUM">27</validValue>
            <validValue name="STALE_BOOK">28</validValue>
            <validValue name="PRICE_COLLAR">29</validValue>
            <validValue name="NOTIONAL_BELOW_MINIMUM">30</validValue>
            <validValue name="NOTIONAL_ABOVE_MAXIMUM">31</validValue>
            <validValue name="POSITION_LIMIT">32</validValue>
            <validValue name="ORDER_RATE">33</validValue>
            <validValue name="ATTEMPTS_EXHAUSTED">34</validValue>
            <validValue name="TOO_MANY_PROPOSALS">35</validValue>
            <validValue name="DUPLICATE_BOOKING">36</validValue>
            <validValue name="INSTRUMENT_CLOSED">37</validValue>
            <validValue name="PRICE_BAND">38</validValue>
            <validValue name="POSITION_SIDE">39</validValue>
            <validValue name="REDUCING">40</validValue>
            <validValue name="UNKNOWN_SCOPE">41</validValue>
            <validValue name="INVALID_LIST">42</validValue>
            <validValue name="LIST_ENDED">43</validValue>
            <validValue name="EXPIRY_PASSED">44</validValue>
            <validValue name="TRIGGER_PRICE">45</validValue>
            <validValue name="REDUCE_ONLY">46</validValue>
            <validValue name="SELF_TRADE">47</validValue>
            <validValue name="DUPLICATE_ORDER">48</validValue>
            <validValue name="OPEN_ORDERS">49</validValue>
            <validValue name="CANCEL_RATE">50</validValue>
            <validValue name="GROSS_EXPOSURE">51</validValue>
            <validValue name="NET_EXPOSURE">52</validValue>
            <validValue name="STALE_VALUATION">53</validValue>
            <validValue name="BALANCE">54</validValue>
            <validValue name="MARGIN">55</validValue>
            <validValue name="LIQUIDATION_DISTANCE">56</validValue>
            <validValue name="FUNDS">57</validValue>
            <validValue name="SECOND_PERSON">58</validValue>
            <validValue name="SAME_PERSON">59</validValue>
            <validValue name="UNKNOWN_CHANGE">60</validValue>
            <validValue name="NUMBER_TAKEN">61</validValue>
            <validValue name="NUMBER_FORGOTTEN">62</validValue>
            <validValue name="OTHER_TARGET">63</validValue>
            <validValue name="LEVEL_UNKNOWN">64</validValue>
            <validValue name="PRICES_NOT_LIVE">65</validValue>
            <validValue name="MARGIN_UNKNOWN">66</validValue>
            <validValue name="LIMIT_NOT_APPLICABLE">67</validValue>
            <validValue name="MIXED_ASSETS">68</validValue>
            <validValue name="SEND_DEADLINE">69</validValue>
            <validValue name="GATEWAY_FAILOVER">70</validValue>
            <validValue name="VENUE_UNREACHABLE">71</validValue>
            <validValue name="VENUE_RATE_LIMIT">72</validValue>
            <validValue name="GATEWAY_BLOCKED">73</validValue>
            <validValue name="NO_BUDGET">74</validValue>
            <validValue name="FIRM_EXPOSURE">75</validValue>
            <validValue name="FIRM_LOSS">76</validValue>
            <validValue name="UNOWNED_POSITION">77</validValue>
            <validValue name="OPPOSITE_POSITION">78</validValue>
            <validValue name="SIGNAL_DUPLICATE">79</validValue>
            <validValue name="SIGNAL_REORDERED">80</validValue>
            <validValue name="SIGNAL_LATE">81</validValue>
            <validValue name="SIGNAL_IN_FUTURE">82</validValue>
            <validValue name="SIGNAL_TOO_LARGE">83</validValue>
            <validValue name="SIGNAL_UNPROTECTED">84</validValue>
            <validValue name="SHARED_BACKSTOP">85</validValue>
            <validValue name="DELISTING">86</validValue>
            <validValue name="LEVERAGE_PENDING">87</validValue>
            <validValue name="LEVERAGE_DIFFERS">88</validValue>
            <validValue name="LEVERAGE_LIMIT">89</validValue>
            <validValue name="RETIRED">90</validValue>
            <validValue name="IN_USE">91</validValue>
            <validValue name="TRADE_ENDED">92</validValue>
            <validValue name="HEDGE_BLOCKED">93</validValue>
            <validValue name="HEDGED_LEG">94</validValue>
            <validValue name="DIFFERENT_ASSETS">95</validValue>
        </enum>
        <enum name="StateCause" encodingType="uint8" description="Why a trading state changed.">
            <validValue name="COMMAND">1</validValue>
            <validValue name="DIFFERENCE">2</validValue>
            <validValue name="EXCHANGE_MADE_FILL">3</validValue>
            <validValue name="LEDGER_FULL">4</validValue>
            <validValue name="DAILY_LOSS">5</validValue>
            <validValue name="DRAWDOWN">6</validValue>
            <validValue name="REPEATED_EXECUTIONS">7</validValue>
            <validValue name="GATE_CLOSED">8</validValue>
            <validValue name="LOG_LOSS">9</validValue>
            <validValue name="SEND_JOURNAL_LOSS">10</validValue>
            <validValue name="BACKSTOP_MISSING">11</validValue>
            <validValue name="PASS_LIMIT">12</validValue>
        </enum>
        <enum name="AnomalyKind" encodingType="uint8" description="Something that should not happen and was dealt with.">
            <validValue name="IMPOSSIBLE_TRANSITION" description="first: state, second: execution kind">1</validValue>
            <validValue name="FILL_OF_UNKNOWN_ORDER" description="Counted in the position. first: trade, second: lots">2</validValue>
            <validValue name="LATE_FILL" description="After a final state. Counted. first: trade, second: lots">3</validValue>
            <validValue name="OVERFILL" description="More than was ordered. Counted. first: trade, second: lots too many">4</validValue>
            <validValue name="STRATEGY_FAULT" description="first: strategy">5</validValue>
            <validValue name="POSITION_OVERFLOW" description="The shard is killed. first: trade">6</validValue>
            <validValue name="EXCHANGE_MADE_FILL" description="Counted; the shard is killed but after a settlement. first: trade, second: origin">7</validValue>
            <validValue name="BOOKING_OVERFLOW" description="Not counted; the account's shards are killed. first: transaction, second: amount">8</validValue>
            <validValue name="UNKNOWN_OPEN_ORDER" description="On the venue's book, and nobody here works it. first: venue order, second: state of the order it is named after, 0 is none">9</validValue>
            <validValue name="BOT_OFFLINE" description="Its heartbeat stopped; its limit orders are cancelled. first: strategy">10</validValue>
            <validValue name="STALE_SIGNAL" description="A bot's decision was too old to trade. first: strategy, second: its age in nanoseconds">11</validValue>
            <validValue name="CALCULATION_FAILED" description="The first of consecutive failures. first: strategy, second: CalculationStatus">12</validValue>
            <validValue name="BUDGET_EXPIRED" description="first: the serial number of the last grant">13</validValue>
        </enum>
        <enum name="DataNeed" encodingType="uint8" description="The market data of an instrument that the cell uses.">
            <validValue name="NONE">0</validValue>
            <validValue name="PRICES" description="Every change of the bid, ask, last and mark price, and the traded volume.">1</validValue>
            <validValue name="ALL" description="Every quote and trade, and the depth.">2</validValue>
            <validValue name="TICKS" description="Every quote and trade, without the depth.">3</validValue>
        </enum>
    </types>

    <!-- Answers -->

    <sbe:message name="InputAck" id="1" description="The input was carried out, and every input of the source before it is applied. Said where it was asked for, and whenever the input comes again.">
        <field name="sourceId" id="1" type="SourceId"/>
        <field name="sequence" id="2" type="Sequence"/>
    </sbe:message>

    <sbe:message name="InputRejected" id="2" description="The input was not carried out, and there is no ack of it. Except after a gap its number is used up, and every input before it is applied. Said again when the input comes again, for the last 64 of a source.">
        <field name="sourceId" id="1" type="SourceId"/>
        <field name="sequence" id="2" type="Sequence" description="Of the input; after SEQUENCE_GAP the last one applied."/>
        <field name="reason" id="3" type="RejectReason"/>
        <field name="changeId" id="4" type="ChangeId" description="Where the reason is SECOND_PERSON: what waits for one. 0 is none."/>
    </sbe:message>

    <sbe:message name="InstrumentInfo" id="3" description="How to speak of an instrument in whole numbers.">
        <field name="instrumentId" id="1" type="InstrumentId"/>
        <field name="venue" id="2" type="Venue"/>
        <field name="priceExponent" id="3" type="Exponent"/>
        <field name="quantityExponent" id="4" type="Exponent"/>
        <field name="symbol" id="5" type="Symbol"/>
    </sbe:message>

    <sbe:message name="SourceWelcome" id="4" description="The answer to a hello: where the source's numbers stand. It answers no input.">
        <field name="sourceId" id="1" type="SourceId"/>
        <field name="lastSequence" id="2" type="Sequence" description="Of the last input applied; 0 before the first."/>
    </sbe:message>

    <sbe:message name="ShardInfo" id="5" description="What there is: a shard, and how to speak of it in whole numbers.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="instrumentId" id="3" type="InstrumentId"/>
        <field name="venue" id="4" type="Venue"/>
        <field name="positionSide" id="5" type="PositionSide"/>
        <field name="priceExponent" id="6" type="Exponent"/>
        <field name="quantityExponent" id="7" type="Exponent"/>
        <field name="symbol" id="8" type="Symbol"/>
        <field name="baseAsset" id="9" type="Asset"/>
        <field name="quoteAsset" id="10" type="Asset"/>
    </sbe:message>

    <sbe:message name="ContractInfo" id="17" description="Precedes the ShardInfo of an instrument whose quantities are contracts.">
        <field name="instrumentId" id="1" type="InstrumentId"/>
        <field name="contractUnits" id="2" type="Units" description="What a quantity of 1 stands for: of the base asset, or of the quote asset where inverse."/>
        <field name="settleAsset" id="3" type="Asset"/>
    </sbe:message>

    <sbe:message name="StrategyInfo" id="6" description="What there is: a strategy.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="otherShardId" id="3" type="ShardId" description="65535 is none."/>
        <field name="state" id="4" type="StrategyState"/>
        <field name="kind" id="5" type="Name"/>
        <field name="name" id="6" type="Name"/>
    </sbe:message>

    <sbe:message name="DirectoryEnd" id="7" description="That was all there is: any of it may get lost, and then the counts tell.">
        <field name="shardCount" id="1" type="Count"/>
        <field name="strategyCount" id="2" type="Count"/>
        <field name="level" id="3" type="Level" description="In force."/>
        <field name="knownLevel" id="4" type="Level" description="The newest that every member's build knows."/>
    </sbe:message>

    <sbe:message name="ParameterInfo" id="8" description="A strategy's parameter.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="index" id="2" type="uint16" description="From 0, in the order that the strategy declares them."/>
        <field name="count" id="3" type="uint16" description="Of all of them."/>
        <field name="value" id="4" type="int64"/>
        <field name="standard" id="5" type="int64"/>
        <field name="min" id="6" type="int64"/>
        <field name="max" id="7" type="int64"/>
        <field name="name" id="8" type="Name"/>
    </sbe:message>

    <sbe:message name="OrdersOpened" id="9" description="The numbers of an operator's orders, where their input asked for it.">
        <field name="sourceId" id="1" type="SourceId"/>
        <field name="sequence" id="2" type="Sequence" description="Of the input."/>
        <field name="firstOrderId" id="3" type="OrderId" description="Of the first leg; the others follow it."/>
    </sbe:message>

    <sbe:message name="ScopeInfo" id="50" description="Response to RiskStatusQuery: a scope that is restricted or has limits.">
        <field name="scopeKind" id="1" type="Scope"/>
        <field name="scopeId" id="2" type="ScopeId"/>
        <field name="state" id="3" type="TradingState"/>
        <field name="cause" id="4" type="StateCause" description="The null value if the scope is active or the cause was not recorded."/>
        <field name="nonLiveOrigin" id="6" type="MarketOrigin" description="Of a live shard whose prices are not the exchange's; otherwise the null value."/>
        <group name="limits" id="5" dimensionType="groupSizeEncoding" description="The limits that are set.">
            <field name="limitKind" id="1" type="RiskLimit"/>
            <field name="value" id="2" type="int64" description="-1 is none."/>
        </group>
    </sbe:message>

    <sbe:message name="ChangeInfo" id="51" description="Response to RiskStatusQuery: a change that awaits approval.">
        <field name="changeId" id="1" type="ChangeId"/>
        <field name="kind" id="2" type="ChangeKind"/>
        <field name="scopeKind" id="3" type="Scope"/>
        <field name="scopeId" id="4" type="ScopeId"/>
        <field name="state" id="5" type="TradingState" description="The requested state; the null value for other kinds."/>
        <field name="amountUnits" id="6" type="Units" description="The amount of a change that names an asset, otherwise 0."/>
        <field name="asset" id="7" type="Asset"/>
        <field name="person" id="8" type="Name" description="Who requested it."/>
        <group name="limits" id="9" dimensionType="groupSizeEncoding" description="The requested limits.">
            <field name="limitKind" id="1" type="RiskLimit"/>
            <field name="value" id="2" type="int64" description="-1 is none."/>
        </group>
    </sbe:message>

    <sbe:message name="TermsChangeInfo" id="120" description="Precedes the ChangeInfo of a change of margin terms or of the reporting asset.">
        <field name="changeId" id="1" type="ChangeId"/>
        <field name="valueCount" id="2" type="Count" description="In all messages of this change."/>
        <group name="values" id="3" dimensionType="groupSizeEncoding" description="Margin mode and leverage; instrument id, then floor, rate and deduction of each bracket; or asset id.">
            <field name="value" id="1" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="RiskStatusEnd" id="52" description="Ends the response to RiskStatusQuery. The counts reveal lost messages.">
        <field name="scopeCount" id="1" type="Count"/>
        <field name="changeCount" id="2" type="Count"/>
        <field name="lowDiskSpace" id="3" type="uint8" description="1 while full disks restrict all trading to reducing orders."/>
    </sbe:message>

    <sbe:message name="LeaseGranted" id="10" description="The session acts for the account. One LeaseShard per shard and one LeaseOrder per open attempt follow.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="gatewayId" id="2" type="GatewayId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="expiresNs" id="4" type="TimeNs" description="On the log's clock."/>
        <field name="shardCount" id="5" type="uint16"/>
        <field name="orderCount" id="6" type="uint32"/>
    </sbe:message>

    <sbe:message name="LeaseOrderIds" id="85" description="Precedes LeaseGranted if the request described a send journal.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="epoch" id="2" type="Epoch"/>
        <field name="highestOrderId" id="3" type="OrderId" description="No order of this log with a higher id can be at the venue before the holder sends it."/>
    </sbe:message>

    <sbe:message name="LeaseBudget" id="87" description="The cell's budget, for the pre-trade check of a lease holder. It follows each grant of a lease or budget, and each renewal.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="expiresNs" id="2" type="TimeNs" description="0 if the budget does not include the account; the largest value if the cell needs no budget."/>
        <group name="lines" id="3" dimensionType="groupSizeEncoding" description="The limits on exposure.">
            <field name="kind" id="1" type="BudgetKind"/>
            <field name="name" id="2" type="Asset"/>
            <field name="venues" id="3" type="Venues"/>
            <field name="maxUnits" id="4" type="Units" description="The cell's share, plus what its accounts hold beyond its positions."/>
            <field name="priceUnits" id="5" type="Units"/>
        </group>
    </sbe:message>

    <sbe:message name="RecoveryInfo" id="86" description="Part of the response to RiskStatusQuery while everything is halted for LOG_LOSS or SEND_JOURNAL_LOSS: what gateways have reported since, for each account.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="fills" id="2" type="Count"/>
        <field name="unknownOpenOrders" id="3" type="Count" description="Reports of open orders that the engine does not work."/>
        <field name="isCompared" id="4" type="uint8" description="1 once a balance or position was compared with the ledger."/>
    </sbe:message>

    <sbe:message name="LeaseShard" id="11" description="What the holder must know of a shard: how to speak of it, and where to pick up its fills. Behind the grant, again for each shard that is defined while the lease is held, and for all when the holder missed something.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="instrumentId" id="3" type="InstrumentId"/>
        <field name="venue" id="4" type="Venue"/>
        <field name="priceExponent" id="5" type="Exponent"/>
        <field name="quantityExponent" id="6" type="Exponent"/>
        <field name="epoch" id="7" type="Epoch"/>
        <field name="lastTradeId" id="8" type="TradeId" description="Its trades up to this one need not be read. Of those behind it some were applied, and will be known when they are told again. At a venue whose trade ids do not rise, a venue time in nanoseconds."/>
        <field name="positionSide" id="9" type="PositionSide"/>
        <field name="symbol" id="10" type="Symbol"/>
        <field name="baseAsset" id="11" type="Asset"/>
        <field name="quoteAsset" id="12" type="Asset"/>
        <field name="settleAsset" id="13" type="Asset"/>
    </sbe:message>

    <sbe:message name="LeaseRenewed" id="12" description="The lease goes on.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="epoch" id="2" type="Epoch"/>
        <field name="expiresNs" id="3" type="TimeNs"/>
        <field name="lastSequence" id="4" type="Sequence" description="Of the newest entry that is not settled, 0 is none: whoever has less has missed something."/>
        <field name="shardCount" id="5" type="uint16" description="Of the account: whoever knows fewer was not told of one."/>
    </sbe:message>

    <sbe:message name="RenewalRequested" id="19" description="New entries are withheld until the holder renews. A gateway that ignores this gets them with its next regular renewal.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="epoch" id="2" type="Epoch"/>
    </sbe:message>

    <sbe:message name="LeaseRefused" id="13" description="Another gateway holds it: ask again when it expires.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="holderGatewayId" id="2" type="GatewayId"/>
        <field name="epoch" id="3" type="Epoch"/>
        <field name="expiresNs" id="4" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="LeaseOrder" id="14" description="An attempt that the engine believes to be on the venue's book: the holder finds out.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="attempt" id="3" type="Attempt"/>
        <field name="epoch" id="4" type="Epoch"/>
        <field name="orderId" id="5" type="OrderId"/>
        <field name="filledLots" id="6" type="Lots"/>
    </sbe:message>

    <sbe:message name="PlaceOrder" id="20" description="Outbox entry: send this attempt, once, before its deadline.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="attempt" id="3" type="Attempt"/>
        <field name="side" id="4" type="Side"/>
        <field name="orderType" id="5" type="OrderType"/>
        <field name="timeInForce" id="6" type="TimeInForce"/>
        <field name="flags" id="7" type="OrderFlags"/>
        <field name="sequence" id="8" type="Sequence"/>
        <field name="previousSequence" id="9" type="Sequence"/>
        <field name="epoch" id="10" type="Epoch"/>
        <field name="orderId" id="11" type="OrderId"/>
        <field name="priceTicks" id="12" type="Ticks"/>
        <field name="quantityLots" id="13" type="Lots"/>
        <field name="committedTimeNs" id="14" type="TimeNs" description="To be signed: with the receive window it lets the venue refuse a late one."/>
        <field name="deadlineNs" id="15" type="TimeNs"/>
        <field name="causeTimeNs" id="16" type="TimeNs" description="Receive time of the market data that led to it; 0 is none."/>
    </sbe:message>

    <sbe:message name="CancelAttempt" id="21" description="Outbox entry: cancel; may be repeated freely.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="attempt" id="3" type="Attempt"/>
        <field name="sequence" id="4" type="Sequence"/>
        <field name="previousSequence" id="5" type="Sequence"/>
        <field name="epoch" id="6" type="Epoch"/>
        <field name="orderId" id="7" type="OrderId"/>
    </sbe:message>

    <sbe:message name="ResolveOrder" id="22" description="Outbox entry: an earlier epoch may have sent this. Find out; never send it.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="attempt" id="3" type="Attempt"/>
        <field name="placedByGatewayId" id="4" type="GatewayId" description="Whose journal knows."/>
        <field name="sequence" id="5" type="Sequence"/>
        <field name="previousSequence" id="6" type="Sequence"/>
        <field name="epoch" id="7" type="Epoch" description="The holder's."/>
        <field name="placedEpoch" id="8" type="Epoch" description="The one it was placed in."/>
        <field name="orderId" id="9" type="OrderId"/>
        <field name="committedTimeNs" id="10" type="TimeNs"/>
        <field name="deadlineNs" id="11" type="TimeNs" description="After it the venue refuses it: absence can be proven."/>
    </sbe:message>

    <!-- Events -->

    <sbe:message name="OrderChanged" id="30" description="A synthetic order, after a change.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="side" id="3" type="Side"/>
        <field name="state" id="4" type="OrderState"/>
        <field name="reason" id="5" type="RejectReason" description="Why it ended without filling, where the engine decided it."/>
        <field name="attempt" id="6" type="Attempt" description="The latest."/>
        <field name="orderId" id="7" type="OrderId"/>
        <field name="priceTicks" id="8" type="Ticks"/>
        <field name="quantityLots" id="9" type="Lots"/>
        <field name="filledLots" id="10" type="Lots"/>
    </sbe:message>

    <sbe:message name="AttemptChanged" id="31" description="An attempt, after a change.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="attempt" id="2" type="Attempt"/>
        <field name="state" id="3" type="OrderState"/>
        <field name="orderId" id="4" type="OrderId"/>
        <field name="filledLots" id="5" type="Lots"/>
        <field name="venueOrderId" id="6" type="VenueOrderId"/>
        <field name="venueCode" id="7" type="VenueCode"/>
        <field name="placeRequest" id="8" type="RequestState"/>
        <field name="cancelRequest" id="9" type="RequestState"/>
    </sbe:message>

    <sbe:message name="FillApplied" id="32" description="A fill, once, with its whole lots. The PositionChanged that follows includes any fraction of a lot.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="attempt" id="2" type="Attempt"/>
        <field name="side" id="3" type="Side"/>
        <field name="liquidity" id="4" type="Liquidity"/>
        <field name="orderId" id="5" type="OrderId"/>
        <field name="tradeId" id="6" type="TradeId"/>
        <field name="priceTicks" id="7" type="Ticks"/>
        <field name="quantityLots" id="8" type="Lots"/>
        <field name="feeUnits" id="9" type="Units"/>
        <field name="feeAssetId" id="10" type="AssetId"/>
        <field name="fillOrigin" id="11" type="FillOrigin"/>
    </sbe:message>

    <sbe:message name="PositionChanged" id="33" description="A shard's position after a fill.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="positionLots" id="2" type="Lots" description="Negative is short. Whole lots: a fee in the base asset may leave a fraction."/>
        <field name="positionUnits" id="3" type="Units" description="The same exactly: of the base asset, or of the quote asset where inverse."/>
        <field name="costUnits" id="4" type="Units" description="What the open position cost, in the settlement asset: cost / position is its average price."/>
        <field name="realisedUnits" id="5" type="Units" description="Profit of what was closed, before fees and funding."/>
        <field name="feesUnits" id="6" type="Units" description="Paid in the settlement asset."/>
        <field name="fundingUnits" id="7" type="Units" description="Received; negative was paid."/>
    </sbe:message>

    <sbe:message name="ProposalRejected" id="34" description="Risk said no to a strategy's or an operator's proposal.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="side" id="3" type="Side"/>
        <field name="reason" id="4" type="RejectReason"/>
        <field name="orderId" id="5" type="OrderId"/>
        <field name="priceTicks" id="6" type="Ticks"/>
        <field name="quantityLots" id="7" type="Lots"/>
    </sbe:message>

    <sbe:message name="StrategyChanged" id="35" description="A strategy's state.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="state" id="2" type="StrategyState"/>
    </sbe:message>

    <sbe:message name="ParameterChanged" id="36" description="A strategy's parameter.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="parameterIndex" id="2" type="uint16"/>
        <field name="oldValue" id="3" type="int64"/>
        <field name="newValue" id="4" type="int64"/>
    </sbe:message>

    <sbe:message name="TradingStateChanged" id="37" description="What may be done within a scope.">
        <field name="scopeKind" id="1" type="Scope"/>
        <field name="scopeId" id="2" type="ScopeId"/>
        <field name="state" id="3" type="TradingState"/>
        <field name="cause" id="4" type="StateCause"/>
    </sbe:message>

    <sbe:message name="FeedChanged" id="38" description="What is known of an instrument's market.">
        <field name="instrumentId" id="1" type="InstrumentId"/>
        <field name="state" id="2" type="FeedState"/>
    </sbe:message>

    <sbe:message name="LeaseChanged" id="39" description="Who acts for an account.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="gatewayId" id="2" type="GatewayId" description="65535 is nobody."/>
        <field name="epoch" id="3" type="Epoch"/>
    </sbe:message>

    <sbe:message name="Anomaly" id="40" description="Something that should not happen and was dealt with.">
        <field name="kind" id="1" type="AnomalyKind"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="orderId" id="3" type="OrderId"/>
        <field name="first" id="4" type="int64" description="See the kind."/>
        <field name="second" id="5" type="int64" description="See the kind."/>
    </sbe:message>

    <sbe:message name="Posted" id="42" description="A group of postings of the ledger: all of it or nothing; sums to zero for each asset.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="reason" id="2" type="PostingReason"/>
        <field name="reference" id="3" type="int64" description="See the reason."/>
        <group name="postings" id="4" dimensionType="groupSizeEncoding">
            <field name="kind" id="1" type="LedgerKind"/>
            <field name="assetId" id="2" type="AssetId"/>
            <field name="ownerId" id="3" type="uint16" description="An account where the kind is one of an account's, otherwise a shard."/>
            <field name="amountUnits" id="4" type="Units" description="Positive is a debit."/>
        </group>
    </sbe:message>

    <sbe:message name="DifferenceFound" id="43" description="The venue says otherwise than the ledger; the shards it concerns are killed, and nothing is booked to make it fit.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="shardId" id="2" type="ShardId" description="Of a position; 65535 where it is a balance."/>
        <field name="assetId" id="3" type="AssetId" description="Of a balance, or the asset that the position counts in."/>
        <field name="ledgerUnits" id="4" type="Units"/>
        <field name="venueUnits" id="5" type="Units"/>
    </sbe:message>

    <sbe:message name="LedgerChangeProposed" id="60" description="Details of a pending correction or tolerance. An event after ChangeProposed, and an answer to LedgerQuery.">
        <field name="changeId" id="1" type="ChangeId"/>
        <field name="kind" id="2" type="ChangeKind" description="CORRECTION or TOLERANCE."/>
        <field name="accountId" id="3" type="AccountId"/>
        <field name="shardId" id="4" type="ShardId" description="Of a position; 65535 for a wallet."/>
        <field name="amount" id="5" type="int64" description="Units of a wallet or tolerance, lots of a position."/>
        <field name="priceTicks" id="6" type="Ticks" description="Of a position."/>
        <field name="asset" id="7" type="Asset"/>
        <field name="person" id="8" type="Name"/>
        <field name="reason" id="9" type="Reason"/>
    </sbe:message>

    <sbe:message name="ToleranceChanged" id="61" description="How much one wallet may differ from the venue.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="oldUnits" id="2" type="Units"/>
        <field name="newUnits" id="3" type="Units"/>
        <field name="asset" id="4" type="Asset"/>
    </sbe:message>

    <sbe:message name="BalanceInfo" id="62" description="An answer to LedgerQuery: one wallet or derivative position.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="shardId" id="2" type="ShardId" description="Of a position; 65535 for a wallet."/>
        <field name="amount" id="3" type="int64" description="In the ledger: units of a wallet, lots of a position."/>
        <field name="wraps" id="4" type="Wraps"/>
        <field name="difference" id="5" type="int64" description="Venue less ledger at the last comparison, less later corrections; in the unit of the amount."/>
        <field name="toleranceUnits" id="6" type="Units"/>
        <field name="isCompared" id="7" type="uint8" description="0 for a wallet without an opening balance."/>
        <field name="isDifferenceExact" id="8" type="uint8" description="0 where the account was trading during the comparison."/>
        <field name="asset" id="9" type="Asset"/>
    </sbe:message>

    <sbe:message name="LedgerEnd" id="63" description="The last answer to LedgerQuery. Answers may be lost, which the count reveals.">
        <field name="count" id="1" type="Count"/>
    </sbe:message>

    <sbe:message name="ChangeProposed" id="44" description="A change that waits for a second person.">
        <field name="changeId" id="1" type="ChangeId"/>
        <field name="kind" id="2" type="ChangeKind"/>
        <field name="scopeKind" id="3" type="Scope"/>
        <field name="scopeId" id="4" type="ScopeId"/>
        <field name="value" id="5" type="int64" description="The new state, the new value or the amount; 0 for other kinds."/>
        <field name="person" id="6" type="Name" description="Who asked for it."/>
    </sbe:message>

    <sbe:message name="ChangeResolved" id="45" description="A pending change was made, or dropped.">
        <field name="changeId" id="1" type="ChangeId"/>
        <field name="approved" id="2" type="uint8"/>
        <field name="person" id="3" type="Name" description="Who decided."/>
    </sbe:message>

    <sbe:message name="RiskLimitChanged" id="46" description="A limit of a scope.">
        <field name="scopeKind" id="1" type="Scope"/>
        <field name="scopeId" id="2" type="ScopeId"/>
        <field name="limitKind" id="3" type="RiskLimit"/>
        <field name="oldValue" id="4" type="int64" description="-1 is none."/>
        <field name="newValue" id="5" type="int64" description="-1 is none."/>
    </sbe:message>

    <sbe:message name="LevelChanged" id="47" description="From here on the engine decides as this level says.">
        <field name="level" id="1" type="Level"/>
    </sbe:message>

    <sbe:message name="MarketOriginChanged" id="53" description="Where the prices of an instrument come from.">
        <field name="instrumentId" id="1" type="InstrumentId"/>
        <field name="marketOrigin" id="2" type="MarketOrigin"/>
    </sbe:message>

    <sbe:message name="EnvironmentChanged" id="54" description="Where the orders of an account go.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="environment" id="2" type="VenueEnvironment"/>
    </sbe:message>

    <sbe:message name="Checkpoint" id="41" description="The hash chain here; members compare it.">
        <field name="index" id="1" type="Count"/>
        <field name="position" id="2" type="Position"/>
        <field name="digest" id="3" type="Hash" description="Of the state that events do not cover: books and positions."/>
    </sbe:message>

    <sbe:message name="OpenAttemptsInfo" id="65" description="Response to OpenAttemptsQuery.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="gatewayId" id="2" type="GatewayId" description="The lease holder; 65535 is none."/>
        <field name="count" id="3" type="uint32"/>
    </sbe:message>

    <sbe:message name="ShardStatusInfo" id="15" description="Response to ShardStatusQuery.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="positionLots" id="2" type="Lots"/>
        <field name="quantityStepLots" id="3" type="Lots"/>
        <field name="maxQuantityLots" id="4" type="Lots"/>
        <field name="marketStepLots" id="5" type="Lots" description="0 is none."/>
        <field name="marketMaxLots" id="6" type="Lots" description="0 is none."/>
        <field name="bidTicks" id="7" type="Ticks"/>
        <field name="askTicks" id="8" type="Ticks"/>
        <field name="settleAsset" id="9" type="Asset"/>
        <field name="reportingAsset" id="10" type="Asset" description="Empty if it is not set."/>
    </sbe:message>

    <sbe:message name="BlockedLegInfo" id="18" description="Begins the response to PositionsQuery: a leg of a hedged position that cannot trade.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="reason" id="3" type="RejectReason"/>
    </sbe:message>

    <sbe:message name="HedgedLegsInfo" id="23" description="Precedes the positions in the response to PositionsQuery, from behaviour level 11: the legs of an open hedged position.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="firstShardId" id="2" type="ShardId"/>
        <field name="secondShardId" id="3" type="ShardId"/>
        <field name="isBalanced" id="4" type="uint8" description="1 or 0."/>
    </sbe:message>

    <sbe:message name="OwnedPositionInfo" id="95" description="Response to PositionsQuery: one owner's position on a shard, and its stop.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="positionLots" id="3" type="Lots"/>
        <field name="stopTicks" id="4" type="Ticks" description="0 is none."/>
        <field name="stopState" id="5" type="uint8" description="The ordinal of the engine's StopState."/>
        <field name="hasStalePrices" id="6" type="uint8" description="1 or 0."/>
        <field name="backstopState" id="7" type="uint8" description="The ordinal of the engine's BackstopState."/>
        <field name="backstopTicks" id="8" type="Ticks" description="The trigger that the venue has confirmed; 0 is none."/>
        <field name="backstopLots" id="9" type="Lots"/>
        <field name="hasKillFile" id="10" type="uint8" description="1 if a gateway's kill file blocks the shard's orders, otherwise 0."/>
    </sbe:message>

    <sbe:message name="PositionsEnd" id="96" description="Ends the response to PositionsQuery.">
        <field name="count" id="1" type="int32"/>
    </sbe:message>

    <sbe:message name="PortfolioLegInfo" id="16" description="Response to PortfolioQuery: the strategy's own position, exits and bars on one shard.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="unitsPerLot" id="3" type="Units" description="Of the base asset."/>
        <field name="positionLots" id="4" type="Lots"/>
        <field name="pnlUnits" id="5" type="Units" description="Realised and unrealised, after fees and funding."/>
        <field name="stopTicks" id="6" type="Ticks" description="0 is none."/>
        <field name="takeTicks" id="7" type="Ticks" description="0 is none."/>
        <field name="trailingPpm" id="8" type="PartsPerMillion" description="0 is none."/>
        <group name="timeframes" id="9" dimensionType="groupSizeEncoding" description="The longest first.">
            <field name="lengthNs" id="1" type="DurationNs"/>
            <field name="openNs" id="2" type="TimeNs" description="When the bar that is being built opened."/>
            <field name="warmupBars" id="3" type="int32"/>
            <field name="keptBars" id="4" type="int32" description="The most that are kept."/>
            <field name="closedBars" id="5" type="int32"/>
        </group>
    </sbe:message>

    <!-- Bots and calculations -->

    <sbe:message name="BotLeaseChanged" id="90" description="Event: a bot came online or went offline.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="epoch" id="2" type="Epoch"/>
        <field name="isOnline" id="3" type="uint8" description="1 or 0."/>
    </sbe:message>

    <sbe:message name="BotLeaseInfo" id="91" description="Response to BotClaim and BotDecision.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="epoch" id="2" type="Epoch"/>
        <field name="writerId" id="3" type="WriterId" description="Of the process that holds this epoch."/>
        <field name="sequence" id="4" type="Sequence" description="The last message of this epoch that was applied."/>
        <field name="position" id="5" type="Position" description="The bot resumes after it."/>
        <field name="checkpointBytes" id="6" type="int32"/>
        <field name="isOnline" id="7" type="uint8" description="1 or 0."/>
    </sbe:message>

    <sbe:message name="BotCheckpointInfo" id="92" description="Response to BotClaim: a part of the checkpoint.">
        <field name="firstWord" id="1" type="int32"/>
        <group name="checkpoint" id="2" dimensionType="groupSizeEncoding">
            <field name="word" id="1" type="int64" description="Eight bytes, little-endian."/>
        </group>
    </sbe:message>

    <sbe:message name="CalculationRequested" id="93" description="Event: a strategy requests a calculation from the workers that follow the log.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="calculationIndex" id="2" type="uint16"/>
        <field name="requestId" id="3" type="int64" description="Rises with each request of a strategy."/>
        <field name="shardId" id="4" type="ShardId" description="65535 for the whole portfolio."/>
        <field name="timeNs" id="5" type="TimeNs"/>
        <field name="deadlineNs" id="6" type="TimeNs"/>
        <field name="name" id="7" type="Name"/>
        <group name="inputs" id="8" dimensionType="groupSizeEncoding">
            <field name="value" id="1" type="DoubleBits"/>
        </group>
    </sbe:message>

    <sbe:message name="MarketDataNeeds" id="130" description="From the leader to each feed, once a second. It is not part of the hash chain.">
        <field name="logTimeNs" id="1" type="TimeNs"/>
        <field name="mandatory" id="2" type="uint8" description="1 on nearly full disks, when it overrides the feed's setting."/>
        <group name="instruments" id="3" dimensionType="groupSizeEncoding">
            <field name="instrumentId" id="1" type="InstrumentId"/>
            <field name="need" id="2" type="DataNeed"/>
            <field name="barSeconds" id="3" type="uint8" description="All bars close at multiples of this. 0 forbids merging trades."/>
        </group>
    </sbe:message>

    <sbe:message name="CalculationEnded" id="94" description="Event: the outcome of a request.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="calculationIndex" id="2" type="uint16"/>
        <field name="requestId" id="3" type="int64"/>
        <field name="shardId" id="4" type="ShardId"/>
        <field name="status" id="5" type="CalculationStatus"/>
        <field name="elapsedNs" id="6" type="DurationNs" description="Since the request, by the log's time."/>
        <field name="name" id="7" type="Name"/>
    </sbe:message>

    <sbe:message name="LeaseBookmark" id="88" description="How far the log has an account's history. It precedes LeaseGranted.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="epoch" id="2" type="Epoch"/>
        <field name="sinceNs" id="3" type="TimeNs" description="The first comparison."/>
        <field name="comparedNs" id="4" type="TimeNs" description="The latest comparison."/>
        <field name="fillsNs" id="5" type="TimeNs" description="The same; 0 if a shard was added since."/>
        <field name="bookedNs" id="6" type="TimeNs" description="The venue's time of the latest funding payment or transfer."/>
        <field name="isRecovering" id="8" type="uint8" description="1 while the cell recovers from a loss of log records."/>
        <group name="transfers" id="7" dimensionType="groupSizeEncoding" description="The latest transfers, oldest first.">
            <field name="transactionId" id="1" type="TransactionId"/>
            <field name="amountUnits" id="2" type="Units"/>
            <field name="venueTimeNs" id="3" type="TimeNs"/>
            <field name="asset" id="4" type="Asset"/>
        </group>
    </sbe:message>

    <sbe:message name="LeaseLeverage" id="89" description="A shard's requested margin settings. It follows each grant, and each renewal while it is pending.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="epoch" id="2" type="Epoch"/>
        <field name="shardId" id="3" type="ShardId"/>
        <field name="requestId" id="4" type="int64"/>
        <field name="marginMode" id="5" type="MarginMode"/>
        <field name="leverage" id="6" type="uint16"/>
        <field name="isPending" id="7" type="uint8" description="1: set them at the venue. 0: only name the mode in orders that need it."/>
    </sbe:message>

    <sbe:message name="MarginInfo" id="97" description="Response to MarginQuery.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="marginMode" id="2" type="MarginMode"/>
        <field name="leverage" id="3" type="uint16" description="0 is unknown."/>
        <field name="wantedMode" id="4" type="MarginMode"/>
        <field name="wantedLeverage" id="5" type="uint16" description="0 if none was requested."/>
        <field name="isPending" id="6" type="uint8"/>
        <field name="venueCode" id="7" type="VenueCode"/>
        <field name="liquidationTicks" id="8" type="Ticks" description="0 is none or unknown."/>
    </sbe:message>
</sbe:messageSchema>
