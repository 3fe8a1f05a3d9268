package io.lockstep.statemachine.story;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each example of the rules for stops and hedging links to a story with the same numbers. {@link StoryTest} runs those stories. */
final class ManualStoriesTest {
    private static final Path PAGES = Path.of(System.getProperty("lockstep.root", ".."), "ops/docs/trading");
    private static final Pattern EXAMPLE = Pattern.compile("(?m)(^>.*\n)+");
    private static final Pattern LINK = Pattern.compile("\\[story]\\(([^)]+/stories/[^)]+\\.txt)\\)");
    private static final Pattern NUMBER = Pattern.compile("\\d+(\\.\\d+)?");

    @ParameterizedTest
    @ValueSource(strings = {"stops.md", "hedging.md"})
    void shouldHaveAStoryWithTheNumbersOfEachExample(String page) throws IOException {
        final List<String> examples = matches(EXAMPLE, Files.readString(PAGES.resolve(page)));

        assertThat(examples).isNotEmpty();
        for (String example : examples) {
            final Matcher link = LINK.matcher(example);
            assertThat(link.find()).as("a link to the story of%n%s", example).isTrue();
            // A comment proves nothing, and a story writes a setting of 5 s as 5000ms.
            final String story = Files.readString(PAGES.resolve(link.group(1)))
                    .replaceAll("(?m)^#.*", "")
                    .replace("000ms", "s");
            assertThat(matches(NUMBER, story))
                    .as("the numbers in the story of%n%s", example)
                    .containsAll(matches(NUMBER, link.replaceAll("").replace(",", "")));
        }
    }

    private static List<String> matches(Pattern pattern, String text) {
        return pattern.matcher(text).results().map(MatchResult::group).toList();
    }
}
