package io.lockstep.statemachine.hosting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.code_intelligence.jazzer.junit.FuzzTest;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Predicate;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

/** Compares schedules and time zones with {@code java.time}, for years whose rules no JDK update will change. */
final class CalendarRuleTest {
    private static final long SECOND_NS = 1_000_000_000L;
    private static final long FROM = Instant.parse("2009-01-01T00:00:00Z").getEpochSecond();
    private static final long TO = Instant.parse("2025-01-01T00:00:00Z").getEpochSecond();
    private static final List<String> ZONES = ZoneTable.names().stream()
            .filter(ZoneId.getAvailableZoneIds()::contains)
            .toList();

    @Test
    void shouldKeepTheTableThatOldLogsDependOn() throws IOException {
        final CRC32 checksum = new CRC32();
        try (InputStream table = ZoneTable.class.getResourceAsStream(ZoneTable.RESOURCE)) {
            checksum.update(table.readAllBytes());
        }
        assertThat(checksum.getValue()).isEqualTo(1090854514L);
        assertThat(ZONES).hasSizeGreaterThan(580);
        assertThat(CalendarRule.parse("SUN 02:30 America/New_York")
                        .nextAfter(Instant.parse("2100-03-13T00:00:00Z").getEpochSecond() * SECOND_NS))
                .isEqualTo(Instant.parse("2100-03-14T07:30:00Z").getEpochSecond() * SECOND_NS);
    }

    @Test
    void shouldChangeTheOffsetAtTheSameSecondAsTheJdk() {
        for (String name : ZONES) {
            final ZoneRule zone = ZoneRule.parse(name);
            final var rules = ZoneId.of(name).getRules();
            assertThat(zone.offsetSeconds(FROM))
                    .as(name)
                    .isEqualTo(rules.getOffset(Instant.ofEpochSecond(FROM)).getTotalSeconds());
            var change = rules.nextTransition(Instant.ofEpochSecond(FROM));
            for (; change != null && change.toEpochSecond() < TO; change = rules.nextTransition(change.getInstant())) {
                assertThat(zone.offsetSeconds(change.toEpochSecond() - 1))
                        .as("%s %s", name, change)
                        .isEqualTo(change.getOffsetBefore().getTotalSeconds());
                assertThat(zone.offsetSeconds(change.toEpochSecond()))
                        .as("%s %s", name, change)
                        .isEqualTo(change.getOffsetAfter().getTotalSeconds());
                for (LocalDateTime local : List.of(
                        change.getDateTimeBefore().minusSeconds(1),
                        change.getDateTimeBefore(),
                        change.getDateTimeAfter())) {
                    assertThat(zone.epochSecond(local.toEpochSecond(ZoneOffset.UTC)))
                            .as("%s %s", name, local)
                            .isEqualTo(local.atZone(ZoneId.of(name)).toEpochSecond());
                }
            }
        }
    }

    @Test
    void shouldFindTheSameNextTimeAsTheJdk() {
        final List<Map.Entry<String, Predicate<LocalDate>>> days = List.of(
                Map.entry("daily", _ -> true),
                Map.entry("MON-FRI", day -> day.getDayOfWeek().getValue() <= 5),
                Map.entry(
                        "sat-mon, wed",
                        day -> Set.of(6, 7, 1, 3).contains(day.getDayOfWeek().getValue())),
                Map.entry("SUN", day -> day.getDayOfWeek() == DayOfWeek.SUNDAY),
                Map.entry("day 28", day -> day.getDayOfMonth() == 28),
                Map.entry("last day", day -> day.getDayOfMonth() == day.lengthOfMonth()));
        final SplittableRandom random = new SplittableRandom(7);
        for (int i = 0; i < 10_000; i++) {
            final var rule = days.get(random.nextInt(days.size()));
            final String zone = i % 10 == 0 ? "UTC-09:30" : ZONES.get(random.nextInt(ZONES.size()));
            final LocalTime time = LocalTime.of(random.nextInt(i % 2 == 0 ? 4 : 24), 30 * random.nextInt(2));
            final long now = random.nextLong(FROM, TO - 40 * EpochDays.SECONDS) / 1_800 * 1_800;
            final long expected = Stream.iterate(
                            LocalDate.ofEpochDay(now / EpochDays.SECONDS - 2), day -> day.plusDays(1))
                    .filter(rule.getValue())
                    .mapToLong(
                            day -> ZonedDateTime.of(day, time, ZoneId.of(zone)).toEpochSecond())
                    .filter(second -> second > now)
                    .findFirst()
                    .orElseThrow();
            final String text = rule.getKey() + " " + time + " " + zone;
            assertThat(CalendarRule.parse(text).nextAfter(now * SECOND_NS))
                    .as("%s after %d", text, now)
                    .isEqualTo(expected * SECOND_NS);
        }
    }

    @Test
    void shouldNameWhatItCannotRead() {
        assertThatThrownBy(() -> CalendarRule.parse("day 31 00:00 UTC"))
                .hasMessageContainingAll("but is \"day 31 00:00 UTC\"", "day 1 to day 28");
        assertThatThrownBy(() -> CalendarRule.parse("daily 09:30")).hasMessageContaining("DAYS HH:MM ZONE");
        assertThatThrownBy(() -> CalendarRule.parse("daily 09:30 EST"))
                .hasMessageContaining("unknown time zone \"EST\"");
        assertThatThrownBy(() -> CalendarRule.parse("daily 09:30 sao_paulo"))
                .hasMessageContaining("such as America/Sao_Paulo");
    }

    static Stream<byte[]> texts() {
        return Stream.of(
                        "daily 00:00 UTC",
                        "MON-FRI,SUN 9:30 America/New_York",
                        "last day 24:00 UTC+14",
                        "15m",
                        "999999w",
                        "")
                .map(text -> text.getBytes(StandardCharsets.UTF_8));
    }

    @MethodSource("texts")
    @FuzzTest
    void shouldReadOrRefuseAnyScheduleAndTimeFrame(byte[] input) {
        final String text = new String(input, StandardCharsets.UTF_8);
        try {
            assertThat(CalendarRule.parse(text).nextAfter(FROM * SECOND_NS) / SECOND_NS - FROM)
                    .isBetween(1L, 32 * EpochDays.SECONDS);
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageMatching("(?s)a schedule must be.*|unknown time zone.*");
        }
        try {
            assertThat(HostedTimeframe.parseNs(text)).isBetween(SECOND_NS, 366 * EpochDays.SECONDS * SECOND_NS);
        } catch (IllegalArgumentException e) {
            assertThat(e).hasMessageStartingWith("a time frame must be");
        }
    }
}
