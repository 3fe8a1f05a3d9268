package io.lockstep.simulation;

import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/**
 * Finds the source lines of older behaviour levels in the engine's bytecode: those that branch on the level, and those that cannot run when
 * {@code Levels.has} is always true. That includes the legacy classes, and the methods that only such lines call.
 */
final class OlderLevels {
    private record Method(ClassNode owner, MethodNode node) {
        /** Without the class, so that a call through an interface keeps every implementation. */
        String signature() {
            return node.name + node.desc;
        }
    }

    private final List<Method> methods;
    private final Set<String> levelTests = new HashSet<>(Set.of("io/lockstep/statemachine/engine/Levels.has"));
    private final Set<AbstractInsnNode> current = new HashSet<>();
    private final Set<String> lines = new HashSet<>();

    OlderLevels(Collection<byte[]> classes) {
        methods = classes.stream()
                .map(OlderLevels::parse)
                .flatMap(owner -> owner.methods.stream().map(node -> new Method(owner, node)))
                .toList();
        boolean hasGrown = true;
        while (hasGrown) {
            hasGrown = levelTests.addAll(methods.stream()
                    .filter(this::onlyReturnsLevelTest)
                    .map(each -> each.owner.name + "." + each.node.name)
                    .toList());
        }
        methods.stream()
                .filter(each -> !each.owner.name.matches(".*/(legacy/|Legacy).*"))
                .forEach(each -> follow(each.node));
        removeUncalledMethods();
        methods.forEach(this::collectLines);
    }

    /** @param className with slashes */
    boolean contains(String className, int line) {
        return lines.contains(className + ":" + line);
    }

    private static ClassNode parse(byte[] bytes) {
        final ClassNode node = new ClassNode();
        new ClassReader(bytes).accept(node, ClassReader.SKIP_FRAMES);
        return node;
    }

    private static Stream<AbstractInsnNode> code(Method method) {
        return Stream.of(method.node.instructions.toArray());
    }

    private boolean onlyReturnsLevelTest(Method method) {
        return code(method).noneMatch(JumpInsnNode.class::isInstance)
                && code(method).anyMatch(each -> each.getOpcode() == Opcodes.IRETURN && followsLevelTest(each));
    }

    private boolean followsLevelTest(AbstractInsnNode instruction) {
        AbstractInsnNode previous = instruction.getPrevious();
        while (previous != null && previous.getOpcode() < 0) {
            previous = previous.getPrevious();
        }
        return previous instanceof MethodInsnNode call && levelTests.contains(call.owner + "." + call.name);
    }

    private boolean branchesOnLevel(AbstractInsnNode instruction) {
        return (instruction.getOpcode() == Opcodes.IFEQ || instruction.getOpcode() == Opcodes.IFNE)
                && followsLevelTest(instruction);
    }

    private void follow(MethodNode method) {
        final Deque<AbstractInsnNode> due = new ArrayDeque<>();
        Stream.ofNullable(method.instructions.getFirst()).forEach(due::add);
        method.tryCatchBlocks.forEach(each -> due.add(each.handler));
        while (!due.isEmpty()) {
            final AbstractInsnNode instruction = due.pop();
            if (current.add(instruction)) {
                successors(instruction).forEach(due::add);
            }
        }
    }

    private Stream<? extends AbstractInsnNode> successors(AbstractInsnNode instruction) {
        final int opcode = instruction.getOpcode();
        return switch (instruction) {
            case JumpInsnNode jump
            when branchesOnLevel(jump) -> Stream.of(opcode == Opcodes.IFNE ? jump.label : jump.getNext());
            case JumpInsnNode jump when opcode == Opcodes.GOTO -> Stream.of(jump.label);
            case JumpInsnNode jump -> Stream.of(jump.label, jump.getNext());
            case TableSwitchInsnNode table -> Stream.concat(table.labels.stream(), Stream.of(table.dflt));
            case LookupSwitchInsnNode table -> Stream.concat(table.labels.stream(), Stream.of(table.dflt));
            default ->
                opcode == Opcodes.ATHROW || (opcode >= Opcodes.IRETURN && opcode <= Opcodes.RETURN)
                        ? Stream.empty()
                        : Stream.ofNullable(instruction.getNext());
        };
    }

    /** A method without any caller in the engine stays, because other modules call it. */
    private void removeUncalledMethods() {
        final Set<String> called = calls(methods.stream().flatMap(OlderLevels::code));
        int size = 0;
        while (size != current.size()) {
            size = current.size();
            final Set<String> stillCalled = calls(current.stream());
            methods.stream()
                    .filter(each -> called.contains(each.signature()) && !stillCalled.contains(each.signature()))
                    .flatMap(OlderLevels::code)
                    .forEach(current::remove);
        }
    }

    private static Set<String> calls(Stream<AbstractInsnNode> code) {
        final Set<String> signatures = new HashSet<>();
        code.forEach(instruction -> {
            if (instruction instanceof MethodInsnNode call) {
                signatures.add(call.name + call.desc);
            } else if (instruction instanceof InvokeDynamicInsnNode lambda) {
                Stream.of(lambda.bsmArgs)
                        .flatMap(each -> each instanceof Handle handle ? Stream.of(handle) : Stream.empty())
                        .forEach(each -> signatures.add(each.getName() + each.getDesc()));
            }
        });
        return signatures;
    }

    private void collectLines(Method method) {
        int line = 0;
        for (AbstractInsnNode instruction : method.node.instructions) {
            if (instruction instanceof LineNumberNode number) {
                line = number.line;
            } else if (instruction.getOpcode() >= 0
                    && (!current.contains(instruction) || branchesOnLevel(instruction))) {
                lines.add(method.owner.name + ":" + line);
            }
        }
    }
}
