package io.lockstep.compatibility.runbooks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.classfile.ClassBuilder;
import java.lang.classfile.ClassElement;
import java.lang.classfile.ClassFile;
import java.lang.classfile.MethodModel;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Quarantines a message on a member whose engine has a planted defect: it throws on cancel-all. */
@Tag("slow")
@Tag("long")
final class CrashLoopRunbookTest {
    @Test
    void shouldRejectTheMessageAndKeepTheStop(@TempDir Path directory) throws Exception {
        try (PackagedCell cell = new PackagedCell(directory)) {
            cell.install(PackagedCell.ROOT, "installed");
            plantDefect(directory);
            cell.start(1, "deployment.members = [\"" + PackagedCell.host(1) + ":20000\"]");
            cell.run("lockstep command submit --shard 1 BUY 0.01 --bracket-stop 58000 --bracket-take-profit 62000");
            cell.awaitOutput("lockstep command show", "stop 58000.* ARMED");

            assertThat(cell.attempt("lockstep command --set timeout=10s cancel-all --with-exits")
                            .exitCode())
                    .isNotZero();
            cell.awaitOutput("grep -h previous data/logs/member-0.log", "the previous run ended in the engine");
            final Runbook page = new Runbook("crash-loop");
            final String stuck = cell.run(page.command("lockstep quarantine"));
            final Matcher position = Pattern.compile("stuck in the engine at log position (\\d+)")
                    .matcher(stuck);
            assertThat(position.find()).as(stuck).isTrue();
            cell.run(page.command("--position", "4379168", position.group(1)));
            page.assertAllUsedExcept();

            cell.awaitOutput("lockstep command show", "(?s)LOG_LOSS.*futures account [^\n]*holdings compared");
            cell.awaitOutput("lockstep command show", "stop 58000.* ARMED; backstop 57420");
            cell.run("lockstep command --set principal=operator-2 approve " + cell.request("lockstep command unkill"));
            cell.awaitTrading();

            // The audit replays the log without the defect, so its hashes match only if it rejects the message too.
            cell.flatten();
            cell.audit();
        }
    }

    private static void plantDefect(Path directory) throws IOException {
        final Path installed;
        try (Stream<Path> files = Files.walk(directory.resolve("installed/lib"))) {
            installed = files.filter(file -> file.getFileName().toString().matches("state-machine-.*jar"))
                    .findFirst()
                    .orElseThrow();
        }
        final Path copy = Files.copy(installed, directory.resolve("defective.jar"));
        try (FileSystem jar = FileSystems.newFileSystem(copy)) {
            final Path handler = jar.getPath("io/lockstep/statemachine/engine/CommandHandler.class");
            Files.write(
                    handler,
                    ClassFile.of().transformClass(ClassFile.of().parse(handler), CrashLoopRunbookTest::breakCancelAll));
        }
        Files.move(copy, installed, StandardCopyOption.REPLACE_EXISTING);
    }

    private static void breakCancelAll(ClassBuilder type, ClassElement element) {
        if (element instanceof MethodModel method && method.methodName().equalsString("onCancelAll")) {
            type.withMethodBody(
                    method.methodName(),
                    method.methodType(),
                    method.flags().flagsMask(),
                    code -> code.aconst_null().athrow());
        } else {
            type.with(element);
        }
    }
}
