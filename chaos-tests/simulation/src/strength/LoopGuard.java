package io.lockstep.simulation;

import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Ends a world in which a mutant loops forever. A thread cannot be stopped, so the mutated class checks a flag at each call and jump. */
public final class LoopGuard {
    /** A timeout counts as a kill, so it must be too long for a busy machine to cause one. */
    private static final long TIMEOUT_SECONDS = 45;

    private static final ScheduledExecutorService TIMER = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().factory());
    private static volatile boolean isOverdue;

    private LoopGuard() {}

    public static void check() {
        if (isOverdue) {
            throw new AssertionError("the world has not ended within " + TIMEOUT_SECONDS + " s");
        }
    }

    static <T> T run(Supplier<T> world) {
        final Future<?> timeout = TIMER.schedule(() -> isOverdue = true, TIMEOUT_SECONDS, TimeUnit.SECONDS);
        try {
            return world.get();
        } finally {
            timeout.cancel(false);
            isOverdue = false;
        }
    }

    static byte[] addChecks(byte[] mutant) {
        final ClassNode node = new ClassNode();
        new ClassReader(mutant).accept(node, 0);
        for (MethodNode method : node.methods) {
            for (AbstractInsnNode each : method.instructions.toArray()) {
                if (each instanceof JumpInsnNode || each.getPrevious() == null) {
                    method.instructions.insertBefore(
                            each,
                            new MethodInsnNode(
                                    Opcodes.INVOKESTATIC, Type.getInternalName(LoopGuard.class), "check", "()V"));
                }
            }
        }
        final ClassWriter writer = new ClassWriter(0);
        node.accept(writer);
        return writer.toByteArray();
    }
}
