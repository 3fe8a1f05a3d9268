package io.lockstep.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.lockstep.codecs.log.AdjustmentRequestedEncoder;
import io.lockstep.codecs.log.MessageHeaderEncoder;
import io.lockstep.commands.cell.CellQueries;
import io.lockstep.commands.cell.Directory;
import io.lockstep.commands.cell.Target;
import io.lockstep.commands.json.RecordBinder;
import io.lockstep.commands.validation.CommandValidator;
import io.lockstep.commands.validation.Conventions;
import io.lockstep.commands.validation.ValidCommand;
import io.lockstep.commands.validation.ValidOrder;
import io.lockstep.process.log.LogWriter;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.Limit;
import io.lockstep.statemachine.engine.order.OrderTerms;
import io.lockstep.statemachine.engine.protection.Backstop;
import io.lockstep.statemachine.engine.protection.OwnedPosition;
import io.lockstep.statemachine.engine.protection.StopState;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.strategy.StrategyAction;
import io.lockstep.statemachine.engine.strategy.StrategyState;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Rules that need a special cell. The edge's CommandParityTest sends every command to a real engine. */
final class CommandValidatorTest {
    private final FixedCell cell = new FixedCell();
    private final CommandValidator validator = cell.validator();

    private static PlaceOrder order(String fields) {
        return RecordBinder.read(
                PlaceOrder.class,
                ("{'side': 'BUY', " + fields + "}").replace('\'', '"').getBytes(StandardCharsets.UTF_8));
    }

