package io.lockstep.archivetools.verify;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What to do about a member whose log is not good. A member that comes back empty has forgotten what it had: to replace its data
 * is said only where so many others are seen to be whole, and to have all that was written, that they are a majority without it.
 */
final class Repair {
    static final String NOBODY_KNOWS =
            "do not move or delete anything: there is no majority that shows which log is correct. Copy all data directories, then"
                    + " follow ops/runbooks/damaged-log.md";

    private final Collection<MemberReplay> members;
    private final long written;
    private final boolean isCell;
    private final int majority;

    /**
     * @param directories by member id
     * @param written up to where anything may have been committed
     * @param isCell whether all members' directories were asked for, or only one's
     */
    Repair(Collection<MemberReplay> members, Set<Integer> directories, long written, boolean isCell) {
        this.members = members;
        this.written = written;
        this.isCell = isCell;
        final Set<Integer> known = new TreeSet<>(directories);
        members.forEach(member -> known.addAll(member.knownMembers()));
        majority = known.size() / 2 + 1;
    }

    /** For a member whose log is of no use. */
    String of(int memberId, Path directory) {
        if (!isCell) {
            return "do not move or delete anything yet: only this member's log was checked. Verify the directories of"
                    + " all members together, then follow ops/runbooks/damaged-log.md";
        }
        final List<MemberReplay> whole = members.stream()
                .filter(member -> member.memberId() != memberId && member.damage() == null)
                .toList();
        final List<MemberReplay> complete =
                whole.stream().filter(member -> member.endPosition() >= written).toList();
        if (complete.size() >= majority) {
            return "stop member " + memberId + ", give " + directory
                    + " a copy of another member's data (lockstep replace --id " + memberId + "), and start it while "
                    + names(complete) + " run: they have the whole log (ops/runbooks/damaged-log.md)";
        }
        if (whole.size() >= majority) {
            return "do not move or delete anything yet: " + names(whole)
                    + " are undamaged, but not all of them have the"
                    + " whole log. Let them run until they have it, and verify again";
        }
        return "do not move or delete anything: "
                + (whole.isEmpty() ? "no other member is undamaged. " : "only " + names(whole) + " is undamaged. ")
                + "Copy all data directories, then follow ops/runbooks/damaged-log.md";
    }

    /** The member itself cuts off an incomplete block at the very end of its log when it starts. */
    String ofDamage(MemberReplay member) {
        if (!member.isTorn()) {
            return of(member.memberId(), member.directory());
        }
        return "a crash, a power failure, or copying the files of a running member leaves such an end. If this is a"
                + " copy, copy it again. Otherwise keep a copy of the directory, and start the member while the others"
                + " run: it cuts off the incomplete end, and copies that part from them";
    }

    private static String names(List<MemberReplay> members) {
        return members.stream()
                .map(member -> Integer.toString(member.memberId()))
                .collect(Collectors.joining(" and ", members.size() == 1 ? "member " : "members ", ""));
    }
}
