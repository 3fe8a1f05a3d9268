<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--
  A snapshot: the whole state of the engine between two inputs.

      SnapshotBegin  row …  row  SnapshotEnd

  Rows stand in one canonical order: by kind as below, and within a kind by number, or in the order that the
  engine itself keeps (orders as they were opened or ended, outbox entries as they were numbered). So all members
  write the same bytes at the same position. SnapshotEnd counts the rows and has their checksum; a snapshot
  without it, or that does not match it, is not loaded and the node stops.

  Several messages may share a fragment, one behind the other.
-->
<sbe:messageSchema xmlns:sbe="http://fixprotocol.io/2016/sbe"
                   xmlns:xi="http://www.w3.org/2001/XInclude"
                   package="io.lockstep.codecs.snapshot" id="1103" version="4" semanticVersion="1.3"
                   description="The engine's state" byteOrder="littleEndian">
    <xi:include href="types.xml"/>
    <types>
        <enum name="TimerKind" encodingType="uint8" description="What a timer is for.">
            <validValue name="LEASE_EXPIRY">1</validValue>
            <validValue name="STRATEGY">2</validValue>
            <validValue name="ORDER_EXPIRY">3</validValue>
            <validValue name="ORDER_SLICE">4</validValue>
            <validValue name="RISK_REVIEW">5</validValue>
            <validValue name="BACKSTOP_REVIEW">6</validValue>
            <validValue name="CHANGE_EXPIRY">7</validValue>
            <validValue name="HALT_END">8</validValue>
            <validValue name="HEDGE_REVIEW">9</validValue>
        </enum>
        <enum name="Rate" encodingType="uint8" description="What is counted in a window.">
            <validValue name="ORDERS">1</validValue>
            <validValue name="CANCELS">2</validValue>
            <validValue name="EXECUTIONS">3</validValue>
        </enum>
        <enum name="Goal" encodingType="uint8" description="What an order is on its way to.">
            <validValue name="FILL">1</validValue>
            <validValue name="REPLACE">2</validValue>
            <validValue name="CANCEL">3</validValue>
        </enum>
    </types>

    <sbe:message name="SnapshotBegin" id="1" description="Where and when; and what is one of a kind.">
        <field name="position" id="1" type="Position"/>
        <field name="timeNs" id="2" type="TimeNs"/>
        <field name="inputCount" id="3" type="Count" description="Inputs since the beginning of the log."/>
        <field name="checkpointIndex" id="4" type="Count" description="Of the last checkpoint."/>
        <field name="chain" id="5" type="Hash" description="The hash chain here."/>
        <field name="nextOrderId" id="6" type="OrderId"/>
        <field name="nextTimerId" id="7" type="Count"/>
        <field name="nextChangeId" id="8" type="ChangeId"/>
        <field name="reportingAssetId" id="9" type="AssetId" description="65535 is none yet."/>
        <field name="heartbeatRunning" id="10" type="uint8" description="Whether the cluster timer that moves time on is scheduled."/>
        <field name="level" id="11" type="Level" sinceVersion="2" description="Which decisions are in force."/>
        <field name="cellIdentity" id="12" type="Hash" sinceVersion="3" description="0 until the cell has one."/>
    </sbe:message>

    <sbe:message name="MemberRow" id="25" sinceVersion="2" description="A member, as far as the log has heard of it.">
        <field name="memberId" id="1" type="MemberId"/>
        <field name="newestLevel" id="2" type="Level" description="That its build knows."/>
    </sbe:message>

    <sbe:message name="DiskRow" id="26" sinceVersion="2" description="A member whose disk is nearly full.">
        <field name="memberId" id="1" type="MemberId"/>
        <field name="space" id="2" type="uint8" description="As in DiskReport."/>
    </sbe:message>

    <sbe:message name="LimitRow" id="2" description="A capacity.">
        <field name="limitId" id="1" type="uint8"/>
        <field name="value" id="2" type="Count"/>
    </sbe:message>

    <sbe:message name="SessionRow" id="3" description="An open client session.">
        <field name="sessionId" id="1" type="SessionId"/>
        <field name="role" id="2" type="Role"/>
        <field name="person" id="3" type="Name" description="The principal's name."/>
    </sbe:message>

    <sbe:message name="SourceRow" id="4" description="A source of sequenced inputs.">
        <field name="sourceId" id="1" type="SourceId"/>
        <field name="sessionId" id="2" type="SessionId" description="-1 is none."/>
        <field name="lastSequence" id="3" type="Sequence"/>
        <field name="writerId" id="4" type="WriterId" description="The process that speaks for it, or did last."/>
    </sbe:message>

    <sbe:message name="WritersRow" id="24" description="Of the latest source, which process wrote which inputs, the oldest first.">
        <group name="turns" id="1" dimensionType="groupSizeEncoding">
            <field name="writerId" id="1" type="WriterId"/>
            <field name="firstSequence" id="2" type="Sequence" description="Until the next turn all are of this process."/>
        </group>
    </sbe:message>

    <sbe:message name="RefusalsRow" id="23" description="Of the latest source, the inputs that were refused last, the oldest first.">
        <group name="refusals" id="1" dimensionType="groupSizeEncoding">
            <field name="sequence" id="1" type="Sequence"/>
            <field name="reason" id="2" type="uint8" description="A RejectReason of outbox.xml."/>
            <field name="changeId" id="3" type="ChangeId" description="Of the change that waits for a second person since; 0 is none."/>
        </group>
    </sbe:message>

    <sbe:message name="InstrumentRow" id="5" description="An instrument and the top of its book.">
        <field name="instrumentId" id="1" type="InstrumentId"/>
        <field name="venue" id="2" type="Venue"/>
        <field name="kind" id="3" type="InstrumentKind"/>
        <field name="priceExponent" id="4" type="Exponent"/>
        <field name="quantityExponent" id="5" type="Exponent"/>
        <field name="status" id="6" type="InstrumentStatus"/>
        <field name="priceStepTicks" id="7" type="Ticks"/>
        <field name="quantityStepLots" id="8" type="Lots"/>
        <field name="minQuantityLots" id="9" type="Lots"/>
        <field name="maxQuantityLots" id="10" type="Lots"/>
        <field name="minNotionalUnits" id="11" type="Units"/>
        <field name="maxNotionalUnits" id="12" type="Units"/>
        <field name="contractUnits" id="13" type="Units"/>
        <field name="bandUpPpm" id="14" type="PartsPerMillion"/>
        <field name="bandDownPpm" id="15" type="PartsPerMillion"/>
        <field name="makerFeePpm" id="16" type="PartsPerMillion"/>
        <field name="takerFeePpm" id="17" type="PartsPerMillion"/>
        <field name="fundingIntervalNs" id="18" type="DurationNs"/>
        <field name="expiryNs" id="19" type="TimeNs"/>
        <field name="symbol" id="20" type="Symbol"/>
        <field name="baseAsset" id="21" type="Asset"/>
        <field name="quoteAsset" id="22" type="Asset"/>
        <field name="settleAsset" id="23" type="Asset"/>
        <field name="feedState" id="24" type="FeedState"/>
        <field name="sourceId" id="25" type="int32" description="-1 is none."/>
        <field name="updatedNs" id="26" type="TimeNs"/>
        <field name="lastTradeTicks" id="27" type="Ticks"/>
        <field name="depthSequence" id="28" type="int64"/>
        <field name="quoteSequence" id="29" type="int64"/>
        <field name="bidTicks" id="30" type="Ticks"/>
        <field name="bidLots" id="31" type="Lots"/>
        <field name="askTicks" id="32" type="Ticks"/>
        <field name="askLots" id="33" type="Lots"/>
        <field name="markTicks" id="34" type="Ticks"/>
        <field name="indexTicks" id="35" type="Ticks"/>
        <field name="fundingRatePpb" id="36" type="int64"/>
        <field name="nextFundingNs" id="37" type="TimeNs"/>
        <field name="markedNs" id="38" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="FeedsRow" id="27" sinceVersion="2" description="Who feeds the latest instrument, and how far each has told it.">
        <field name="isShared" id="1" type="uint8" description="1 where what one says may be known from another."/>
        <field name="unfinishedId" id="2" type="int32" description="The source that is in the middle of a long update; -1 is none."/>
        <field name="tradeId" id="3" type="TradeId" description="The trade that counted last; 0 is none."/>
        <field name="tradeGapNs" id="5" type="TimeNs" description="Since when trades are told that follow none of the known ones; 0 is none."/>
        <field name="markSourceId" id="6" type="int32" description="The source whose marks count; -1 is none."/>
        <group name="feeds" id="4" dimensionType="groupSizeEncoding">
            <field name="sourceId" id="1" type="int32"/>
            <field name="state" id="2" type="FeedState"/>
            <field name="depthSequence" id="3" type="int64"/>
            <field name="tradeId" id="4" type="TradeId"/>
            <field name="isDoubted" id="5" type="uint8" description="1 where its book was another when it said last that it is whole."/>
            <field name="heardNs" id="6" type="TimeNs"/>
        </group>
    </sbe:message>

    <sbe:message name="DepthRow" id="6" description="Levels of one side of the latest instrument's book, best first.">
        <field name="side" id="1" type="Side"/>
        <field name="isCut" id="2" type="uint8" description="1 where levels were dropped."/>
        <field name="horizonTicks" id="3" type="Ticks" description="Where isCut: nothing is known here and beyond."/>
        <group name="levels" id="4" dimensionType="groupSizeEncoding">
            <field name="priceTicks" id="1" type="Ticks"/>
            <field name="quantityLots" id="2" type="Lots"/>
        </group>
    </sbe:message>

    <sbe:message name="AccountRow" id="7" description="A venue account and its lease.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="holderGatewayId" id="2" type="GatewayId" description="65535 is nobody."/>
        <field name="holderSessionId" id="3" type="SessionId" description="-1 is nobody."/>
        <field name="epoch" id="4" type="Epoch"/>
        <field name="expiresNs" id="5" type="TimeNs"/>
        <field name="expiryTimerId" id="6" type="Count" description="0 is none."/>
        <field name="lastSequence" id="7" type="Sequence"/>
        <field name="acknowledgedSequence" id="8" type="Sequence"/>
    </sbe:message>

    <sbe:message name="ShardRow" id="8" description="A shard.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="accountId" id="2" type="AccountId"/>
        <field name="instrumentId" id="3" type="InstrumentId"/>
        <field name="positionSide" id="4" type="PositionSide"/>
        <field name="marginMode" id="5" type="MarginMode"/>
        <field name="leverage" id="6" type="uint16" description="0 is not known."/>
        <field name="lastTradeId" id="7" type="TradeId" description="The greatest that was applied and is not in its TradeIdsRows any more. With TimedTradeIdsRows, its venue time."/>
    </sbe:message>

    <sbe:message name="AssetRow" id="16" description="An asset.">
        <field name="assetId" id="1" type="AssetId"/>
        <field name="name" id="2" type="Asset"/>
    </sbe:message>

    <sbe:message name="LedgerRow" id="17" description="An account of the ledger.">
        <field name="kind" id="1" type="LedgerKind"/>
        <field name="opened" id="2" type="uint8" description="Of a wallet: 1 once the venue told its balance."/>
        <field name="assetId" id="3" type="AssetId"/>
        <field name="ownerId" id="4" type="uint16"/>
        <field name="balanceUnits" id="5" type="Units"/>
    </sbe:message>

    <sbe:message name="ComparisonRow" id="34" sinceVersion="3" description="Reconciliation state of the latest LedgerRow, where it has any.">
        <field name="wraps" id="1" type="Wraps"/>
        <field name="toleranceUnits" id="2" type="Units" description="-1 where none is set."/>
        <field name="recentAllowanceUnits" id="3" type="Units"/>
        <field name="carriedAllowanceUnits" id="4" type="Units"/>
        <field name="differenceUnits" id="5" type="Units"/>
        <field name="isDifferenceExact" id="6" type="uint8"/>
        <field name="failedSamples" id="7" type="uint8"/>
    </sbe:message>

    <sbe:message name="BookingRow" id="35" sinceVersion="3" description="A recent fill, funding payment or transfer of an account, oldest first.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="venueTimeNs" id="2" type="TimeNs"/>
        <group name="legs" id="3" dimensionType="groupSizeEncoding">
            <field name="ledgerIndex" id="1" type="uint32" description="Counts LedgerRows from 0."/>
            <field name="amountUnits" id="2" type="Units"/>
        </group>
    </sbe:message>

    <sbe:message name="LedgerChangeRow" id="36" sinceVersion="3" description="A pending correction or tolerance, in its place among the ChangeRows.">
        <field name="changeId" id="1" type="ChangeId"/>
        <field name="kind" id="2" type="ChangeKind" description="CORRECTION or TOLERANCE."/>
        <field name="accountId" id="3" type="AccountId"/>
        <field name="shardId" id="4" type="ShardId" description="Of a position; 65535 for a wallet."/>
        <field name="amount" id="5" type="int64" description="Units of a wallet or tolerance, lots of a position."/>
        <field name="priceTicks" id="6" type="Ticks" description="Of a position."/>
        <field name="assetId" id="7" type="AssetId"/>
        <field name="person" id="8" type="Name"/>
        <field name="reason" id="9" type="Reason"/>
    </sbe:message>

    <sbe:message name="TransactionIdsRow" id="18" description="Bookings of the latest account that were applied, oldest first.">
        <group name="transactions" id="1" dimensionType="groupSizeEncoding">
            <field name="transactionId" id="1" type="TransactionId"/>
        </group>
    </sbe:message>

    <sbe:message name="ScopeRow" id="19" description="A scope that trading is limited in.">
        <field name="scopeKind" id="1" type="Scope"/>
        <field name="scopeId" id="2" type="ScopeId"/>
        <field name="state" id="3" type="TradingState"/>
        <field name="day" id="4" type="Count" description="Since 1970, of the profit it began with; -1 before the first review."/>
        <field name="dayStartUnits" id="5" type="Units" description="Profit at the beginning of the day."/>
        <field name="peakUnits" id="6" type="Units" description="Highest profit."/>
        <group name="limits" id="7" dimensionType="groupSizeEncoding" description="In the order of RiskLimit; -1 is none.">
            <field name="value" id="1" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="StateCauseRow" id="30" sinceVersion="3" description="Why the latest scope is restricted.">
        <field name="cause" id="1" type="uint8" description="As StateCause in outbox.xml."/>
    </sbe:message>

    <sbe:message name="MarketOriginRow" id="31" sinceVersion="3" description="Of the latest instrument, if it is known.">
        <field name="marketOrigin" id="1" type="MarketOrigin"/>
    </sbe:message>

    <sbe:message name="WithheldOutboxRow" id="152" sinceVersion="4" description="Of the latest account, until its lease holder renews.">
        <field name="firstSequence" id="1" type="Sequence"/>
        <field name="contestedSinceNs" id="2" type="TimeNs" description="A standby's first request in this term; 0 is none."/>
    </sbe:message>

    <sbe:message name="SendObstacleRow" id="153" sinceVersion="4" description="Of the latest account, while its lease holder cannot send orders.">
        <field name="notSentCode" id="1" type="uint8"/>
    </sbe:message>

    <sbe:message name="ObstructedShardRow" id="154" sinceVersion="4" description="A shard to which the latest SendObstacleRow is confined.">
        <field name="shardId" id="1" type="ShardId"/>
    </sbe:message>

    <sbe:message name="EnvironmentRow" id="32" sinceVersion="3" description="Of the latest account, if it is known.">
        <field name="environment" id="1" type="VenueEnvironment"/>
    </sbe:message>

    <sbe:message name="RateRow" id="9" description="When something last happened in the latest scope, oldest first; 0 is none yet.">
        <field name="rate" id="1" type="Rate"/>
        <group name="times" id="2" dimensionType="groupSizeEncoding">
            <field name="timeNs" id="1" type="TimeNs"/>
        </group>
    </sbe:message>

    <sbe:message name="RecentOrderRow" id="20" description="A recent order of the latest shard, to recognise an equal one; oldest first.">
        <field name="fingerprint" id="1" type="Hash"/>
        <field name="timeNs" id="2" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="OrderFiltersRow" id="41" sinceVersion="3" description="The latest instrument's order filters, as in OrderFiltersSet.">
        <field name="minPriceTicks" id="1" type="Ticks"/>
        <field name="maxPriceTicks" id="2" type="Ticks"/>
        <field name="marketMinLots" id="3" type="Lots"/>
        <field name="marketMaxLots" id="4" type="Lots"/>
        <field name="marketStepLots" id="5" type="Lots"/>
        <field name="marketHasMinNotional" id="6" type="uint8"/>
        <field name="marketHasMaxNotional" id="7" type="uint8"/>
    </sbe:message>

    <sbe:message name="BracketsRow" id="21" description="The latest instrument's margin tiers.">
        <group name="brackets" id="1" dimensionType="groupSizeEncoding">
            <field name="floorUnits" id="1" type="Units"/>
            <field name="maintenancePpm" id="2" type="PartsPerMillion"/>
            <field name="deductionUnits" id="3" type="Units"/>
        </group>
    </sbe:message>

    <sbe:message name="ShardBracketsRow" id="38" sinceVersion="3" description="The margin brackets that a gateway reported for the latest shard.">
        <field name="floorsInLots" id="1" type="uint8"/>
        <group name="brackets" id="2" dimensionType="groupSizeEncoding">
            <field name="floor" id="1" type="int64"/>
            <field name="maintenancePpm" id="2" type="PartsPerMillion"/>
            <field name="deductionUnits" id="3" type="Units"/>
        </group>
    </sbe:message>

    <sbe:message name="ChangeRow" id="22" description="A change that waits for a second person.">
        <field name="changeId" id="1" type="ChangeId"/>
        <field name="kind" id="2" type="ChangeKind"/>
        <field name="scopeKind" id="3" type="Scope"/>
        <field name="scopeId" id="4" type="ScopeId"/>
        <field name="limitKind" id="5" type="RiskLimit"/>
        <field name="person" id="6" type="Name"/>
        <group name="values" id="7" dimensionType="groupSizeEncoding">
            <field name="value" id="1" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="TradeIdsRow" id="10" description="Trades of the latest shard that were applied, oldest first.">
        <group name="trades" id="1" dimensionType="groupSizeEncoding">
            <field name="tradeId" id="1" type="TradeId"/>
        </group>
    </sbe:message>

    <sbe:message name="TimedTradeIdsRow" id="130" sinceVersion="4" description="Replaces TradeIdsRow at a venue whose trade ids do not rise.">
        <group name="trades" id="1" dimensionType="groupSizeEncoding">
            <field name="tradeId" id="1" type="TradeId"/>
            <field name="venueTimeNs" id="2" type="TimeNs"/>
        </group>
    </sbe:message>

    <sbe:message name="PortfolioRow" id="60" sinceVersion="4" description="Defines a portfolio strategy. Its state rows and its StrategyRow follow.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="kind" id="2" type="Name"/>
        <field name="name" id="3" type="Name"/>
        <group name="shards" id="4" dimensionType="groupSizeEncoding">
            <field name="shardId" id="1" type="ShardId"/>
        </group>
    </sbe:message>

    <sbe:message name="PortfolioStateRow" id="61" sinceVersion="4" description="A part of one block of a portfolio strategy's state: a position, a target, exits, bars, an indicator or a variable.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="block" id="2" type="int32" description="Its place in the order of declaration."/>
        <field name="keyHash" id="3" type="int32" description="Java's hash code of the block's key."/>
        <field name="blockSize" id="4" type="int32"/>
        <field name="firstIndex" id="5" type="int32"/>
        <group name="numbers" id="6" dimensionType="groupSizeEncoding">
            <field name="value" id="1" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="StrategyRow" id="11" description="A strategy, its parameters, its variables and what was calculated for it, each in the order it declares them.">
        <field name="strategyId" id="1" type="StrategyId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="otherShardId" id="3" type="ShardId" description="65535 is none."/>
        <field name="state" id="4" type="StrategyState"/>
        <field name="generation" id="5" type="uint16"/>
        <field name="kind" id="6" type="Name"/>
        <field name="name" id="7" type="Name"/>
        <group name="parameters" id="8" dimensionType="groupSizeEncoding">
            <field name="value" id="1" type="int64"/>
        </group>
        <group name="variables" id="9" dimensionType="groupSizeEncoding">
            <field name="value" id="1" type="int64"/>
        </group>
        <group name="calculations" id="10" dimensionType="groupSizeEncoding">
            <field name="value" id="1" type="int64"/>
            <field name="timeNs" id="2" type="TimeNs"/>
        </group>
    </sbe:message>

    <sbe:message name="TimerRow" id="12" description="A running timer.">
        <field name="timerId" id="1" type="Count"/>
        <field name="deadlineNs" id="2" type="TimeNs"/>
        <field name="subject" id="3" type="int64"/>
        <field name="kind" id="4" type="TimerKind"/>
    </sbe:message>

    <sbe:message name="OrderRow" id="13" description="A synthetic order with its latest attempt; the open ones first.">
        <field name="orderId" id="1" type="OrderId"/>
        <field name="shardId" id="2" type="ShardId"/>
        <field name="strategyId" id="3" type="StrategyId"/>
        <field name="side" id="4" type="Side"/>
        <field name="orderType" id="5" type="OrderType"/>
        <field name="timeInForce" id="6" type="TimeInForce"/>
        <field name="flags" id="7" type="OrderFlags"/>
        <field name="triggerBy" id="8" type="TriggerBy"/>
        <field name="algorithm" id="9" type="Algorithm"/>
        <field name="listKind" id="10" type="ListKind"/>
        <field name="state" id="11" type="OrderState"/>
        <field name="reason" id="12" type="uint8" description="As RejectReason in outbox.xml."/>
        <field name="goal" id="13" type="Goal"/>
        <field name="isHeld" id="14" type="uint8" description="Waits for its turn in a list."/>
        <field name="isTriggered" id="15" type="uint8"/>
        <field name="hasExpired" id="16" type="uint8" description="Bit 0: it is being cancelled because it has expired. Bit 1: it closes only what no portfolio owns. Bit 2: its attempt is reduce-only. Bits 3 and 4: the kind of exit that it continues. Bits 5 to 7: its role."/>
        <field name="retriesLeft" id="17" type="uint16"/>
        <field name="slices" id="18" type="uint16"/>
        <field name="slicesLeft" id="19" type="uint16"/>
        <field name="priceTicks" id="20" type="Ticks"/>
        <field name="quantityLots" id="21" type="Lots"/>
        <field name="triggerTicks" id="22" type="Ticks"/>
        <field name="trailingPpm" id="23" type="PartsPerMillion"/>
        <field name="extremeTicks" id="24" type="Ticks" description="The best price since a trailing stop began; 0 is none yet."/>
        <field name="displayLots" id="25" type="Lots"/>
        <field name="durationNs" id="26" type="DurationNs"/>
        <field name="expiresNs" id="27" type="TimeNs"/>
        <field name="expiryTimerId" id="28" type="Count" description="0 is none."/>
        <field name="sliceTimerId" id="29" type="Count" description="0 is none."/>
        <field name="partnerId" id="30" type="OrderId" description="The other one of its pair; 0 is none."/>
        <field name="parentId" id="31" type="OrderId" description="Whose fills it waits for or follows; 0 is none."/>
        <field name="childId" id="32" type="OrderId" description="The first that waits for its fills; 0 is none."/>
        <field name="filledLots" id="33" type="Lots"/>
        <field name="newPriceTicks" id="34" type="Ticks"/>
        <field name="newQuantityLots" id="35" type="Lots"/>
        <field name="reservedLots" id="36" type="Lots"/>
        <field name="attempt" id="37" type="Attempt"/>
        <field name="attemptState" id="38" type="OrderState"/>
        <field name="placeRequest" id="39" type="RequestState"/>
        <field name="cancelRequest" id="40" type="RequestState"/>
        <field name="attemptPriceTicks" id="41" type="Ticks"/>
        <field name="attemptQuantityLots" id="42" type="Lots"/>
        <field name="attemptFilledLots" id="43" type="Lots"/>
        <field name="venueOrderId" id="44" type="VenueOrderId"/>
        <field name="venueCode" id="45" type="VenueCode"/>
        <field name="retryWindowNs" id="46" type="int64" sinceVersion="3"/>
        <field name="retryUntilNs" id="47" type="TimeNs" sinceVersion="3"/>
    </sbe:message>

    <sbe:message name="OutboxRow" id="14" description="A request that is not settled.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="attempt" id="2" type="Attempt"/>
        <field name="gatewayId" id="3" type="GatewayId"/>
        <field name="kind" id="4" type="OutboxKind"/>
        <field name="sequence" id="5" type="Sequence"/>
        <field name="orderId" id="6" type="OrderId"/>
        <field name="epoch" id="7" type="Epoch"/>
        <field name="committedNs" id="8" type="TimeNs"/>
        <field name="deadlineNs" id="9" type="TimeNs"/>
        <field name="causeTimeNs" id="10" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="UnownedPositionRow" id="98" sinceVersion="4" description="A shard with recovered fills whose owner is unknown.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="extent" id="2" type="uint8" description="The ordinal of the engine's UnownedPosition.Extent."/>
        <field name="priceTicks" id="3" type="Ticks"/>
        <field name="units" id="4" type="Units" description="The quantity that recovered fills have opened."/>
        <field name="feeUnits" id="5" type="Units" description="Its fees, in the settlement asset."/>
    </sbe:message>

    <sbe:message name="ConfirmedIdsRow" id="99" sinceVersion="4" description="The next order id at an account's last lease renewal outside a recovery.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="firstUnconfirmedOrderId" id="2" type="OrderId"/>
    </sbe:message>

    <sbe:message name="KillFileRow" id="131" sinceVersion="4" description="A kill file that an account's lease holder reports.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="shardId" id="2" type="ShardId" description="65535 for the whole account."/>
    </sbe:message>

    <sbe:message name="OwnerTagsRow" id="140" sinceVersion="4" description="An account whose client order ids name their owners.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="sinceEpoch" id="2" type="Epoch"/>
    </sbe:message>

    <sbe:message name="AttemptOwnerRow" id="141" sinceVersion="4" description="The owner in the client order id of an order's latest attempt.">
        <field name="orderId" id="1" type="OrderId"/>
        <field name="ownerId" id="2" type="StrategyId"/>
    </sbe:message>

    <sbe:message name="ClockRow" id="147" sinceVersion="4" description="Absent unless the engine's time is ahead of the leader's.">
        <field name="aheadNs" id="1" type="int64"/>
    </sbe:message>

    <sbe:message name="FinerStepRow" id="146" sinceVersion="4" description="The latest instrument's FinerStepSet. Absent without one.">
        <field name="stepUnits" id="1" type="Units"/>
        <field name="minimumUnits" id="2" type="Units"/>
    </sbe:message>

    <sbe:message name="FillFractionsRow" id="145" sinceVersion="4" description="What an order and its latest attempt have filled beyond their whole lots. Absent if that is nothing.">
        <field name="orderId" id="1" type="OrderId"/>
        <field name="orderUnits" id="2" type="Units"/>
        <field name="attemptUnits" id="3" type="Units"/>
    </sbe:message>

    <sbe:message name="OrderIdsRow" id="50" sinceVersion="3" description="Follows all orders. Absent while it has its initial values.">
        <field name="highestOpenedOrderId" id="1" type="OrderId" description="-1 while it is not tracked."/>
        <field name="firstSafeOrderId" id="2" type="OrderId" description="The first after the last recovery; 0 without one."/>
    </sbe:message>

    <sbe:message name="SendJournalRow" id="51" sinceVersion="3" description="The send journal that a gateway reported last.">
        <field name="gatewayId" id="1" type="GatewayId"/>
        <field name="sinceNs" id="2" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="RecoveryRow" id="52" sinceVersion="3" description="As in RecoveryInfo.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="fills" id="2" type="Count"/>
        <field name="unknownOpenOrders" id="3" type="Count"/>
        <field name="isCompared" id="4" type="uint8"/>
    </sbe:message>

    <sbe:message name="DeploymentRow" id="70" sinceVersion="4" description="The desired state of a supervised bot.">
        <field name="bot" id="1" type="Name"/>
        <field name="runner" id="2" type="Name"/>
        <field name="currentVersion" id="3" type="int32"/>
        <field name="isStarted" id="4" type="uint8"/>
        <group name="versions" id="5" dimensionType="groupSizeEncoding" description="The oldest first.">
            <field name="number" id="1" type="int32"/>
            <field name="timeNs" id="2" type="TimeNs"/>
            <field name="digest" id="3" type="PackageDigest"/>
            <field name="principal" id="4" type="Name"/>
        </group>
    </sbe:message>

    <sbe:message name="SpotFundsRow" id="86" sinceVersion="4" description="What gateways have reported about a spot shard's funds.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="takerFeePpm" id="2" type="int64" description="-1: not reported."/>
        <field name="lockedUnits" id="3" type="Units" description="Of the quote asset, by orders from outside the cell."/>
    </sbe:message>

    <sbe:message name="RecoveryExitsRow" id="87" sinceVersion="4" description="How a halt for recovery affects exits.">
        <field name="hasEarlyExits" id="1" type="uint8" description="1 if the cell adopted the exit rules of level 8 at level 7."/>
        <field name="hasEarlierKill" id="2" type="uint8" description="1 if the halt replaced a kill."/>
    </sbe:message>

    <sbe:message name="BackstopRow" id="120" sinceVersion="4" description="The pacing of a shard's backstops, which are order rows.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="failures" id="2" type="uint8"/>
        <field name="timerId" id="3" type="int64"/>
        <field name="placedNs" id="4" type="TimeNs"/>
        <field name="deferredSinceNs" id="5" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="LostStopRow" id="80" sinceVersion="4" description="The cancelled stop of a position that is still open.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="strategyId" id="2" type="StrategyId"/>
        <field name="signedTicks" id="3" type="Ticks" description="The trigger price; negative for a short position."/>
    </sbe:message>

    <sbe:message name="OwnerRow" id="132" sinceVersion="4" description="An owner's state on a shard, from behaviour level 9. A portfolio's position is in its state blocks.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="ownerId" id="2" type="StrategyId"/>
        <group name="values" id="3" description="Position, cost, realised PnL, fees, funding, and the times of a backstop's outside cancellation and of its placement.">
            <field name="value" id="4" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="OrderRetriesRow" id="137" description="The retries in an order's terms, which a strategy can read. OrderRow has those that remain.">
        <field name="orderId" id="1" type="OrderId"/>
        <field name="retries" id="2" type="int32"/>
    </sbe:message>

    <sbe:message name="OutboxCauseRow" id="138" description="Below behaviour level 9, the requests that a quarantine causes take the cause of the previous input.">
        <field name="causeTimeNs" id="1" type="TimeNs"/>
    </sbe:message>

    <sbe:message name="FormerPortfolioRow" id="139" description="The portfolio with the highest id that a shard has had, if that portfolio has left it.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="strategyId" id="2" type="StrategyId"/>
    </sbe:message>

    <sbe:message name="OrderPurposeRow" id="133" sinceVersion="4" description="Follows the row of an order, unless all values are the defaults.">
        <field name="orderId" id="1" type="OrderId"/>
        <field name="extraLots" id="2" type="Lots" description="The part of an exit beyond the position."/>
        <field name="ownerId" id="3" type="StrategyId"/>
        <field name="hasPosition" id="4" type="uint8" description="Bit 0. Bit 1 marks a forced close, and bits 2 and 3 hold the role in a hedged position."/>
        <field name="failures" id="5" type="uint8"/>
    </sbe:message>

    <sbe:message name="BudgetRow" id="71" sinceVersion="4" description="The cell's share of the firm's limits.">
        <field name="serial" id="1" type="int64"/>
        <field name="epoch" id="2" type="Epoch"/>
        <field name="observedNs" id="3" type="TimeNs"/>
        <field name="lossUnits" id="4" type="Units"/>
        <field name="isExpiryReported" id="5" type="uint8"/>
        <group name="lines" id="6" dimensionType="groupSizeEncoding">
            <field name="kind" id="1" type="BudgetKind"/>
            <field name="name" id="2" type="Asset" description="The base asset, or a label for the venues."/>
            <field name="venues" id="3" type="Venues"/>
            <field name="units" id="4" type="Units" description="The cell's share of the limit."/>
            <field name="unmanagedUnits" id="5" type="Units" description="What the cell's accounts hold at the venues beyond its positions."/>
            <field name="priceUnits" id="6" type="Units" description="The value of one of the asset; 0 if unknown, or not an asset."/>
            <field name="limitUnits" id="7" type="Units" description="The firm's limit."/>
        </group>
        <group name="accounts" id="7" dimensionType="groupSizeEncoding" description="The accounts that may take new risk.">
            <field name="accountId" id="1" type="AccountId"/>
        </group>
    </sbe:message>

    <sbe:message name="SnapshotEnd" id="15" description="A snapshot without it is not one.">
        <field name="rowCount" id="1" type="Count" description="Messages before this one, SnapshotBegin included."/>
        <field name="checksum" id="2" type="Hash" description="Of the bytes of all of them."/>
    </sbe:message>

    <sbe:message name="RetiredShardRow" id="160" description="A retired shard.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="isWithheld" id="2" type="uint8" description="1 if gateways are no longer sent this shard."/>
    </sbe:message>

    <sbe:message name="BookmarkRow" id="150" description="How far the log has an account's history, and whether the venue refuses its requests.">
        <field name="accountId" id="1" type="AccountId"/>
        <field name="isRefused" id="2" type="uint8"/>
        <field name="sinceNs" id="3" type="TimeNs"/>
        <field name="comparedNs" id="4" type="TimeNs"/>
        <field name="bookedNs" id="5" type="TimeNs"/>
        <field name="shardAddedNs" id="6" type="TimeNs"/>
        <group name="transfers" id="7" dimensionType="groupSizeEncoding" description="The latest transfers, oldest first.">
            <field name="transactionId" id="1" type="TransactionId"/>
            <field name="amountUnits" id="2" type="Units"/>
            <field name="venueTimeNs" id="3" type="TimeNs"/>
            <field name="assetId" id="4" type="uint16"/>
        </group>
    </sbe:message>

    <sbe:message name="ShardVenueRow" id="151" description="A shard's requested margin settings, and the fills that its wallets had before it was defined.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="marginMode" id="2" type="MarginMode"/>
        <field name="leverage" id="3" type="uint16"/>
        <field name="requestId" id="4" type="int64"/>
        <field name="requestedNs" id="5" type="TimeNs"/>
        <field name="isPending" id="6" type="uint8"/>
        <field name="venueCode" id="7" type="VenueCode"/>
        <field name="prepaidUntilNs" id="8" type="TimeNs"/>
        <field name="lastFillNs" id="9" type="TimeNs" description="The venue's time; 0 without a fill since the account's first comparison."/>
    </sbe:message>

    <sbe:message name="HedgeRow" id="170" description="A hedged position, from behaviour level 10.">
        <field name="ownerId" id="1" type="StrategyId"/>
        <field name="firstShardId" id="2" type="ShardId"/>
        <field name="secondShardId" id="3" type="ShardId"/>
        <group name="values" id="4" description="Target, progress, statistics and settings, in the order of HedgeValues.">
            <field name="value" id="5" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="FundingRow" id="180" description="A shard's latest funding payments, from behaviour level 11.">
        <field name="shardId" id="1" type="ShardId"/>
        <group name="values" id="2" description="The time, amount, announced rate and mark price of each, the newest first.">
            <field name="value" id="3" type="int64"/>
        </group>
    </sbe:message>

    <sbe:message name="PositionHistoryRow" id="181" description="An owner's past positions in a derivative, from behaviour level 11.">
        <field name="shardId" id="1" type="ShardId"/>
        <field name="ownerId" id="2" type="StrategyId"/>
        <group name="positions" id="3">
            <field name="timeNs" id="4" type="TimeNs" description="The venue's."/>
            <field name="units" id="5" type="Units"/>
        </group>
    </sbe:message>

    <sbe:message name="DayStartRow" id="182" description="Follows a scope whose hedged legs disagreed when its day started, from behaviour level 11.">
        <field name="gapUnits" id="1" type="Units" description="How much dayStartUnits may still rise. Negative if the own prices of the legs gave the higher PnL."/>
        <field name="reviews" id="2" type="uint8" description="The remaining reviews in which it may rise."/>
    </sbe:message>
</sbe:messageSchema>
