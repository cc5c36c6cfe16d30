/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership.core;

import static io.totemic.membership.core.FsmDriver.CONSENSUS_NS;
import static io.totemic.membership.core.FsmDriver.JOIN_NS;
import static io.totemic.membership.core.FsmDriver.TOKEN_NS;
import static io.totemic.membership.core.FsmDriver.node;
import static io.totemic.membership.core.FsmDriver.nodes;
import static io.totemic.membership.core.FsmDriver.none;
import static io.totemic.membership.core.FsmDriver.ring;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.protocol.Deadlines;
import io.totemic.protocol.GatherReason;
import io.totemic.protocol.InvariantViolation;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.Release;
import io.totemic.protocol.RingId;
import io.totemic.protocol.StateName;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.Join;
import java.util.List;
import org.junit.jupiter.api.Test;

/** GATHER: candidates, excluded nodes and consensus. Source: paper section 5.1. */
class ConsensusPaperTest {

    /**
     * A starting node considers only itself. Its ring sequence is one above the stored one. Differs from the paper.
     */
    @Test
    void shouldStartAloneWithTheStoredRingSeqPlusOne() {
        final FsmDriver driver = new FsmDriver(1);

        final List<MembershipEffect> effects = driver.start(7);

        assertThat(effects)
                .containsExactly(
                        new MembershipEffect.Suspend(),
                        new MembershipEffect.StateEntered(
                                StateName.GATHER, GatherReason.INTERFACE_CHANGE, ring(1, 8), none(), none(), none()),
                        new MembershipEffect.SendJoin(
                                new Join(node(1), nodes(1), none(), 8, false, Level.CURRENT, 0, Release.UNKNOWN)),
                        new MembershipEffect.PersistRingSeq(12 + RingSeqReservation.AHEAD));
        assertThatThrownBy(() -> driver.start(7)).isInstanceOf(InvariantViolation.class);
    }

    /** The JOIN is repeated until there is consensus, at increasing intervals. Section 5.1. */
    @Test
    void shouldRepeatJoinUnchanged() {
        final FsmDriver driver = new FsmDriver(1);
        final List<MembershipEffect> started = driver.start(0);

        final List<MembershipEffect> repeated = driver.after(JOIN_NS);

        assertThat(repeated).containsExactly(started.get(2));
        assertThat(driver.after(JOIN_NS)).isEmpty();
        assertThat(driver.after(JOIN_NS)).isEqualTo(repeated);
        for (int i = 0; i < 2; i++) {
            assertThat(driver.after(4 * JOIN_NS - 1)).isEmpty();
            assertThat(driver.after(1)).isEqualTo(repeated);
        }
    }

    /** A changed JOIN is sent at once and repeated after {@code join}. */
    @Test
    void shouldRepeatANewJoinSoon() {
        final FsmDriver driver = new FsmDriver(1);
        driver.start(0);
        driver.after(4 * JOIN_NS);

        final MembershipEffect said = driver.join(2, nodes(1, 2), none()).get(2);

        assertThat(driver.after(JOIN_NS)).containsExactly(said);
    }

    /**
     * Consensus requires a JOIN from every candidate with exactly the sets of this node; one with smaller sets does not
     * count.
     */
    @Test
    void shouldCommitWhenAllCandidatesHaveSentEqualSets() {
        final FsmDriver driver = new FsmDriver(1);
        driver.start(0);
        driver.join(2, nodes(1, 2, 3), none());

        assertThat(driver.join(3, nodes(2, 3), none())).isEmpty();
        driver.join(3, nodes(1, 2, 3), none());

        assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
    }

    /**
     * The first node that excludes a silent one sends exactly the sets that the representative has after merging them,
     * so it counts as agreeing. Differs from Corosync, where it agrees only when it repeats its JOIN.
     */
    @Test
    void shouldCommitWithTheJoinThatCompletesTheSets() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        driver.tokenLost(driver.fsm.ringId());

        final List<MembershipEffect> effects = driver.join(3, nodes(1, 2, 3), nodes(2));

