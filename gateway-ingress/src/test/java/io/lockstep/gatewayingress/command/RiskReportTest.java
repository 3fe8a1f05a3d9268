package io.lockstep.gatewayingress.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.codecs.Unit;
import io.lockstep.codecs.outbox.ChangeKind;
import io.lockstep.codecs.outbox.MarketOrigin;
import io.lockstep.codecs.outbox.RiskLimit;
import io.lockstep.codecs.outbox.Scope;
import io.lockstep.codecs.outbox.StateCause;
import io.lockstep.codecs.outbox.TradingState;
import io.lockstep.commands.cell.Directory;
import io.lockstep.gatewayingress.command.RiskStatus.Change;
import io.lockstep.gatewayingress.command.RiskStatus.ScopeStatus;
import io.lockstep.statemachine.engine.ledger.PositionSide;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class RiskReportTest {
    private static final Directory DIRECTORY = new Directory(
            List.of(new Directory.Shard(
                    3,
                    "BTCUSDT.spot#0",
                    1,
                    0,
                    0,
                    PositionSide.NET,
                    Unit.amount(-2, "USDT"),
                    Unit.amount(-5, "BTC"),
                    "BTC",
                    "USDT")),
            List.of(new Directory.Strategy(2, 3, 65_535, StrategyState.RUNNING, "market-maker", "maker")),
            6,
            6);

    private static RiskReport report(List<ScopeStatus> scopes, Change... changes) {
        return new RiskReport(DIRECTORY, new RiskStatus(scopes, List.of(changes), false, List.of()));
    }

    private static ScopeStatus halted(Scope kind, int id, StateCause cause) {
        return new ScopeStatus(kind, id, TradingState.HALTED, cause, MarketOrigin.NULL_VAL, Map.of());
    }

    @Test
    void shouldStateThatThereIsNothing() {
        assertThat(report(List.of()).all()).isEqualTo("\n\nhalts: none\n\nlimits: none\n\npending approvals: none");
        assertThat(report(List.of()).remaining()).isEmpty();
    }

    @Test
    void shouldNameTheCommandThatResumesEachScope() {
        final Change resume = new Change(
                7, "alice", ChangeKind.TRADING_STATE, Scope.ACCOUNT, 0, TradingState.ACTIVE, Map.of(), 0, "", null);
        final List<ScopeStatus> scopes = List.of(
                halted(Scope.TOTAL, 0, StateCause.NULL_VAL),
                halted(Scope.ACCOUNT, 0, StateCause.COMMAND),
                halted(Scope.STRATEGY, 2, StateCause.DRAWDOWN),
                halted(Scope.SHARD, 3, StateCause.COMMAND));

        assertThat(report(scopes, resume).remaining().lines())
                .containsExactly(
                        "",
                        "trading is still restricted:",
                        "  everything: HALTED (UNKNOWN)",
                        "    to resume: lockstep resume",
                        "  account 0: HALTED (operator command)",
                        "    to resume: lockstep command --set principal=THEIR-NAME approve 7",
                        "  strategy maker: HALTED (drawdown limit exceeded)",
                        "    to resume: raise DRAWDOWN_UNITS, then lockstep resume --strategy maker",
                        "  BTCUSDT.spot#0: HALTED (operator command)",
                        "    to resume: lockstep resume --shard binance:BTCUSDT.spot");
    }

    @Test
    void shouldReportFullDisks() {
        assertThat(new RiskReport(DIRECTORY, new RiskStatus(List.of(), List.of(), true, List.of())).remaining())
                .contains("everything: REDUCING (the members' disks are nearly full)");
    }

    @Test
    void shouldPrintLimitsAndChangesInTheUnitsThatPeopleWrite() {
        final Map<RiskLimit, Long> limits = Map.of(
                RiskLimit.MAX_ORDER_LOTS,
                2_000L,
                RiskLimit.WINDOW_NS,
                1_500_000_000L,
                RiskLimit.DAILY_LOSS_UNITS,
                5_000_000_000L);
        final Change remove = new Change(
                1,
                "alice",
                ChangeKind.RISK_LIMIT,
                Scope.TOTAL,
                0,
                TradingState.NULL_VAL,
                Map.of(RiskLimit.OPEN_ORDERS, -1L),
                0,
                "",
                null);
        final Change correct = new Change(
                2,
                "bob",
                ChangeKind.ADJUSTMENT,
                Scope.ACCOUNT,
                0,
                TradingState.NULL_VAL,
                Map.of(),
                -50_000_000,
                "BTC",
                null);

        final String text = report(
                        List.of(new ScopeStatus(
                                Scope.SHARD,
                                3,
                                TradingState.ACTIVE,
                                StateCause.NULL_VAL,
                                MarketOrigin.NULL_VAL,
                                limits)),
                        remove,
                        correct)
                .all();

        assertThat(text.replaceAll(" +", " "))
                .contains(
                        "halts: none",
                        "max-order 0.02 BTC\n",
                        "window 1500 ms\n",
                        "daily-loss 50\n",
                        "change 1, requested by alice: everything: OPEN_ORDERS becomes none",
                        "change 2, requested by bob: account 0: ADJUSTMENT -0.5 BTC");
    }

    @Test
    void shouldReportALiveShardOnOtherPrices() {
        final ScopeStatus shard = new ScopeStatus(
                Scope.SHARD, 3, TradingState.ACTIVE, StateCause.NULL_VAL, MarketOrigin.SYNTHETIC, Map.of());

        assertThat(report(List.of(shard)).remaining())
                .contains("BTCUSDT.spot#0: REDUCING (the prices are not the exchange's), origin SYNTHETIC");
    }

    @Test
    void shouldShowWhatARecoveryHasFound() {
        final RiskStatus status = new RiskStatus(
                List.of(halted(Scope.TOTAL, 0, StateCause.LOG_LOSS)),
                List.of(),
                false,
                List.of(new RiskStatus.Recovery(0, 9, 2, true), new RiskStatus.Recovery(1, 0, 0, false)));
        assertThat(new RiskReport(DIRECTORY, status).remaining())
                .containsSubsequence(
                        "everything: HALTED (the log may have lost its end)",
                        "account 0 since the halt: 9 fills booked, 2 unknown open orders reported, holdings compared",
                        "account 1",
                        "NOT YET compared",
                        "backup.md#resume-trading");
    }

    @Test
    void shouldPrintALimitOfContractsInCoinsToo() {
        final Directory.Shard swap = new Directory.Shard(
                3,
                "BTC-USDT-SWAP.okx#0",
                1,
                0,
                0,
                PositionSide.NET,
                Unit.amount(-1, "USDT"),
                Unit.amount(-2, "contracts of 0.01 BTC"),
                "BTC",
                "USDT");
        final ScopeStatus scope = new ScopeStatus(
                Scope.SHARD,
                3,
                TradingState.ACTIVE,
                StateCause.NULL_VAL,
                MarketOrigin.NULL_VAL,
                Map.of(RiskLimit.MAX_ORDER_LOTS, 4_050L));
        final RiskStatus status = new RiskStatus(List.of(scope), List.of(), false, List.of());

        assertThat(new RiskReport(new Directory(List.of(swap), List.of(), 6, 6), status).all())
                .contains(" 40.5 contracts of 0.01 BTC (0.405 BTC)\n");
    }
}
