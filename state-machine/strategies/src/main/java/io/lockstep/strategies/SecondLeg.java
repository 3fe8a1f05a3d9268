package io.lockstep.strategies;

import io.lockstep.statemachine.engine.strategy.StrategyContext;
import java.lang.classfile.ClassFile;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds out from its bytecode whether a strategy accesses a second leg. */
final class SecondLeg {
    private static final Set<String> ACCESSORS = Set.of("otherShard", "otherHolding", "hedge");

    private SecondLeg() {}

    /** @param classes of the jar, by name; those that the strategy refers to are searched too */
    static boolean isUsed(String strategyClass, Map<String, byte[]> classes) {
        final Set<String> seen = new HashSet<>();
        final Deque<String> next = new ArrayDeque<>(List.of(strategyClass));
        while (!next.isEmpty()) {
            final String name = next.remove();
            final byte[] content = classes.get(name);
            if (content == null || !seen.add(name)) {
                continue;
            }
            for (final PoolEntry entry : ClassFile.of().parse(content).constantPool()) {
                if (entry instanceof ClassEntry type) {
                    next.add(nameOf(type));
                } else if (entry instanceof MethodRefEntry method
                        && nameOf(method.owner()).equals(StrategyContext.class.getName())
                        && ACCESSORS.contains(method.name().stringValue())) {
                    return true;
                }
            }
        }
        return false;
    }

    private static String nameOf(ClassEntry type) {
        return type.asInternalName().replace('/', '.');
    }
}
