package io.lockstep.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.lockstep.simulation.programs.TickProgram;
import io.lockstep.statemachine.engine.bot.IntentKind;
import io.lockstep.statemachine.engine.hedge.HedgeSetting;
import io.lockstep.statemachine.engine.risk.RiskLimit;
import io.lockstep.statemachine.engine.risk.Scope;
import io.lockstep.statemachine.engine.strategy.Hedging;
import io.lockstep.statemachine.engine.strategy.Proposal;
import io.lockstep.statemachine.engine.strategy.StrategyContext;
import io.lockstep.strategyapi.Explainer;
import io.lockstep.strategyapi.Hedge;
import io.lockstep.strategyapi.Instrument;
import io.lockstep.strategyapi.Portfolio;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassTransform;
import java.lang.classfile.CodeBuilder;
import java.lang.classfile.CodeElement;
import java.lang.classfile.instruction.InvokeInstruction;
import java.lang.constant.ClassDesc;
import java.lang.constant.ConstantDescs;
import java.lang.constant.MethodTypeDesc;
import java.lang.invoke.MethodType;
import java.lang.reflect.Method;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A new trading method, intent, limit or hedge setting fails this test until the worlds with programs draw it. */
@Tag("slow")
final class DrawnRequestsTest {
    /** The methods that only read or declare, or that the engine calls. Every other public method trades. */
    private static final Map<Class<?>, String> NOT_TRADING = Map.of(
            Portfolio.class, """
            instruments instrument timeframe param variable state calculation each schedule equity cash openPositions rank now""",
            Instrument.class, """
            symbol canShort bars variable calculation isWarm rank price bid ask fundingRate fundingInterval nextFundingTime position isFlat
            entryPrice weight pnl unrealisedPnl unrealisedReturn hedge limitPrice trade entryTime exitTime tag() stopPrice openOrders""",
            Hedge.class, "first second target imbalance isFlat isPaused obstacle",
            StrategyContext.class, """
            parameter calculation variable table ring window ema rsi atr bars quoteBars belowBp aboveBp lotsWorth holding otherHolding shard
            otherShard has because nowNs openOrder generation host restoreValue restoreGeneration parameters variables memory calculations
            restoresSnapshot""",
            Proposal.class,
                    "rejection kind strategyId shard orderId stopId takeId putExits listKind side priceTicks quantityLots",
            Hedging.class, "targetLots imbalanceLots isFlat isPaused obstacle");

    @Test
    void shouldDrawEveryTradingMethodLimitAndSetting(@TempDir Path directory) throws ReflectiveOperationException {
        final Set<String> missing = expected();
        final ClassLoader loader = new MutantLoader(
                (name, bytes) -> name.startsWith(TickProgram.class.getPackageName()) ? noteCalls(bytes) : bytes,
                getClass().getClassLoader());

        missing.removeAll((Set<?>) loader.loadClass(DrawnRequests.class.getName())
                .getMethod("draw", Set.class, Path.class)
                .invoke(null, missing, directory));

        assertThat(missing).as("never drawn").isEmpty();
    }

    private static Set<String> expected() {
        final Set<String> all = new TreeSet<>();
        NOT_TRADING.forEach((type, names) -> Stream.of(type.getMethods())
                .filter(each -> !List.of(Object.class, Explainer.class).contains(each.getDeclaringClass())
                        && trades(each, List.of(names.split("\\s+"))))
                .forEach(each -> all.add(type.getSimpleName() + "." + each.getName()
                        + MethodType.methodType(each.getReturnType(), each.getParameterTypes())
                                .descriptorString())));
        Stream.of(IntentKind.values()).forEach(each -> all.add("bot " + each));
        Stream.of(HedgeSetting.values())
                .forEach(each -> all.addAll(List.of("bot " + each, "tick " + each, "pair " + each.parameterName())));
        for (Scope scope : Scope.values()) {
            Stream.of(RiskLimit.values())
                    .filter(each -> applies(each, scope))
                    .forEach(each -> all.add(scope + " " + each));
        }
        return all;
    }

    private static boolean trades(Method method, List<String> notTrading) {
        return !notTrading.contains(method.getName())
                && !(method.getParameterCount() == 0 && notTrading.contains(method.getName() + "()"));
    }

    private static boolean applies(RiskLimit limit, Scope scope) {
        return switch (limit) {
            case MAX_ORDER_LOTS,
                    MAX_ORDER_NOTIONAL_UNITS,
                    PRICE_COLLAR_PPM,
                    MAX_POSITION_LOTS,
                    STALE_AFTER_NS,
                    PLACE_WITHIN_NS -> scope == Scope.SHARD;
            case DIFFERENCE_UNITS -> scope == Scope.ACCOUNT;
            case BUDGET_LIFETIME_NS -> scope == Scope.TOTAL;
            default -> scope == Scope.TOTAL || !limit.isPermission();
        };
    }

    private static byte[] noteCalls(byte[] original) {
        final ClassFile file = ClassFile.of();
        return file.transformClass(
                file.parse(original), ClassTransform.transformingMethodBodies(DrawnRequestsTest::noteCall));
    }

    private static void noteCall(CodeBuilder code, CodeElement element) {
        if (element instanceof InvokeInstruction call
                && call.owner().asInternalName().startsWith("io/lockstep/")) {
            final String method = call.owner().asSymbol().displayName() + "." + call.name();
            note(code.loadConstant(method + call.type()));
            if (method.equals("Hedging.set")) { // its setting lies below a long on the stack
                note(code.dup2_x1().pop2().dup_x2());
            }
        }
        code.with(element);
    }

    private static void note(CodeBuilder code) {
        code.invokestatic(
                ClassDesc.of(DrawnRequests.class.getName()),
                "note",
                MethodTypeDesc.of(ConstantDescs.CD_void, ConstantDescs.CD_Object));
    }
}
