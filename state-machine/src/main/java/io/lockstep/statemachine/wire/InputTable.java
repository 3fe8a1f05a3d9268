package io.lockstep.statemachine.wire;

import static io.lockstep.statemachine.engine.session.Role.FEED;
import static io.lockstep.statemachine.engine.session.Role.GATEWAY;
import static io.lockstep.statemachine.engine.session.Role.OPERATOR;
import static io.lockstep.statemachine.wire.InputFamily.COMMANDS;
import static io.lockstep.statemachine.wire.InputFamily.CONFIGURATION;
import static io.lockstep.statemachine.wire.InputFamily.GATEWAYS;
import static io.lockstep.statemachine.wire.InputFamily.HOST;
import static io.lockstep.statemachine.wire.InputFamily.MARKET;

import io.lockstep.codecs.log.AdjustmentRequestedDecoder;
import io.lockstep.codecs.log.AmendOrderDecoder;
import io.lockstep.codecs.log.BalanceReportDecoder;
import io.lockstep.codecs.log.BalancesAcceptedDecoder;
import io.lockstep.codecs.log.BestQuoteDecoder;
import io.lockstep.codecs.log.BotClaimDecoder;
import io.lockstep.codecs.log.BotDecisionDecoder;
import io.lockstep.codecs.log.CalculationAnsweredDecoder;
import io.lockstep.codecs.log.CalculationResultDecoder;
import io.lockstep.codecs.log.CancelAllDecoder;
import io.lockstep.codecs.log.CancelEntriesDecoder;
import io.lockstep.codecs.log.CancelOrderDecoder;
import io.lockstep.codecs.log.ChangeDecidedDecoder;
import io.lockstep.codecs.log.CheckpointRequestDecoder;
import io.lockstep.codecs.log.CorrectionRequestedDecoder;
import io.lockstep.codecs.log.DepthUpdateDecoder;
import io.lockstep.codecs.log.DirectoryQueryDecoder;
import io.lockstep.codecs.log.ExecutionReportDecoder;
import io.lockstep.codecs.log.FeedStatusDecoder;
import io.lockstep.codecs.log.FillIdsReportDecoder;
import io.lockstep.codecs.log.FinerStepSetDecoder;
import io.lockstep.codecs.log.FundingReportDecoder;
import io.lockstep.codecs.log.FundsMovedDecoder;
import io.lockstep.codecs.log.GateClosedDecoder;
import io.lockstep.codecs.log.HaltEntriesDecoder;
import io.lockstep.codecs.log.HistorySuppliedDecoder;
import io.lockstep.codecs.log.HoldingAdoptedDecoder;
import io.lockstep.codecs.log.HoldingsSampledDecoder;
import io.lockstep.codecs.log.InstrumentDefinedDecoder;
import io.lockstep.codecs.log.InstrumentQueryDecoder;
import io.lockstep.codecs.log.LeaseReleaseDecoder;
import io.lockstep.codecs.log.LeaseRenewDecoder;
import io.lockstep.codecs.log.LeaseRequestDecoder;
import io.lockstep.codecs.log.LedgerQueryDecoder;
import io.lockstep.codecs.log.LevelRaisedDecoder;
import io.lockstep.codecs.log.LeverageReportDecoder;
import io.lockstep.codecs.log.LeverageRequestedDecoder;
import io.lockstep.codecs.log.LimitSetDecoder;
import io.lockstep.codecs.log.MarginBracketsSetDecoder;
import io.lockstep.codecs.log.MarginQueryDecoder;
import io.lockstep.codecs.log.MarginReportDecoder;
import io.lockstep.codecs.log.MarkPriceDecoder;
import io.lockstep.codecs.log.OpenAttemptsQueryDecoder;
import io.lockstep.codecs.log.OrderFiltersSetDecoder;
import io.lockstep.codecs.log.OutboxResumeDecoder;
import io.lockstep.codecs.log.PairsSelectedDecoder;
import io.lockstep.codecs.log.ParametersQueryDecoder;
import io.lockstep.codecs.log.PortfolioDefinedDecoder;
import io.lockstep.codecs.log.PortfolioQueryDecoder;
import io.lockstep.codecs.log.PositionAssignedDecoder;
import io.lockstep.codecs.log.PositionReportDecoder;
import io.lockstep.codecs.log.PositionsQueryDecoder;
import io.lockstep.codecs.log.ReportingAssetSetDecoder;
import io.lockstep.codecs.log.RiskLimitSetDecoder;
import io.lockstep.codecs.log.RiskLimitsSetDecoder;
import io.lockstep.codecs.log.RiskStatusQueryDecoder;
import io.lockstep.codecs.log.ShardDefinedDecoder;
import io.lockstep.codecs.log.ShardMarginSetDecoder;
import io.lockstep.codecs.log.ShardStatusQueryDecoder;
import io.lockstep.codecs.log.SpotFundsReportDecoder;
import io.lockstep.codecs.log.StrategyCommandDecoder;
import io.lockstep.codecs.log.StrategyDefinedDecoder;
import io.lockstep.codecs.log.StrategyParameterSetDecoder;
import io.lockstep.codecs.log.SubmitOrdersDecoder;
import io.lockstep.codecs.log.ToleranceSetDecoder;
import io.lockstep.codecs.log.TradeCloseRequestedDecoder;
import io.lockstep.codecs.log.TradeDecoder;
import io.lockstep.codecs.log.TradeStopSetDecoder;
import io.lockstep.codecs.log.TradingStateSetDecoder;
import io.lockstep.codecs.log.TransferReportDecoder;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Levels;
import io.lockstep.statemachine.engine.session.Role;
import java.util.Arrays;

