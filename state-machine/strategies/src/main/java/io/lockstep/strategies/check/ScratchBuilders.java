package io.lockstep.strategies.check;

import java.lang.classfile.ClassFile;
import java.lang.classfile.CodeElement;
import java.lang.classfile.Instruction;
import java.lang.classfile.Opcode;
import java.lang.classfile.instruction.BranchInstruction;
import java.lang.classfile.instruction.FieldInstruction;
import java.lang.classfile.instruction.InvokeInstruction;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the {@link StringBuilder} fields that only save an allocation: a method empties them before their use, or straight after it. */
public final class ScratchBuilders {
    /** Over a method's events for one field: E empties it, U uses it, and B is a branch. */
    private static final Pattern SCRATCH_USE = Pattern.compile("E.*|.*UEB*");

    private ScratchBuilders() {}

    /** As {@code package.Class.field}. */
    public static Set<String> in(Map<String, byte[]> classes) {
        return classes.values().stream()
                .flatMap(content -> ClassFile.of().parse(content).methods().stream())
                .filter(method -> !method.methodName().stringValue().startsWith("<"))
                .flatMap(method -> method.code().stream())
                .flatMap(code -> inMethod(code.elementStream()
                        .filter(Instruction.class::isInstance)
                        .toList()))
                .collect(Collectors.toSet());
    }

    static String name(FieldInstruction field) {
        return field.owner().asInternalName().replace('/', '.') + "."
                + field.name().stringValue();
    }

    private static Stream<String> inMethod(List<CodeElement> code) {
        final Map<String, String> events = new HashMap<>();
        for (int i = 0; i < code.size(); i++) {
            if (code.get(i) instanceof BranchInstruction) {
                events.replaceAll((_, before) -> before + "B");
            } else if (code.get(i) instanceof FieldInstruction field
                    && field.type().equalsString("Ljava/lang/StringBuilder;")) {
                final int length = emptyingLength(code.subList(i + 1, code.size()));
                events.merge(name(field), length > 0 ? "E" : "U", String::concat);
                i += length;
            }
        }
        return events.keySet().stream()
                .filter(field -> SCRATCH_USE.matcher(events.get(field)).matches());
    }

    /** The number of instructions of a leading {@code setLength(0)} or {@code delete(0, length())}; 0 if there is neither. */
    private static int emptyingLength(List<CodeElement> code) {
        boolean hasZero = false;
        boolean hasLength = false;
        for (int i = 0; i < code.size(); i++) {
            hasZero |= ((Instruction) code.get(i)).opcode() == Opcode.ICONST_0;
            if (code.get(i) instanceof InvokeInstruction call) {
                if (!hasZero || !call.name().equalsString("length")) {
                    return hasZero && call.name().equalsString(hasLength ? "delete" : "setLength") ? i + 1 : 0;
                }
                hasLength = true;
            }
        }
        return 0;
    }
}
