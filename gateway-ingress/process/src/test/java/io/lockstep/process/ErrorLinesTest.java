package io.lockstep.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ErrorLinesTest {
    private final List<String> lines = new ArrayList<>();
    private long nowNs;
    private final ErrorLines errors = new ErrorLines(lines::add, () -> nowNs);

    private void report(String what) {
        errors.onError(new IOException(what));
    }

    @Test
    void shouldCountWhatIsRepeatedAndSayWhatIsNewAtOnce() {
        for (int i = 0; i < 1_000; i++) {
            report("no way to a");
            report("no way to b");
        }
        nowNs += ErrorLines.SILENCE_NS - 1;
        report("no way to a");
        report("disk");
        nowNs += 1;
        report("no way to a");
        nowNs += ErrorLines.SILENCE_NS;
        report("no way to a");
        assertThat(lines)
                .containsExactly(
                        "java.io.IOException: no way to a",
                        "java.io.IOException: no way to b",
                        "java.io.IOException: disk",
                        "java.io.IOException: no way to a (1000 more since the last line)",
                        "java.io.IOException: no way to a");
    }

    @Test
    void shouldRememberOnlyTheLatest() {
        for (int i = 0; i <= ErrorLines.REMEMBERED; i++) {
            report("number " + i);
        }
        lines.clear();
        report("number 1");
        report("number 0");
        assertThat(lines).containsExactly("java.io.IOException: number 0");
    }
}