/** For each sequenced input: the family that decodes it, and the role that may send it. */
final class InputTable {
    private record Row(InputFamily family, Role sender) {}

    private static final int FIRST_ID_OF_LEVEL_2 = 50;
    private static final int FIRST_ID_OF_LEVEL_6 = 53;

    private static final Row UNLISTED = new Row(HOST, OPERATOR);
    private static final Row[] ROWS = new Row[256];

    static {
        Arrays.fill(ROWS, UNLISTED);
        addOperatorMessages();
        addProcessMessages();
        addReservedIds();
    }

    private InputTable() {}

    private static void addOperatorMessages() {
        add(CheckpointRequestDecoder.TEMPLATE_ID, HOST, OPERATOR);

        add(InstrumentDefinedDecoder.TEMPLATE_ID, CONFIGURATION, FEED);

        add(LimitSetDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(ShardDefinedDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(RiskLimitsSetDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(StrategyDefinedDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(StrategyParameterSetDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(RiskLimitSetDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(MarginBracketsSetDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(ShardMarginSetDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(ReportingAssetSetDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(ToleranceSetDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(PortfolioDefinedDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(HistorySuppliedDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(PairsSelectedDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(DeploymentMessages.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(RetirementMessages.TEMPLATE_ID, CONFIGURATION, OPERATOR);

        add(StrategyCommandDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(TradingStateSetDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(SubmitOrdersDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(CancelOrderDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(InstrumentQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(AmendOrderDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(PositionAssignedDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(TradeStopSetDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(TradeCloseRequestedDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(HaltEntriesDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(CancelEntriesDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(PositionsQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(CancelAllDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(ChangeDecidedDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(AdjustmentRequestedDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(FundsMovedDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(LevelRaisedDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(DirectoryQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(ParametersQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(RiskStatusQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(CorrectionRequestedDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(LedgerQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(OpenAttemptsQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(ShardStatusQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(PortfolioQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(SignalMessages.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(LeverageRequestedDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(MarginQueryDecoder.TEMPLATE_ID, COMMANDS, OPERATOR);
        add(HoldingAdoptedDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
        add(BalancesAcceptedDecoder.TEMPLATE_ID, CONFIGURATION, OPERATOR);
    }

    private static void addProcessMessages() {
        add(BestQuoteDecoder.TEMPLATE_ID, MARKET, FEED);
        add(TradeDecoder.TEMPLATE_ID, MARKET, FEED);
        add(DepthUpdateDecoder.TEMPLATE_ID, MARKET, FEED);
        add(FeedStatusDecoder.TEMPLATE_ID, MARKET, FEED);
        add(MarkPriceDecoder.TEMPLATE_ID, MARKET, FEED);
        add(CalculationResultDecoder.TEMPLATE_ID, MARKET, FEED);
        add(OrderFiltersSetDecoder.TEMPLATE_ID, MARKET, FEED);
        add(FinerStepSetDecoder.TEMPLATE_ID, MARKET, FEED);

        add(CalculationAnsweredDecoder.TEMPLATE_ID, MARKET, FEED);
        add(BotClaimDecoder.TEMPLATE_ID, HOST, OPERATOR);
        add(BotDecisionDecoder.TEMPLATE_ID, HOST, OPERATOR);
        add(BudgetMessages.TEMPLATE_ID, HOST, OPERATOR); // below its level; see ExternalDispatcher.sender

        add(LeaseRequestDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(LeaseRenewDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(LeaseReleaseDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(OutboxResumeDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(ExecutionReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(FillIdsReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(FundingReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(TransferReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(BalanceReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(PositionReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(GateClosedDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(HoldingsSampledDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(SpotFundsReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(MarginReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
        add(LeverageReportDecoder.TEMPLATE_ID, GATEWAYS, GATEWAY);
    }

    /**
     * Released builds reject these unused ids as MALFORMED for one role, and as NOT_AUTHORISED for all others. A replay must do the
     * same, so a new message takes an id that is reserved for its role.
     */
    private static void addReservedIds() {
        reserve(CONFIGURATION, OPERATOR, 85);
        reserve(MARKET, FEED, 37, 38, 39, 70, 71, 74, 75, 76, 77, 78, 79);
        reserve(GATEWAYS, GATEWAY, 60, 63, 64, 66, 69);
    }

    private static void reserve(InputFamily family, Role sender, int... templateIds) {
        for (final int templateId : templateIds) {
            add(templateId, family, sender);
        }
    }

    private static void add(int templateId, InputFamily family, Role sender) {
        if (!ROWS[templateId].equals(UNLISTED)) {
            throw new IllegalStateException("message id " + templateId + " is listed twice");
        }
        ROWS[templateId] = new Row(family, sender);
    }

    /** Prices and execution reports make up nearly all of a log, and every behaviour level accepts them. */
    static boolean isFrequent(int templateId) {
        return templateId == BestQuoteDecoder.TEMPLATE_ID
                || templateId == TradeDecoder.TEMPLATE_ID
                || templateId == DepthUpdateDecoder.TEMPLATE_ID
                || templateId == ExecutionReportDecoder.TEMPLATE_ID;
    }

    static InputFamily family(int templateId) {
        return row(templateId).family();
    }

    static Role sender(int templateId) {
        return row(templateId).sender();
    }

    /** The behaviour level that every member must know before any of them accepts a message. */
    static int sinceLevel(int templateId) {
        return switch (templateId) {
            case ShardStatusQueryDecoder.TEMPLATE_ID,
                    DeploymentMessages.TEMPLATE_ID,
                    PortfolioQueryDecoder.TEMPLATE_ID,
                    PortfolioDefinedDecoder.TEMPLATE_ID,
                    HistorySuppliedDecoder.TEMPLATE_ID -> Behaviour.PORTFOLIOS.level();
            case PairsSelectedDecoder.TEMPLATE_ID -> Behaviour.PAIR_LISTS.level();
            case SignalMessages.TEMPLATE_ID -> Behaviour.HOOKS.level();
            case FillIdsReportDecoder.TEMPLATE_ID -> Behaviour.TEXT_IDS.level();
            case SpotFundsReportDecoder.TEMPLATE_ID -> Behaviour.SHARED_WALLETS.level();
            case TradeStopSetDecoder.TEMPLATE_ID, TradeCloseRequestedDecoder.TEMPLATE_ID ->
                Behaviour.TRADE_MANAGEMENT.level();
            case HaltEntriesDecoder.TEMPLATE_ID -> Behaviour.ATOMIC_HALT.level();
            case PositionAssignedDecoder.TEMPLATE_ID -> Behaviour.RECOVERED_OWNERS.level();
            case CancelEntriesDecoder.TEMPLATE_ID, PositionsQueryDecoder.TEMPLATE_ID ->
                Behaviour.VISIBLE_PROTECTION.level();
            default -> templateId >= FIRST_ID_OF_LEVEL_6 ? 6 : templateId >= FIRST_ID_OF_LEVEL_2 ? 2 : Levels.FIRST;
        };
    }

    private static Row row(int templateId) {
        return templateId < ROWS.length ? ROWS[templateId] : UNLISTED;
    }
}
