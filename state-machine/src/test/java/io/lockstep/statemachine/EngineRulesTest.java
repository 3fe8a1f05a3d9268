package io.lockstep.statemachine;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.fields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.methods;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.lockstep.statemachine.engine.Behaviour;
import io.lockstep.statemachine.engine.EngineState;
import io.lockstep.statemachine.engine.portfolio.PortfolioLeg;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What keeps the engine deterministic and alone; forbiddenapis says the rest, call by call. */
final class EngineRulesTest {
    private static final String ENGINE = "io.lockstep.statemachine.engine..";
    private static final Set<String> EXIT_LEVEL_CHECKS = Set.of(
            "Behaviour.PROTECTED_POSITIONS", "Behaviour.OWNED_POSITIONS", "ExitRules.apply", "ShardOwners.areSeparate");
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.lockstep.statemachine");

    @Test
    void shouldImportOnlyTheLanguageAndAgronasCollections() {
        // invoke and runtime: what the compiler itself puts in for lambdas, strings, records and enum switches
        classes()
                .that()
                .resideInAPackage(ENGINE)
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage(
                        ENGINE,
                        "java.lang",
                        "java.lang.invoke",
                        "java.lang.runtime",
                        "java.lang.annotation",
                        "org.agrona.collections",
                        "org.jspecify.annotations")
                .check(CLASSES);
    }

    @Test
    void shouldHaveNoFloatingPoint() {
        noFields()
                .that()
                .areDeclaredInClassesThat()
                .resideInAPackage(ENGINE)
                .should()
                .haveRawType(double.class)
                .orShould()
                .haveRawType(float.class)
                .check(CLASSES);
        methods()
                .that()
                .areDeclaredInClassesThat()
                .resideInAPackage(ENGINE)
                .should()
                .notHaveRawReturnType(double.class)
                .andShould()
                .notHaveRawReturnType(float.class)
                .check(CLASSES);
    }

    @Test
    void shouldHaveNoStaticStateThatChanges() {
        fields().that()
                .areDeclaredInClassesThat()
                .resideInAPackage(ENGINE)
                .and()
                .areStatic()
                .should()
                .haveModifier(JavaModifier.FINAL)
                .check(CLASSES);
    }

    @Test
    void shouldSeeWireMessagesOnlyInWire() {
        noClasses()
                .that()
                .resideInAPackage(ENGINE)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.lockstep.codecs..")
                .check(CLASSES);
    }

    @Test
    void shouldNotLetTheEngineKnowItsWire() {
        noClasses()
                .that()
                .resideInAPackage(ENGINE)
                .should()
                .dependOnClassesThat()
                .resideInAPackage("io.lockstep.statemachine.wire..")
                .check(CLASSES);
    }

    @Test
    void shouldKeepTheExitRulesFreeOfLevelsAndCycles() {
        noClasses()
                .that()
                .resideInAPackage("..engine.exit")
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(Levels|Behaviour)")
                .check(CLASSES);
        for (String rules : new String[] {"..engine.exit", "..engine.legacy"}) {
            noClasses()
                    .that()
                    .resideInAPackage(ENGINE)
                    .and()
                    .resideOutsideOfPackage(rules)
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(rules)
                    .check(CLASSES);
        }
    }

    /** A decision about exits that differs between levels belongs behind {@code ExitPolicy}. Lower the number when one moves there. */
    @Test
    void shouldAddNoLevelCheckOfExits() {
        final List<JavaAccess<?>> checks = CLASSES.stream()
                .filter(type ->
                        !type.getPackageName().endsWith(".engine.legacy") && !type.isEquivalentTo(Behaviour.class))
                .<JavaAccess<?>>flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access ->
                        EXIT_LEVEL_CHECKS.contains(access.getTargetOwner().getSimpleName() + "." + access.getName()))
                .toList();

        assertThat(checks)
                .hasSize(33)
                .noneMatch(check -> check.getOriginOwner().getPackageName().endsWith(".engine.exit"));
    }

    /** Levels 9 to 11 share one set of exit rules, and differ only at these places. */
    @Test
    void shouldAddNoDifferenceBetweenTheLevelsOfTodaysExitRules() {
        final Set<String> checks = Set.of(
                "TradeEnds.apply",
                "ExitRules.endTrades",
                "ExitRules.separateMoney",
                "ShardOwners.completeExits",
                "ShardOwners.mayIncludeLateOwner",
                "ShardOwners.countWaitingEntries");

        assertThat(CLASSES.stream().flatMap(type -> type.getMethodCallsFromSelf().stream()))
                .filteredOn(call -> checks.contains(call.getTargetOwner().getSimpleName() + "." + call.getName()))
                .hasSize(28);
    }

    @Test
    void shouldKeepTheStateFreeOfTheCodeThatActsOnIt() {
        final String actors =
                "Engine|EngineState|.*Desk|.*Handler|ExitPolic.*|ExitRules|RiskEngine|Supervision|StrategyRuntime|Rebalancer|OrderWorker|Executions|Backstops|Bookkeeper|Outbox|Leases";

        assertThat(CLASSES.get(EngineState.class).getTransitiveDependenciesFromSelf())
                .anyMatch(dependency -> dependency.getTargetClass().isEquivalentTo(PortfolioLeg.class))
                .filteredOn(dependency ->
                        dependency.getTargetClass().getPackageName().startsWith("io.lockstep."))
                .filteredOn(dependency ->
                        dependency.getTargetClass().getSimpleName().matches(actors))
                .isEmpty();
    }
}
