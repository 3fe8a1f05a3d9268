package io.lockstep.chaostests.members;

import io.aeron.cluster.ElectionState;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.VoteDecoder;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The winner of a ballot is out of reach before anybody follows it. Aeron has no time limit for what is waited for then. */
@Tag("slow")
final class InterruptedElectionTest {
    /** So slow are clocks that a ballot lasts until all is set. */
    private static final long SLOW_PPM = -900_000;

    /** Longer than a member that starts waits for all others, than a ballot, and than a vote counts as a sign of life. */
    private static final long OVER_NS = TimeUnit.SECONDS.toNanos(2);

    private record Ballot(MemberUnderTest candidate, MemberUnderTest voter) {}

    @TempDir
    private Path directory;

    private MemberCluster cluster;
    private MemberUnderTest first;
    private List<MemberUnderTest> others;

    @BeforeEach
    void trade() throws IOException {
        cluster = new MemberCluster(directory, 1);
        cluster.client().load(true);
        cluster.awaitOrders(MemberCluster.SOME_ORDERS);
        cluster.converge();
        first = cluster.awaitLeader();
        others = cluster.followersOf(first);
    }

    @AfterEach
    void close() {
        cluster.close();
    }

    /** It waits for a majority to take the end of its log, which the others do without. */
    @Test
    void shouldJoinTheLeaderThatOthersElectedMeanwhile() throws IOException {
        others.forEach(other -> cluster.network().cutStream(first.id(), other.id(), FaultyNetwork.LOG));
        final long before = first.recordedPosition();
        cluster.client().load(true);
        cluster.await("a tail", () -> first.recordedPosition() > before);
        killAll();
        final MemberUnderTest winner = ballot(first, others.getFirst()).candidate();
        cluster.network().isolate(winner.id());
        endBallot(winner);

        cluster.startAll();
        cluster.awaitLeaderOtherThan(List.of(winner));
        cluster.network().heal();
        tradeOnWithAll();
    }

    /** The voter follows it no more, and cannot be elected itself: the winner votes against it. */
    @Test
    void shouldElectAnewWhenItsVoterHasVotedAgain() throws IOException {
        killAll();
        final Ballot won = ballot(others.getFirst(), others.getLast());
        cluster.network().isolate(won.candidate().id());
        endBallot(won.candidate());

        won.voter().kill();
        cluster.network().isolate(won.candidate().id());
        ballot(won.voter(), first).candidate().kill();
        cluster.members().forEach(member -> member.settableClock().drift(0));
        cluster.network().heal();
        tradeOn();
        tradeOnWithAll();
    }

    /** It has said that nothing is committed, since it knew of nobody, and ends before it knows better. */
    @Test
    void shouldNotWaitForItsWordOnWhatIsCommitted() throws IOException {
        killAll();
        final MemberUnderTest winner =
                ballot(others.getFirst(), others.getLast()).candidate();
        cluster.network().deafen(winner.id());
        endBallot(winner);
        cluster.awaitMessage(
                winner, others.get(others.getFirst() == winner ? 1 : 0), NewLeadershipTermDecoder.TEMPLATE_ID);
        winner.kill();

        first.start();
        tradeOn();
        tradeOnWithAll();
    }

    /** It keeps announcing commit position 0, which must not keep the others from electing a leader. */
    @Test
    void shouldReplaceAWinnerThatReceivesNoPositions() throws IOException {
        killAll();
        final Ballot won = ballot(others.getFirst(), others.getLast());
        final MemberUnderTest winner = won.candidate();
        for (MemberUnderTest member : List.of(won.voter(), first)) {
            cluster.network().cutStream(member.id(), winner.id(), FaultyNetwork.CONSENSUS);
        }
        endBallot(winner);
        cluster.awaitMessage(winner, won.voter(), NewLeadershipTermDecoder.TEMPLATE_ID);

        first.start();
        cluster.awaitLeaderOtherThan(List.of(winner));
        cluster.network().heal();
        tradeOnWithAll();
    }

    private void killAll() throws IOException {
        cluster.members().forEach(member -> cluster.network().isolate(member.id()));
        for (MemberUnderTest member : cluster.members()) {
            member.kill();
        }
    }

    /** Two members start. One has the vote of the other, and waits for that of the third. */
    private Ballot ballot(MemberUnderTest one, MemberUnderTest other) throws IOException {
        cluster.network().forgetDeliveries();
        final List<MemberUnderTest> both = List.of(one, other);
        for (MemberUnderTest member : both) {
            member.settableClock().drift(SLOW_PPM);
            member.start();
        }
        cluster.await("two who look", () -> both.stream().allMatch(member -> member.isIn(ElectionState.CANVASS)));
        cluster.members().forEach(member -> member.settableClock().step(OVER_NS));
        cluster.await("a vote", () -> both.stream().anyMatch(member -> member.isIn(ElectionState.FOLLOWER_BALLOT)));
        final Ballot ballot = one.isIn(ElectionState.FOLLOWER_BALLOT) ? new Ballot(other, one) : new Ballot(one, other);
        cluster.awaitMessage(ballot.voter(), ballot.candidate(), VoteDecoder.TEMPLATE_ID);
        return ballot;
    }

    private void endBallot(MemberUnderTest winner) {
        for (MemberUnderTest member : cluster.members()) {
            member.settableClock().step(OVER_NS);
            member.settableClock().drift(0);
        }
        cluster.await("a winner", () -> !winner.isIn(ElectionState.CANDIDATE_BALLOT));
    }

    private void tradeOn() {
        cluster.client().load(true);
        cluster.awaitOrders(MemberCluster.SOME_ORDERS);
    }

    private void tradeOnWithAll() throws IOException {
        cluster.startAll();
        tradeOn();
        cluster.converge();
        new FinalChecks(cluster).run();
    }
}
