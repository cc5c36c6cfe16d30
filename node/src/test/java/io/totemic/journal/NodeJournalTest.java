/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.journal;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.core.MembershipInput;
import io.totemic.membership.core.MembershipStep;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumExplanation;
import io.totemic.protocol.QuorumStatus;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.SteadyClock;
import io.totemic.totem.loop.Pause;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class NodeJournalTest {

    private static final NodeId ONE = NodeId.of(1);
    private static final NodeId TWO = NodeId.of(2);
    private static final NodeId THREE = NodeId.of(3);
    private static final NodeSet ALL = NodeSet.of(ONE, TWO, THREE);

    private final AtomicLong nowMs = new AtomicLong(1_000);
    private final AtomicLong stepMs = new AtomicLong();
    private final NodeJournal journal =
            new NodeJournal(new SteadyClock(() -> nowMs.get() + stepMs.get(), () -> nowMs.get() * 1_000_000));
    private final JournalProbe probe = new JournalProbe(journal, NodeId.of(1));

    @Test
    void shouldTellWhyARingEndedAndWhoIsPresentSinceWhen() {
        gather(MembershipInput.START);
        deliver(4, ALL, ALL);
        nowMs.set(5_000);
        gather(MembershipInput.TOKEN_LOST);
        // A consequence of the loss, not another cause.
        gather(MembershipInput.CONSENSUS_DEADLINE);
        deliver(8, NodeSet.of(ONE, TWO), NodeSet.EMPTY);

        assertThat(journal.page().ofCluster())
                .extracting(JournalPage.Entry::event)
                .containsExactly(
                        new NodeEvent.RingChanged(ring(4), ALL, ALL, NodeSet.EMPTY, "this node has started"),
                        new NodeEvent.RingChanged(
                                ring(8), NodeSet.of(ONE, TWO), NodeSet.EMPTY, NodeSet.of(THREE), "the token was lost"));
        assertThat(journal.page().presence())
                .containsEntry(ONE, new JournalPage.Presence(true, 1_000, false))
                .containsEntry(THREE, new JournalPage.Presence(false, 5_000, false));
    }

    @Test
    void shouldKnowThatANodeHasArrivedOnlyIfThisOneWasInTheClusterBefore() {
        deliver(4, NodeSet.of(ONE), NodeSet.of(ONE));
        deliver(8, ALL, NodeSet.of(TWO, THREE));
        assertThat(journal.page().presence().values()).noneMatch(JournalPage.Presence::hasArrived);

        journal.add(new NodeEvent.QuorumChanged(true, "enough votes"));
        deliver(12, ALL, NodeSet.of(THREE));
        assertThat(journal.page().presence().get(THREE).hasArrived()).isTrue();
        assertThat(journal.page().presence().get(TWO).hasArrived()).isFalse();

        // This node was paused, and the others went on.
        deliver(16, ALL, NodeSet.of(TWO, THREE));
        assertThat(journal.page().presence().values()).noneMatch(JournalPage.Presence::hasArrived);
    }

    @Test
    void shouldReportANodeThatLeftAndReturnedBetweenTwoRings() {
        deliver(4, ALL, ALL);
        nowMs.set(5_000);
        deliver(8, ALL, NodeSet.of(THREE));

        final NodeEvent.RingChanged change =
                (NodeEvent.RingChanged) journal.page().ofCluster().get(1).event();
        assertThat(change.left()).isEqualTo(NodeSet.of(THREE));
        assertThat(change.joined()).isEqualTo(NodeSet.of(THREE));
        assertThat(journal.page().presence()).containsEntry(THREE, new JournalPage.Presence(true, 5_000, false));
    }

    @Test
    void shouldNoteOnlyChangesOfQuorum() {
        decide(QuorumVerdict.State.NOT_QUORATE);
        decide(QuorumVerdict.State.PENDING);
        decide(QuorumVerdict.State.NOT_QUORATE);
        decide(QuorumVerdict.State.QUORATE);
        decide(QuorumVerdict.State.PENDING);
        decide(QuorumVerdict.State.QUORATE);

        assertThat(journal.page().ofCluster())
                .extracting(entry -> ((NodeEvent.QuorumChanged) entry.event()).isQuorate())
                .containsExactly(false, true);
        assertThat(journal.page().quorum().number()).isEqualTo(2);
    }

    @Test
    void shouldKeepTheChangesOfTheClusterWhateverClientsDo() {
        deliver(4, ALL, ALL);
        for (int i = 0; i < 2_000; i++) {
            journal.add(new NodeEvent.ClientChanged(true, "0x" + i, i, "crm_mon"));
        }

        final JournalPage page = journal.page();
        assertThat(page.last()).isEqualTo(2_001);
        assertThat(page.after(0))
                .hasSize(1_025)
                .first()
                .isEqualTo(page.ofCluster().get(0));
        assertThat(page.after(2_000)).extracting(JournalPage.Entry::number).containsExactly(2_001L);
    }

    @Test
    void shouldCountDisturbances() {
        probe.paused(new Pause(700, 0, 600));
        nowMs.set(2_000);
        probe.paused(new Pause(650, 0, 600));
        probe.tokenLate(900);

        assertThat(journal.page().pauses()).isEqualTo(new Disturbances(2, 700, 2_000));
        assertThat(journal.page().lateTokens()).isEqualTo(new Disturbances(1, 900, 2_000));
    }

    private void gather(final MembershipInput input) {
        probe.stepped(new MembershipStep(
                input, StateName.OPERATIONAL, MembershipStep.Outcome.GATHER, GatherReason.JOIN_IN_OPERATIONAL, null));
    }

    private void deliver(final long ringSeq, final NodeSet members, final NodeSet joined) {
        probe.configurationDelivered(new RegularConfiguration(ring(ringSeq), members, joined, Level.CURRENT));
    }

    private static RingId ring(final long seq) {
        return new RingId(ONE, seq);
    }

    private void decide(final QuorumVerdict.State state) {
        probe.decided(new QuorumStatus(
                new QuorumVerdict(state, 3, 2, 2),
                ring(4),
                ALL,
                QuorumExplanation.uncounted(QuorumExplanation.Rule.NOTHING_COUNTED),
                List.of(),
                Set.of()));
    }

    @Test
    void shouldKeepTheAgeOfEventsWhenTheClockIsSet() {
        gather(MembershipInput.START);
        deliver(4, ALL, ALL);
        journal.addPause(1);
        stepMs.set(7_200_000);
        nowMs.set(5_000);
        journal.add(new NodeEvent.QuorumChanged(true, "3 of 3"));

        assertThat(journal.page().ofCluster())
                .extracting(JournalPage.Entry::atMs)
                .containsExactly(7_201_000L, 7_205_000L);
        assertThat(journal.page().presence()).containsEntry(ONE, new JournalPage.Presence(true, 7_201_000, false));
        assertThat(journal.page().pauses().lastAtMs()).isEqualTo(7_201_000);
        assertThat(journal.page().lateTokens().lastAtMs()).isZero();

        stepMs.set(-500);
        assertThat(journal.page().quorum().atMs()).isEqualTo(4_500);
        assertThat(journal.page().beganAtMs()).isEqualTo(500);
        assertThat(journal.page().startedAtMs()).as("it identifies the journal").isEqualTo(1_000);
    }
}
