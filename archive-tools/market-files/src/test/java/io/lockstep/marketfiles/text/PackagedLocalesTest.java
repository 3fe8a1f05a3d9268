package io.lockstep.marketfiles.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Month names come from the module jdk.localedata, which jdeps cannot find: the package's build script must name it. */
final class PackagedLocalesTest {
    @Test
    void shouldPackageTheLocaleOfEveryLanguageOfMonthNames() throws IOException {
        final String script = Files.readString(Path.of("../../ops/package/build"));
        final Matcher locales = Pattern.compile("--include-locales ([a-z,]+)").matcher(script);

        assertThat(script).containsPattern("--add-modules \\S*jdk.localedata");
        assertThat(locales.find()).isTrue();
        assertThat(locales.group(1).split(",", -1))
                .containsAll(
                        MonthNames.LANGUAGES.stream().map(Locale::getLanguage).toList());
    }
}
