package io.lockstep.codecs;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class CsvTest {
    @ParameterizedTest
    @ValueSource(strings = {"=SUM(1)", "+A1", "-2+3", "@now", " =1", "-"})
    void shouldKeepAFormulaAsText(String text) {
        assertThat(Csv.field(text)).isEqualTo("'" + text);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "-1", "-0.25", "+3", "-1.5E-7", "BTCUSDT.spot#0", "a=b", "币安人生"})
    void shouldLeaveNumbersAndPlainTextAlone(String text) {
        assertThat(Csv.field(text)).isEqualTo(text);
    }

    @Test
    void shouldQuoteSeparators() {
        assertThat(Csv.row(List.of("a,b", "x;=1", "=\"q\"", "\t=1", "two\nlines")))
                .isEqualTo("\"a,b\",\"x;=1\",\"'=\"\"q\"\"\",\"'\t=1\",\"two\nlines\"");
    }
}
