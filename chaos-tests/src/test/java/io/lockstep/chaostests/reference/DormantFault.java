package io.lockstep.chaostests.reference;

import static io.lockstep.chaostests.reference.PredictedCell.CHANNEL_PORT;
import static io.lockstep.chaostests.reference.PredictedCell.VENUE_PORT;

import java.util.List;

/**
 * A fault of a standby machine that does no harm until another machine is lost. Its commands run one by one in that machine's deployment folder.
 * A command of Lockstep can use the machine's number, {@code $machine}, and any other the second survivor's address, {@code $peer}.
 */
@SuppressWarnings("ImmutableEnumChecker") // the lists are unmodifiable
enum DormantFault {
    NONE(false, "", "", "^Trading survives"),

    FULL_DISK(
            false,
            "fallocate -l $(($(df -k --output=avail ../data | tail -n 1) - 8000))K ../data/other-file",
            "rm ../data/other-file",
            "member-. on HOST has \\d MB of free disk space.* Free space"),

    MISSING_LINK(
            false,
            "iptables -A INPUT -s $peer -j DROP",
            "iptables -F",
            "on HOST .*cannot reach each other.* firewalls"),

    MISSING_PACKAGE(
            false,
            "mv ../python/lib/*/site-packages/sizing.py ..; lockstep process restart runner-$machine",
            "mv ../sizing.py ../python/lib/*/site-packages",
            "runner-. on HOST cannot serve bot keeper.* Install"),

    NO_ROUTE(
            true,
            "iptables -A OUTPUT -p tcp --dport " + VENUE_PORT + " -j DROP",
            "iptables -F",
            "gateway-. on HOST .*access to the exchange",
            "feed-. on HOST .*access to the exchange"),

    WRONG_KEY(
            true,
            "mv keys/venue.key ..; cp other-keys/venue.key keys; lockstep process restart gateway-$machine",
            "mv -f ../venue.key keys",
            "gateway-. on HOST cannot serve account .*\\(.*(?i:signature|key).*\\).* API key"),

    MISSING_KEY(
            true,
            "mv keys/venue.key ..; lockstep process restart gateway-$machine; "
                    + "timeout 90 sh -c 'until find ../data -name \\*.stopped | grep .\ndo sleep 1\ndone'",
            "mv ../venue.key keys",
            "gateway-. on HOST does not respond.* has the cause"),

    DIFFERENT_SETTINGS(
            true,
            "cp lockstep.conf ..; echo 'gateway.absence-margin = 5m' >>lockstep.conf; lockstep process restart gateway-$machine",
            "mv ../lockstep.conf .; lockstep process restart gateway-$machine",
            "gateway-. on HOST .*different settings in the section gateway.* same deployment file"),

    BLOCKED_CHANNEL(
            true,
            "iptables -A OUTPUT -p tcp --dport " + CHANNEL_PORT + " -j REJECT",
            "iptables -F",
            "connect-. on HOST cannot use the channel slack.* access to that service"),

    /** {@link PredictionTest} also restarts the machine with this clock. It comes last, because libfaketime stays loaded. */
    LATE_CLOCK(
            false,
            "echo -10 >../clock",
            "echo +0 >../clock",
            "member-. on HOST has a clock that is \\d+ ms behind.* Synchronise");

    final String plant;
    final String remedy;

    /** Regular expressions for lines of {@code status}, each with the fault and its remedy. HOST is the machine's address. */
    final List<String> reports;

    private final boolean needsServices;

    /** @param needsServices whether it affects a gateway, feed or notifier, which the third machine lacks */
    DormantFault(boolean needsServices, String plant, String remedy, String... reports) {
        this.needsServices = needsServices;
        this.plant = plant;
        this.remedy = remedy;
        this.reports = List.of(reports);
    }

    /** The survivor that gets the fault. */
    int standbyFor(int lost) {
        return needsServices && lost == 2 ? 1 : lost % 3 + 1;
    }
}