        assertThat(sentJoin(effects).failedList()).isEqualTo(nodes(2));
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
    }

    /** With {@code totemic.silence}, so does the JOIN that ends the ring. */
    @Test
    void shouldCommitWithTheJoinOfAMemberThatHasFoundAnotherSilentFirst() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        driver.fsm.onSilenceInForce(true);

        final List<MembershipEffect> effects = driver.join(3, nodes(1, 2, 3), nodes(2));

        assertThat(sentJoin(effects).failedList()).isEqualTo(nodes(2));
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
    }

    /** A JOIN that adds a node but lacks another one is no agreement. */
    @Test
    void shouldNotCommitWithAJoinThatLacksSomething() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        driver.tokenLost(driver.fsm.ringId());

        driver.join(3, nodes(1, 3), nodes(2));

        assertThat(driver.fsm.stateName()).isEqualTo(StateName.GATHER);
    }

    /** A node other than the representative waits for the commit token. Section 5.1. */
    @Test
    void shouldWaitForTheRepresentativeWhenAgreed() {
        final FsmDriver driver = new FsmDriver(2).inGather(nodes(1, 2, 3));

        assertThat(driver.join(3, nodes(1, 2, 3), none())).isEmpty();
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.GATHER);
    }

    /** A new node in a proc list restarts the round: previous agreements are void. Section 5.1. */
    @Test
    void shouldBeginAnewWhenSetsGrow() {
        final FsmDriver driver = new FsmDriver(1).inGather(nodes(1, 2, 3));

        driver.join(3, nodes(1, 2, 3, 4), none());
        driver.join(3, nodes(1, 2, 3, 4), none());
        driver.join(4, nodes(1, 2, 3, 4), none());

        assertThat(driver.fsm.stateName()).isEqualTo(StateName.GATHER);
        driver.join(2, nodes(1, 2, 3, 4), none());
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
    }

    /** After the consensus timeout, nodes that have not agreed are excluded. Section 5.1. */
    @Test
    void shouldExcludeTheSilentAfterTheConsensusTimeout() {
        final FsmDriver driver = new FsmDriver(1).inGather(nodes(1, 2, 3));

        final List<MembershipEffect> effects = driver.after(CONSENSUS_NS);

        assertThat(sentJoin(effects))
                .isEqualTo(new Join(node(1), nodes(1, 2, 3), nodes(3), 1, false, Level.CURRENT, 0, Release.UNKNOWN));
        driver.join(2, nodes(1, 2, 3), nodes(3));
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
    }

    /** An excluded node cannot return during the same round. Section 5.1. */
    @Test
    void shouldNotListenToTheExcluded() {
        final FsmDriver driver = new FsmDriver(1).inGather(nodes(1, 2, 3));
        driver.after(CONSENSUS_NS);

        assertThat(driver.join(3, nodes(1, 2, 3, 4), none())).isEmpty();
    }

    /**
     * A representative that agreed, but sends neither a commit token nor a JOIN, is eventually excluded. Section 5.1.
     */
    @Test
    void shouldExcludeARepresentativeThatDoesNotAct() {
        final FsmDriver driver = new FsmDriver(2).inGather(nodes(1, 2, 3));
        driver.join(3, nodes(1, 2, 3), none());
        assertThat(driver.after(CONSENSUS_NS)).isEmpty();
        driver.join(3, nodes(1, 2, 3), none());

        final List<MembershipEffect> effects = driver.after(TOKEN_NS);

        assertThat(sentJoin(effects))
                .isEqualTo(new Join(node(2), nodes(1, 2, 3), nodes(1), 1, false, Level.CURRENT, 0, Release.UNKNOWN));
    }

    /** A node that excludes this one is excluded in return, and the rest of its failed list is ignored. */
    @Test
    void shouldExcludeWhoExcludesUs() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        driver.tokenLost(driver.fsm.ringId());

        // The answer is held back, so that the other members hear the accusation first.
        driver.join(2, nodes(1, 2, 3), nodes(1, 3));
        final List<MembershipEffect> effects = driver.after(2 * FsmDriver.JOIN_NS);

        assertThat(sentJoin(effects).failedList()).isEqualTo(nodes(2));
    }

    /** The failed list of a member of the last ring is adopted. Section 5.1. */
    @Test
    void shouldBelieveAMembersFailedList() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        driver.tokenLost(driver.fsm.ringId());

        final List<MembershipEffect> effects = driver.join(2, nodes(1, 2, 3), nodes(3));

        assertThat(sentJoin(effects).failedList()).isEqualTo(nodes(3));
    }

    /** From a node outside the last ring only the proc list is adopted. */
    @Test
    void shouldIgnoreAStrangersFailedList() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));

        final List<MembershipEffect> effects = driver.insisting(() -> driver.join(4, nodes(4, 5), nodes(3)));

        assertThat(sentJoin(effects))
                .isEqualTo(new Join(
                        node(1),
                        nodes(1, 2, 3, 4, 5),
                        none(),
                        driver.fsm.ringId().seq(),
                        false,
                        Level.CURRENT,
                        0,
                        Release.UNKNOWN));
    }

    /**
     * Regression test for a message storm found by the simulator: a JOIN from another ring that differs only in a
     * failed list, which is not adopted, must not be answered. Its sender would answer in turn.
     */
    @Test
    void shouldNotAnswerAStrangersJoinThatAddsNothing() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        driver.insisting(() -> driver.join(4, nodes(1, 2, 3, 4), none()));

        final List<MembershipEffect> effects = driver.join(4, nodes(1, 2, 3, 4), nodes(2));

        assertThat(effects).isEmpty();
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.GATHER);
    }

    /** If a node outside the ring leaves, its announcement is accepted and no node waits for it. */
    @Test
    void shouldExcludeAStrangerThatLeaves() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        driver.insisting(() -> driver.join(4, nodes(1, 2, 3, 4), none()));

        final List<MembershipEffect> effects = driver.leaveOf(4, nodes(1, 2, 3), nodes(4));

        assertThat(sentJoin(effects).failedList()).isEqualTo(nodes(4));
    }

    /** A LEAVE excludes its sender, which is reported as left but not as failed. */
    @Test
    void shouldExcludeALeaverWithoutCallingItFailed() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));

        final List<MembershipEffect> effects = driver.leaveOf(3, nodes(1, 2), nodes(3));

        assertThat(sentJoin(effects).failedList()).isEqualTo(nodes(3));
        driver.join(2, nodes(1, 2, 3), nodes(3));
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
        driver.ringSeqPersisted();
        driver.sealReport(driver.fsm.ringId(), 0, 0, 0);
        driver.commitToken(driver.firstRotationEnd());
        assertThat(driver.recoveryComplete(driver.fsm.ringId()).get(1))
                .isEqualTo(new MembershipEffect.StateEntered(
                        StateName.OPERATIONAL, null, driver.fsm.ringId(), none(), nodes(3), none()));
    }

    /** A LEAVE never counts as agreement, regardless of its sets. */
    @Test
    void shouldNotCountALeaveAsConsensus() {
        final FsmDriver driver = new FsmDriver(1).inGather(nodes(1, 2, 3));

        assertThat(driver.leaveOf(3, nodes(1, 2, 3), none())).isEmpty();
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.GATHER);
    }

    /**
     * Differs from Corosync: a node outside the nodelist is rejected, and its id in the lists of other nodes is
     * ignored.
     */
    @Test
    void shouldKeepNodesOutsideTheNodelistOut() {
        final FsmDriver driver = new FsmDriver(1);
        driver.start(0);
        assertThat(driver.join(9, nodes(1, 9), none(), 1_000)).isEmpty();

        final List<MembershipEffect> effects = driver.join(2, nodes(1, 2, 9), nodes(9));

        assertThat(sentJoin(effects))
                .isEqualTo(new Join(node(1), nodes(1, 2), none(), 1, false, Level.CURRENT, 0, Release.UNKNOWN));
        driver.join(2, nodes(1, 2), none());
        assertThat(driver.fsm.ringId()).isEqualTo(ring(1, 5));
    }

    /** A frame from a member on an earlier ring is late, not foreign. Differs from Corosync. */
    @Test
    void shouldNotTakeAMembersOlderRingForForeign() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        final long seq = driver.fsm.ringId().seq();

        assertThat(driver.insisting(() -> driver.foreignMessage(2, ring(2, seq - 1))))
                .isEmpty();
        assertThat(driver.insisting(() -> driver.mergeDetect(2, ring(2, seq - 1))))
                .isEmpty();
        assertThat(driver.insisting(() -> driver.foreignMessage(2, ring(2, seq + 1))))
                .isNotEmpty();
    }

    /** The last frames of a node that has left may be delayed, and must not break the ring of the others. */
    @Test
    void shouldNotTakeTheLastFramesOfANodeThatLeftForForeign() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2));
        final RingId old = driver.fsm.ringId();
        driver.leaveOf(2, nodes(1), nodes(2));
        driver.join(1, nodes(1, 2), nodes(2));
        driver.ringSeqPersisted();
        driver.sealReport(driver.fsm.ringId(), 0, 0, 0);
        driver.commitToken(driver.lastToken());
        driver.commitToken(driver.lastToken());
        driver.firstToken(driver.fsm.ringId());
        driver.recoveryComplete(driver.fsm.ringId());
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.OPERATIONAL);
        assertThat(driver.fsm.ringId()).isNotEqualTo(old);

        assertThat(driver.foreignMessage(2, old)).isEmpty();
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.OPERATIONAL);
        assertThat(driver.mergeDetect(2, old)).isNotEmpty();
    }

    /** A node that failed to receive excludes itself. Once the others agree, it forms a ring alone. */
    @Test
    void shouldStandAloneAfterFailingToReceive() {
        final FsmDriver driver = new FsmDriver(2).inOperational(nodes(1, 2, 3));
        final long seq = driver.fsm.ringId().seq();

        final List<MembershipEffect> effects = driver.failedToReceive(driver.fsm.ringId());
        assertThat(sentJoin(effects))
                .isEqualTo(new Join(node(2), nodes(1, 2, 3), nodes(2), seq, false, Level.CURRENT, 0, Release.UNKNOWN));
        assertThat(driver.join(2, nodes(1, 2, 3), nodes(2))).isEmpty();
        assertThat(driver.join(1, nodes(1, 2, 3), nodes(2))).isEmpty();
        final List<MembershipEffect> agreed = driver.join(3, nodes(1, 2, 3), nodes(2));

        assertThat(driver.fsm.ringId()).isEqualTo(ring(2, seq + 4));
        assertThat(agreed).contains(new MembershipEffect.Seal(ring(2, seq + 4)));
        driver.ringSeqPersisted();
        driver.sealReport(driver.fsm.ringId(), 0, 0, 0);
        assertThat(driver.lastToken().members()).isEqualTo(nodes(2));
    }

    /** It also forms a ring alone if the others do not respond. */
    @Test
    void shouldStandAloneWhenNobodyAnswersItsFailure() {
        final FsmDriver driver = new FsmDriver(2).inOperational(nodes(1, 2, 3));
        driver.failedToReceive(driver.fsm.ringId());

        final List<MembershipEffect> effects = driver.after(CONSENSUS_NS);
        final Join own = sentJoin(effects);
        driver.join(2, own.procList(), own.failedList());

        assertThat(own.failedList()).isEqualTo(nodes(1, 2, 3));
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
    }

    /**
     * The node's own JOIN may arrive late, after the node has formed a ring alone. If it were merged, the node would
     * exclude itself and never form a ring again.
     */
    @Test
    void shouldNotExcludeItselfByItsOwnLateJoin() {
        final FsmDriver driver = new FsmDriver(2).inOperational(nodes(1, 2, 3));
        final long oldSeq = driver.fsm.ringId().seq();
        driver.failedToReceive(driver.fsm.ringId());
        driver.join(1, nodes(1, 2, 3), nodes(2));
        driver.join(3, nodes(1, 2, 3), nodes(2));
        driver.after(TOKEN_NS);
        assertThat(driver.fsm.stateName()).isEqualTo(StateName.GATHER);

        assertThat(driver.join(2, nodes(1, 2, 3), nodes(2), oldSeq)).isEmpty();
        driver.join(2, nodes(2), none());

        assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
    }

    /**
     * The sequence of the new ring is 4 above the highest one in any received JOIN, including dropped ones. Differs
     * from the paper.
     */
    @Test
    void shouldChooseARingSeqAboveTheHighestHeard() {
        final FsmDriver driver = new FsmDriver(1).inGather(nodes(1, 2, 3));
        driver.join(2, nodes(2), none(), 100);

        driver.join(3, nodes(1, 2, 3), none(), 50);

        assertThat(driver.fsm.ringId()).isEqualTo(ring(1, 104));
    }

    /** Input from the network must not stop a node: a ring sequence without a successor is rejected. */
    @Test
    void shouldRefuseRingSeqsWithoutSuccessors() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));
        driver.tokenLost(ring(1, 5));

        assertThat(driver.join(2, nodes(1, 2, 3), none(), -1)).isEmpty();
        driver.join(2, nodes(1, 2, 3), none());
        driver.join(3, nodes(1, 2, 3), none());

        assertThat(driver.fsm.ringId()).isEqualTo(ring(1, 9));
        final FsmDriver member = new FsmDriver(2).inGather(nodes(1, 2, 3));
        final CommitToken last = CommitToken.create(node(1), -1, nodes(1, 2, 3));
        assertThat(member.commitToken(member.filledByOthers(last, 1))).isEmpty();
    }

    /** In COMMIT, only a JOIN from a member of the attempt that is not older than the attempt takes effect. */
    @Test
    void shouldCallOffAnAttemptOnlyForAMembersNewJoin() {
        final FsmDriver driver = new FsmDriver(1).inPreparedCommit(nodes(1, 2, 3));
        final long seq = driver.fsm.ringId().seq();

        assertThat(driver.join(4, nodes(4), none(), seq)).isEmpty();
        assertThat(driver.join(3, nodes(1, 2, 3), none(), seq - 1)).isEmpty();

        assertThat(sentJoin(driver.join(3, nodes(1, 2, 3, 4), none(), seq)).procList())
                .isEqualTo(nodes(1, 2, 3, 4));
    }

    /** A node that leaves announces this once and then ignores all inputs. */
    @Test
    void shouldAnnounceThatItLeaves() {
        final FsmDriver driver = new FsmDriver(1).inOperational(nodes(1, 2, 3));

        final List<MembershipEffect> effects = driver.leave();

        assertThat(effects)
                .containsExactly(
                        new MembershipEffect.Suspend(),
                        new MembershipEffect.SendJoin(new Join(
                                node(1),
                                nodes(2, 3),
                                nodes(1),
                                driver.fsm.ringId().seq(),
                                true,
                                Level.CURRENT,
                                0,
                                Release.UNKNOWN)));
        assertThat(driver.leave()).isEmpty();
        assertThat(driver.fsm.nextDeadlineNs()).isEqualTo(Deadlines.NONE);
    }

    /** A node that is asked to leave before it has started never starts. */
    @Test
    void shouldNotStartAfterLeaving() {
        final FsmDriver driver = new FsmDriver(1);

        assertThat(driver.leave()).isEmpty();
        assertThat(driver.start(0)).isEmpty();
        assertThat(driver.fsm.nextDeadlineNs()).isEqualTo(Deadlines.NONE);
    }

    /** All inputs are ignored before the start. */
    @Test
    void shouldDropEverythingBeforeTheStart() {
        final FsmDriver driver = new FsmDriver(1);

        assertThat(driver.join(2, nodes(1, 2), none(), 5)).isEmpty();
        assertThat(driver.foreignMessage(2, ring(2, 5))).isEmpty();
        assertThat(driver.after(TOKEN_NS)).isEmpty();
        assertThat(driver.fsm.stateName()).isNull();
    }

    @Test
    void shouldRefuseSettingsWithoutOurselves() {
        final NodeSet others = nodes(2, 3);
        assertThatThrownBy(() ->
                        new MembershipSettings(node(1), others, 1, 1, 1, 0, 1, 1, Level.CURRENT, true, Release.UNKNOWN))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessage("node 1 is not in the nodelist 2 3");
    }

    private static Join sentJoin(final List<MembershipEffect> effects) {
        return effects.stream()
                .filter(effect -> effect instanceof MembershipEffect.SendJoin)
                .map(effect -> ((MembershipEffect.SendJoin) effect).join())
                .reduce((first, second) -> second)
                .orElseThrow();
    }

    /**
     * Regardless of the sequence in a JOIN, the next ring is younger than the current one: a received frame cannot
     * violate an invariant.
     */
    @Test
    void shouldFormAYoungerRingWhateverSequenceAJoinNames() {
        for (final long ours : new long[] {0, 5, Long.MAX_VALUE - 3, Long.MIN_VALUE, -7}) {
            for (final long theirs : new long[] {0, 7, 1L << 62, Long.MAX_VALUE, Long.MIN_VALUE, 3L << 62, -1}) {
                final FsmDriver driver = new FsmDriver(1);
                driver.start(ours);
                final long before = driver.fsm.ringId().seq();
                driver.join(2, nodes(1, 2), none(), theirs);

                assertThat(driver.fsm.stateName()).isEqualTo(StateName.COMMIT);
                assertThat(driver.fsm.ringId().isYoungerThan(before))
                        .as("%x beside %x", ours, theirs)
                        .isTrue();
            }
        }
    }

    /** With send_join, each JOIN is delayed by a random part of it; in this test by half. */
    @Test
    void shouldDelayEachJoinByARandomPartOfSendJoin() {
        final FsmDriver driver = new FsmDriver(1, 40_000_000);
        assertThat(driver.start(0)).noneMatch(effect -> effect instanceof MembershipEffect.SendJoin);

        assertThat(driver.after(20_000_000)).anyMatch(effect -> effect instanceof MembershipEffect.SendJoin);
        assertThat(driver.after(FsmDriver.JOIN_NS)).isEmpty();
        assertThat(driver.after(20_000_000)).anyMatch(effect -> effect instanceof MembershipEffect.SendJoin);
    }
}
