package io.lockstep.marketfiles.text;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigDecimal;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class NumberTextTest {
    private static final int EXPONENT = -8;

    private static long parse(String text, boolean hasDecimalComma) {
        final byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        return new NumberText(hasDecimalComma).parse(bytes, 0, bytes.length, EXPONENT);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "42283.58000000 | 4228358000000",
                "0.00000001 | 1",
                ".5 | 50000000",
                "12. | 1200000000",
                "-0.00012359 | -12359",
                "+7 | 700000000",
                "1.5e-05 | 1500",
                "1.234E+03 | 123400000000",
                "61590.299999999996 | 6159030000000",
                "0.30000000000000004 | 30000000",
                "1,234,567.5 | 123456750000000",
                "1 234.5 | 123450000000",
                "1'234.5 | 123450000000",
                "$42,580.10 | 4258010000000",
                "12.34K | 1234000000000",
                "1.5M | 150000000000000",
                "\uFF11\uFF12.5 | 1250000000"
            })
    void shouldReadNumbers(String text, long expected) {
        assertThat(parse(text, false)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"1.234,5 | 123450000000", "0,5 | 50000000", "1\u00A0234,5 | 123450000000", "12 | 1200000000"})
    void shouldReadDecimalCommas(String text, long expected) {
        assertThat(parse(text, true)).isEqualTo(expected);
    }

    @Test
    void shouldReadSpacesOfWindows() {
        final byte[] bytes = "1\u00A0234,5".getBytes(Charset.forName("windows-1252"));
        assertThat(new NumberText(true).parse(bytes, 0, bytes.length, EXPONENT)).isEqualTo(123_450_000_000L);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "  ", "NaN", "nan", "null", "N/A", "-", "None"})
    void shouldSayThatThereIsNone(String text) {
        assertThat(parse(text, false)).isEqualTo(NumberText.NONE);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "about 5",
                "1,23",
                "12,34.5",
                "1.2.3",
                "1e",
                "e5",
                "inf",
                "#DIV/0!",
                "1,5",
                "1234,567",
                "0x10",
                ".",
                "5-"
            })
    void shouldRefuseWhatIsNone(String text) {
        assertThatThrownBy(() -> parse(text, false))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage(text + " is not a number");
    }

    @Test
    void shouldRefuseWhatDoesNotFit() {
        assertThatThrownBy(() -> parse("92233720369", false)).hasMessageContaining("too large");
        assertThatThrownBy(() -> parse("1e300", false)).hasMessageContaining("too large");
        assertThatThrownBy(() -> parse("0.000000001234", false)).hasMessageContaining("too many decimals");
    }

    /** Against the careful arithmetic of the JDK. */
    @Test
    void shouldReadAnyNumberExactly() {
        final Random random = new Random(7);
        for (int i = 0; i < 100_000; i++) {
            final long units = random.nextLong() >> random.nextInt(63);
            final BigDecimal number = BigDecimal.valueOf(units, random.nextInt(9));
            final BigDecimal expected = number.movePointRight(-EXPONENT);
            if (expected.abs().compareTo(BigDecimal.valueOf(Long.MAX_VALUE)) < 0) {
                final String text = random.nextBoolean() ? number.toPlainString() : number.toString();
                assertThat(parse(text, false)).as(text).isEqualTo(expected.longValueExact());
                assertThat(parse(text.replace('.', ','), true)).as(text).isEqualTo(expected.longValueExact());
            }
        }
    }
}
