package io.lockstep.statemachine.wire;

import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * Compares this member's hash at its latest checkpoints with what members report through the log. Two that contradict it with one
 * hash stop it.
 *
 * <p>One of them may be its own earlier self, in a log that it replays: then it is not odd, but its build is another one. So a
 * checkpoint that is replayed is judged when its own report has come, or at the next checkpoint. Its earlier self alone stops it
 * where nobody agrees with it now; where others do, the earlier self was the odd one, with bad memory say.
 */
public final class HashGuard {
    /** How many checkpoints are remembered; reports of older ones are too late to be compared. */
    static final int REMEMBERED = 256;

    private static final int NOBODY = -1;

    private final int memberId;
    private final long startedNs;
    private final long[] positions = new long[REMEMBERED];
    private final long[] hashes = new long[REMEMBERED];
    private final boolean[] replayed = new boolean[REMEMBERED];
    private final long[] agreeing = new long[REMEMBERED];
    private final long[] contradictions = new long[REMEMBERED];
    private final long[] contradicting = new long[REMEMBERED];
    private int next;
    private long agreed;
    private long contradicted;
    private int maxContradicting;

    /** @param memberId -1 for one that is no member: it compares, and never stops itself */
    public HashGuard(int memberId) {
        this(memberId, 0);
    }

    /** @param startedNs when the member's process began: inputs of an earlier time are replayed */
    public HashGuard(int memberId, long startedNs) {
        this.memberId = memberId;
        this.startedNs = startedNs;
    }

    /** @throws DivergenceException if nothing has come that speaks for this member at the last checkpoint */
    void onCheckpoint(long position, long timeNs, long hash) {
        judge((next + REMEMBERED - 1) % REMEMBERED, true);
        positions[next] = position;
        hashes[next] = hash;
        replayed[next] = timeNs < startedNs;
        agreeing[next] = 0;
        contradicting[next] = 0;
        next = (next + 1) % REMEMBERED;
    }

    /**
     * A member's report, from the log.
     *
     * @throws DivergenceException if it is now certain that this member is the odd one
     */
    void onReport(int reporter, long position, long hash) {
        for (int i = 0; i < REMEMBERED; i++) {
            if (positions[i] == position && position > 0) {
                compare(i, reporter, hash);
                return;
            }
        }
    }

    private void compare(int checkpoint, int reporter, long hash) {
        if (hash == hashes[checkpoint]) {
            agreed++;
            agreeing[checkpoint] |= 1L << reporter;
        } else {
            contradicted++;
            if (contradictions[checkpoint] != hash) {
                contradictions[checkpoint] = hash;
                contradicting[checkpoint] = 0;
            }
            contradicting[checkpoint] |= 1L << reporter;
            maxContradicting = Math.max(maxContradicting, Long.bitCount(contradicting[checkpoint]));
        }
        judge(checkpoint, false);
    }

    /** @param isLast whether no more reports are waited for */
    private void judge(int checkpoint, boolean isLast) {
        if (memberId == NOBODY) {
            return;
        }
        final long self = 1L << memberId;
        final boolean isContradictedByItself = (contradicting[checkpoint] & self) != 0;
        final boolean isContradictedByTwo = Long.bitCount(contradicting[checkpoint]) >= 2;
        if (isContradictedByItself && (isContradictedByTwo || (isLast && agreeing[checkpoint] == 0))) {
            throw otherBuild(checkpoint);
        }
        final boolean isItselfHeard = !replayed[checkpoint] || (agreeing[checkpoint] & self) != 0;
        if (isContradictedByTwo && (isItselfHeard || isLast)) {
            throw oddMember(checkpoint);
        }
    }

    private DivergenceException otherBuild(int checkpoint) {
        return new DivergenceException("member " + memberId + " reported state hash " + hex(contradictions[checkpoint])
                + " at position " + positions[checkpoint] + ", but now computes " + hex(hashes[checkpoint])
                + " from the same log. This build probably decides differently from the one that wrote the log."
                + " Start the previous build again, and keep all data: ops/runbooks/damaged-log.md");
    }

    private DivergenceException oddMember(int checkpoint) {
        final String others = LongStream.range(0, Long.SIZE)
                .filter(member -> (contradicting[checkpoint] & 1L << member) != 0)
                .mapToObj(Long::toString)
                .collect(Collectors.joining(" and "));
        return new DivergenceException("members " + others + " have state hash " + hex(contradictions[checkpoint])
                + " at position " + positions[checkpoint] + ", member " + memberId + " has " + hex(hashes[checkpoint])
                + ". Only this member differs: its memory may be faulty, or it runs another build. Keep its data, and"
                + " let the others trade on: ops/runbooks/damaged-log.md");
    }

    /** Reports that said the same as this member. */
    public long agreed() {
        return agreed;
    }

    /** The latest position at which so many members reported what is so here; 0 is none. */
    public long lastAgreed(int members) {
        long last = 0;
        for (int i = 0; i < REMEMBERED; i++) {
            if (Long.bitCount(agreeing[i]) >= members) {
                last = Math.max(last, positions[i]);
            }
        }
        return last;
    }

    /** Reports that said otherwise: any is an alarm. */
    public long contradicted() {
        return contradicted;
    }

    /** Whether so many members have agreed on another hash at some checkpoint. */
    public boolean isContradictedBy(int members) {
        return maxContradicting >= members;
    }

    private static String hex(long hash) {
        return String.format("%016x", hash);
    }
}