    private String explanation(OperatorCommand command) {
        return catchThrowableOfType(InvalidCommandException.class, () -> validator.validate(command))
                .explanation();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "'1,000.5' | no thousands separator",
                "'1.000,5' | no thousands separator",
                "'1e-9' | Write 0.000000001",
                "1e-9 | Write 0.000000001",
                "1E3 | Write 1000",
                "'0.000001' | a multiple of 0.00001 BTC",
                "'-1' | must be positive",
                "0 | zero never stands for",
                "'٣' | an amount in BTC",
                "'+1' | an amount in BTC",
                "' 1' | an amount in BTC",
                "'0x10' | an amount in BTC",
                "'NaN' | an amount in BTC",
                "1e999999999 | an amount in BTC",
                "'1 ETH' | an amount in BTC",
                "'99999999999999999999' | must be at most"
            })
    void shouldExplainAnUnusableNumber(String value, String words) {
        assertThat(explanation(order("'shard': 0, 'quantity': " + value)))
                .startsWith("quantity must ")
                .contains(words);
    }

    @Test
    void shouldAcceptContractsAsAUnit() {
        assertThat(validator
                        .order(order("'shard': 1, 'quantity': '5 contracts'"))
                        .terms()
                        .quantityLots())
                .isEqualTo(5);
    }

    @Test
    void shouldResolveANameBeforeANumber() {
        final Directory directory = cell.directory();
        assertThat(directory.strategy("My-Own").id()).isEqualTo(2);
        assertThat(directory.strategy("2").id()).isEqualTo(3);
        assertThat(directory.strategy(directory.strategyReference(2)).id()).isEqualTo(2);
        assertThat(directory.shard("btcusdt.spot#0")).isEqualTo(FixedCell.SPOT);
        assertThat(explanation(new ControlStrategy("maker", StrategyAction.STOP)))
                .isEqualTo("strategy \"maker\" does not exist. Use one of [my-own, 2].");
    }

    @Test
    void shouldSplitAnyPositionIntoOrdersWithinTheLimits() {
        for (int seed = 0; seed < 2_000; seed++) {
            final Random random = new Random(seed);
            final long step = 1L + random.nextInt(20);
            final long venueMax = step + random.nextInt(5_000);
            final long ownMax = step + random.nextInt(5_000);
            final long maxLots = Math.min(venueMax, ownMax) / step * step;
            final long position = random.nextLong(-50 * maxLots, 50 * maxLots);
            cell.status = new CellQueries.ShardStatus(position, step, venueMax, 1, 2);
            cell.limits.put(Target.of(FixedCell.SPOT), Map.of(RiskLimit.MAX_ORDER_LOTS, ownMax));

            final List<OrderTerms> orders = validator.closingOrders(new ClosePosition("0", false)).stream()
                    .map(ValidOrder::terms)
                    .toList();

            assertThat(orders)
                    .as("seed %d", seed)
                    .allMatch(each -> each.isReduceOnly()
                            && each.quantityLots() % step == 0
                            && each.quantityLots() > 0
                            && each.quantityLots() <= maxLots);
            assertThat(orders.stream()
                            .mapToLong(each -> -each.side().sign() * each.quantityLots())
                            .sum())
                    .as("seed %d", seed)
                    .isEqualTo(position / step * step);
        }
    }

    @Test
    void shouldReportThePartOfAPositionThatStaysOpen() {
        cell.status = new CellQueries.ShardStatus(1_003, 10, Long.MAX_VALUE, 1, 2);
        assertThat(validator.validate(new ClosePosition("0", false)).warnings())
                .containsExactly(
                        "0.00003 BTC stays open, because it is less than the quantity step. It is closed afterwards if the venue can trade it.");
        cell.status = new CellQueries.ShardStatus(-1_500, 10, 10, 1, 2);
        assertThat(validator.validate(new ClosePosition("0", false)).warnings())
                .singleElement()
                .asString()
                .contains("0.005 BTC stays open", "Repeat");
    }

    @Test
    void shouldNotChangeTheMeaningOfALimitWithTheReportingAsset() {
        cell.limits.put(Target.account(0), Map.of(RiskLimit.DAILY_LOSS_UNITS, 500L));
        assertThat(validator.validate(new SetReportingAsset("usdt")).warnings()).isEmpty();
        assertThat(explanation(new SetReportingAsset("BTC")))
                .contains("DAILY_LOSS_UNITS of account 0, which is in USDT");

        cell.limits.clear();
        assertThat(validator.validate(new SetReportingAsset("BTC")).warnings())
                .singleElement()
                .asString()
                .contains("no shard trades USDT for BTC");
    }

    @Test
    void shouldNotMoveFundsBetweenAssets() {
        assertThat(explanation(new MoveFunds(MoveFunds.ScopeKind.ACCOUNT, "0", "1", "5")))
                .contains("settle in different assets");
    }

    @Test
    void shouldCorrectAWalletOfAnOlderCellWithoutAReason() {
        cell.level = 5;
        final ValidCommand valid = validator.validate(new CorrectLedger("0", "usdt", null, null, "-5", "fee"));
        assertThat(valid.input().encode(CommandFuzzTest::begin)).isInstanceOf(AdjustmentRequestedEncoder.class);
        assertThat(valid.warnings()).singleElement().asString().contains("does not record the reason");
        assertThat(explanation(new CorrectLedger("0", "BNB", null, null, "-5", "fee")))
                .contains("needs behaviour level 6", "upgrade");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "5:1% | start at 0",
                "0:1%,0:2% | start at 0 and rise",
                "0 | FLOOR:RATE",
                "0:1%, | FLOOR:RATE",
                "0:100% | must be at most 999999 ppm",
                "0:1%:-1 | must be at least 0"
            })
    void shouldRejectMalformedMarginBrackets(String brackets, String words) {
        assertThat(explanation(new SetMarginBrackets("1", brackets))).contains(words);
    }

    @Test
    void shouldFitTheMostMarginBracketsIntoOneMessage() {
        final String most =
                IntStream.range(0, 48).mapToObj(floor -> floor + ":1%").collect(Collectors.joining(","));
        final int length = validator
                .validate(new SetMarginBrackets("1", most))
                .input()
                .encode(CommandFuzzTest::begin)
                .encodedLength();
        assertThat(MessageHeaderEncoder.ENCODED_LENGTH + length).isLessThanOrEqualTo(LogWriter.MAX_MESSAGE_LENGTH);
        assertThat(explanation(new SetMarginBrackets("1", most + ",48:1%"))).contains("at most 48");
    }

    @Test
    void shouldRejectValuesThatTheirFieldsWouldTruncate() {
        assertThat(explanation(new HaltTrading(null, "65537", null, false)))
                .startsWith("account must be at most 65534");
        assertThat(explanation(new DefineStrategy("5", "x".repeat(33), "momentum", "0", null)))
                .startsWith("name must have 1 to 32 ASCII");
        assertThat(explanation(new DefineStrategy("5", "größe", "momentum", "0", null)))
                .startsWith("name must have 1 to 32 ASCII");
        assertThat(explanation(new RaiseCapacity(Limit.SHARDS, "65001"))).startsWith("SHARDS must be at most 65000");
    }

    @Test
    void shouldCloseOnStalePricesOnlyWithForce() {
        cell.status = new CellQueries.ShardStatus(10, 10, 10, 1, 2);
        cell.isStale = true;
        assertThat(explanation(new ClosePosition("0", false))).contains("stale", "disks", "--force");
        assertThat(validator.validate(new ClosePosition("0", true)).inputs()).hasSize(1);
    }

    @Test
    void shouldRejectACloseThatAKillFileWouldBlock() {
        cell.status = new CellQueries.ShardStatus(10, 10, 10, 1, 2);
        cell.hasKillFile = true;
        assertThat(explanation(new ClosePosition("0", true))).contains("kill file", "lockstep status");
    }

    @Test
    void shouldCrossOffsettingOwnersFromLevelNine() {
        cell.positions = List.of(
                new OwnedPosition(0, 2, 10, 0, StopState.NONE, false, false, Backstop.NONE),
                new OwnedPosition(0, 3, -10, 0, StopState.NONE, false, false, Backstop.NONE));
        cell.level = 8;
        assertThat(cell.isFlat(FixedCell.SPOT)).isTrue();
        assertThat(explanation(new ClosePosition("0", false))).contains("nothing to close");
        cell.level = 9;
        assertThat(cell.isFlat(FixedCell.SPOT)).isFalse();
        assertThat(validator.validate(new ClosePosition("0", false)).summary()).contains("without an order");
    }

    @ParameterizedTest
    @CsvSource({
        "0, trend, RUNNING, 0, 0, old and new",
        "0, trend, PAUSED, 0, 5, old",
        "0, trend, RUNNING, 5, 0, new",
        "0, trend, RUNNING, 5, 5,",
        "1, trend, RUNNING, 0, 0,",
        "0, trend, STOPPED, 0, 0,",
        "0, hook, RUNNING, 0, 0,"
    })
    void shouldRequireCapitalOnASharedAccountInStrictMode(
            int shard, String kind, StrategyState state, long oldCapital, long newCapital, String lacking) {
        cell.strategies = List.of(
                new Directory.Strategy(1, shard, Directory.NO_SHARD, state, kind, "old"),
                new Directory.Strategy(2, 0, Directory.NO_SHARD, StrategyState.STOPPED, "trend", "new"));
        cell.capital.putAll(Map.of(1, oldCapital, 2, newCapital));
        final ControlStrategy start = new ControlStrategy("new", StrategyAction.START);
        final CommandValidator strict = new CommandValidator(cell, Conventions.JSON.strict(true), () -> 0);

        assertThat(validator.validate(start)).isNotNull();
        if (lacking == null) {
            assertThat(strict.validate(start)).isNotNull();
        } else {
            assertThat(catchThrowableOfType(InvalidCommandException.class, () -> strict.validate(start)))
                    .hasMessageContaining(", and " + lacking + " would count all of its cash");
        }
    }

    @Test
    void shouldNameTheOwnerOfATradeOnlyIfTheCommandDoes() {
        cell.level = Behaviour.TRADE_MANAGEMENT.level();

        assertThat(validator.validate(new CloseTrade("0", null, "50%", false)).summary())
                .isEqualTo("closing 50% of the trade on BTCUSDT.spot#0 at market");
        assertThat(validator.validate(new SetStop("0", null, "59000")).subject())
                .isEqualTo("stop of the trade on BTCUSDT.spot#0");
        assertThat(validator.validate(new SetStop("0", "my-own", "59000")).subject())
                .isEqualTo("stop of the trade on BTCUSDT.spot#0 (my-own)");
    }
}
