/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.protocol.Level;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.group.ChangeReason;
import io.totemic.protocol.group.GroupConfiguration;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendResult;
import io.totemic.replicated.core.NewLife;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class ReplicaTest {

    private static final ReplicaSettings SETTINGS =
            new ReplicaSettings(0, 4, 1000, 100, NewLife.WHEN_TOLD, false, false, false, false, false);

    private final HandMadeGroup group = new HandMadeGroup(SETTINGS);

    @Test
    void shouldBeginWhenAllReplicasAreThere() {
        group.ring(1, 2);
        group.deliverAll(1, 2);
        assertThat(group.on(1).core.standing()).isEqualTo(Standing.FORGOTTEN);
        group.on(1).execute("a");

        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(3).core.standing()).isEqualTo(Standing.SERVING);
        assertThat(group.on(1).answers).containsExactly("1 FORGOTTEN");
        assertThat(group.on(1).state).isEqualTo("[]");
    }

    /** All of them were started when they were the only node. */
    @Test
    void shouldWaitForNodesThatWereAddedSinceTheStart() {
        final HandMadeGroup grown = new HandMadeGroup(
                new ReplicaSettings(0, 4, 1000, 100, NewLife.WHEN_TOLD, true, false, false, false, false));
        grown.ring(1, 2);
        grown.deliverAll(1, 2);
        assertThat(grown.on(1).core.standing()).isEqualTo(Standing.FORGOTTEN);

        grown.ring(1, 2, 3);
        grown.deliverAll(1, 2, 3);
        assertThat(grown.on(1).core.standing()).isEqualTo(Standing.SERVING);
    }

    @Test
    void shouldApplyInOneOrderAndAnswerTheSender() {
        begin();

        group.on(2).execute("b");
        group.on(1).execute("a");
        group.on(1).read();
        group.deliver(2, 1, 2, 3);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(1).answers).containsExactly("1 done []ba", "2 read []ba");
        assertThat(group.on(2).answers).containsExactly("1 done []b");
        assertThat(group.on(3).state).isEqualTo("[]ba");
        assertThat(group.on(3).core.version()).isEqualTo(group.on(1).core.version());
    }

    @Test
    void shouldTakeOverTheStateOfTheSideWithQuorum() {
        begin();
        group.ring(1);
        group.ring(2, 3);
        group.deliverAll(2, 3);
        group.on(1).execute("x");
        group.on(2).execute("yyyyyyyy");
        group.deliverAll(2, 3);

        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(1).answers).containsExactly("1 NOT_QUORATE");
        assertThat(group.on(1).state).isEqualTo("[][23]yyyyyyyy[123]");
        assertThat(group.on(3).state).isEqualTo(group.on(1).state);
    }

    @Test
    void shouldNotMakeAMajorityOfOneThatForgotAndOneThatWasCutOff() {
        begin();
        group.ring(1, 2);
        group.deliverAll(1, 2);
        group.on(1).execute("a");
        group.deliverAll(1, 2);

        group.restart(2);
        group.ring(2, 3);
        group.deliverAll(2, 3);
        group.on(3).execute("x");
        assertThat(group.on(3).core.standing()).isEqualTo(Standing.FORGOTTEN);
        assertThat(group.on(3).answers).containsExactly("1 FORGOTTEN");

        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);
        // Node 2 has not stayed: its replica is a new one.
        assertThat(group.on(3).state).isEqualTo("[][12]a[13]");
        assertThat(group.on(2).state).isEqualTo("[][12]a[13]");
    }

    @Test
    void shouldBeginANewLifeWhenAllAreThereAndTooManyHaveForgotten() {
        begin();
        group.on(1).execute("a");
        group.deliverAll(1, 2, 3);
        final Version before = group.on(1).core.version();
        group.restart(2);
        group.restart(3);

        group.ring(1, 2, 3);
        // Too few replicas have the state to continue before the others have received it.
        chooseState();
        assertThat(group.on(1).core.standing()).isEqualTo(Standing.CATCHING_UP);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(2).state).isEqualTo("[]a[1]");
        assertThat(group.on(2).core.version().life()).isGreaterThan(before.life());
        assertThat(group.on(2).core.version()).isEqualTo(group.on(1).core.version());
    }

    @Test
    void shouldGoOnWithOneThatHasTheStateIfAMajorityHasSeenNoOtherOne() {
        begin();
        group.on(1).execute("a");
        group.deliverAll(1, 2, 3);
        group.restart(1);
        group.ring(1, 2, 3);

        // No node has reported anything to node 1 when node 2 dies.
        group.restart(2);
        group.ring(1, 3);
        group.deliverAll(1, 3);

        assertThat(group.on(1).core.standing()).isEqualTo(Standing.SERVING);
        assertThat(group.on(1).state).isEqualTo("[]a[3]");
        assertThat(group.on(3).state).isEqualTo("[]a[3]");
    }

    @Test
    void shouldNotTakeAStateForTheMostRecentWhileAnotherOneWasInForce() {
        begin();
        group.restart(3);
        group.ring(1, 2, 3);
        // Nodes 1 and 2 continue with the state, while node 3 still lacks it.
        chooseState();
        group.on(2).execute("b");
        group.deliver(2, 1, 2, 3);
        assertThat(group.on(2).answers).containsExactly("1 done [][12]b");

        group.restart(1);
        group.ring(1, 3);
        group.deliverAll(1, 3);

        assertThat(group.on(3).core.standing()).isEqualTo(Standing.FORGOTTEN);
    }

    @Test
    void shouldWaitForTheWordOfAnOperatorWhenAllHaveForgotten() {
        begin();
        group.on(1).execute("a");
        group.deliverAll(1, 2, 3);
        assertThat(group.on(1).lives).hasSize(1);
        for (int node = 1; node <= HandMadeGroup.NODES; node++) {
            group.restart(node);
        }
        assertThat(group.on(2).begin()).isFalse();
        begin();
        assertThat(group.on(2).core.standing()).isEqualTo(Standing.FORGOTTEN);
        assertThat(group.on(2).core.shortage().isLost()).isTrue();

        assertThat(group.on(2).begin()).isTrue();
        group.deliverAll(1, 2, 3);

        assertThat(group.on(3).core.standing()).isEqualTo(Standing.SERVING);
        assertThat(group.on(3).state).isEqualTo("[]");
        assertThat(group.on(3).lives).singleElement().matches(Shortage::isLost);
    }

    @Test
    void shouldNotTakeAnOldStateForOneThatWasLostUnlessAnOperatorSaysSo() {
        begin();
        group.ring(1, 2);
        group.deliverAll(1, 2);
        group.on(1).execute("a");
        group.deliverAll(1, 2);
        assertThat(group.on(1).answers).containsExactly("1 done [][12]a");
        group.restart(1);
        group.restart(2);

        // All replicas are present, but node 3 was cut off when the last command was executed.
        begin();
        assertThat(group.on(3).core.standing()).isEqualTo(Standing.FORGOTTEN);
        assertThat(group.on(3).core.shortage().isLost()).isTrue();

        assertThat(group.on(1).begin()).isTrue();
        group.deliverAll(1, 2, 3);
        assertThat(group.on(1).state).isEqualTo("[][3]");
    }

    @Test
    void shouldGoOnWithoutOneThatMayKnowBetterWhenAnOperatorSaysSo() {
        begin();
        group.ring(1, 2);
        group.deliverAll(1, 2);
        group.on(1).execute("a");
        group.deliverAll(1, 2);
        group.restart(2);
        group.ring(2, 3);
        group.deliverAll(2, 3);
        assertThat(group.on(3).core.shortage())
                .matches(shortage -> !shortage.isLost()
                        && shortage.knowing().toString().equals("3")
                        && shortage.forgotten().toString().equals("2"));

        group.on(3).begin();
        group.deliverAll(2, 3);

        assertThat(group.on(2).core.standing()).isEqualTo(Standing.SERVING);
        assertThat(group.on(2).state).isEqualTo("[][3]");
    }

    @Test
    void shouldGiveGreaterPlacesToALaterLifeOfTheSameRing() {
        final HandMadeGroup locks = new HandMadeGroup(
                new ReplicaSettings(0, 4, 1000, 100, NewLife.WHEN_QUORATE, false, false, false, false, false));
        locks.ring(1, 2, 3);
        locks.deliverAll(1, 2, 3);
        locks.on(1).execute("a");
        locks.deliverAll(1, 2, 3);
        final Version before = locks.on(1).core.version();

        for (int node = 1; node <= HandMadeGroup.NODES; node++) {
            locks.restart(node);
        }
        locks.joined(2, 1, 2, 3);
        locks.deliverAll(1, 2, 3);

        assertThat(locks.on(2).core.standing()).isEqualTo(Standing.SERVING);
        assertThat(locks.on(2).core.version().life()).isEqualTo(before.life());
        assertThat(locks.on(2).core.version().index()).isGreaterThan(before.index());
    }

    @Test
    void shouldForgetWhatMayBeOutdatedWhenItIsWorthNothingWithoutTheOthers() {
        final HandMadeGroup locks = new HandMadeGroup(
                new ReplicaSettings(0, 4, 1000, 100, NewLife.WHEN_QUORATE, false, false, false, false, false));
        locks.ring(1, 2, 3);
        locks.deliverAll(1, 2, 3);
        locks.ring(1, 2);
        locks.deliverAll(1, 2);
        locks.on(1).execute("a");
        locks.deliverAll(1, 2);
        final Version held = locks.on(1).core.version();

        locks.restart(2);
        locks.ring(2, 3);
        locks.deliverAll(2, 3);

        assertThat(locks.on(3).core.standing()).isEqualTo(Standing.SERVING);
        assertThat(locks.on(3).state).isEqualTo("[3]");
        assertThat(locks.on(3).core.version().life()).isGreaterThan(held.life());
    }

    @Test
    void shouldTellTheEndOfARingFromTheLossOfQuorum() {
        begin();

        group.transitional(1);
        assertThat(group.on(1).core.standing()).isEqualTo(Standing.BETWEEN_RINGS);

        group.ring(1);
        assertThat(group.on(1).core.standing()).isEqualTo(Standing.SUSPENDED);
    }

    @Test
    void shouldRefuseWithoutAQuorumProvider() {
        group.hasProvider = false;
        begin();
        group.on(1).execute("a");

        assertThat(group.on(1).answers).containsExactly("1 NO_PROVIDER");
        assertThat(group.on(1).core.standing()).isEqualTo(Standing.SUSPENDED);
    }

    @Test
    void shouldLetNobodyGoBeforeOthersHaveWhatItHas() {
        begin();
        group.on(1).execute("aaaaaaaa");
        group.deliverAll(1, 2, 3);
        group.restart(3);
        group.ring(1, 2, 3);
        chooseState();
        group.on(2).depart();
        assertThat(group.on(2).hasDeparted).isFalse();

        group.deliverAll(1, 2, 3);
        assertThat(group.on(2).hasDeparted).isTrue();
    }

    @Test
    void shouldLetThemGoOneAfterTheOther() {
        begin();
        group.on(3).depart();
        group.on(1).depart();
        group.deliver(3, 1, 2, 3);
        group.deliver(1, 1, 2, 3);
        assertThat(group.on(3).hasDeparted).isTrue();
        assertThat(group.on(1).hasDeparted).isFalse();

        // Node 3 is back, and lacks the state at first.
        group.left(3, 1, 2);
        group.deliverAll(1, 2);
        group.restart(3);
        assertThat(group.on(1).hasDeparted).isFalse();
        group.joined(3, 1, 2, 3);
        group.deliverAll(1, 2, 3);
        assertThat(group.on(1).hasDeparted).isTrue();
    }

    @Test
    void shouldAnswerAgainWhenItIsAskedToGoAgain() {
        begin();
        group.on(1).depart();
        group.deliverAll(1, 2, 3);
        assertThat(group.on(1).hasDeparted).isTrue();

        group.on(1).hasDeparted = false;
        group.on(1).depart();
        assertThat(group.on(1).hasDeparted).isTrue();
    }

    /** Its node is still quorate then, and the group has no members any more. */
    @Test
    void shouldOpenNoRoundWhenItIsTheLastToLeave() {
        begin();
        final HandMadeGroup.Member last = group.on(1);
        final GroupConfiguration ring = new GroupConfiguration(
                GroupConfiguration.Kind.REGULAR,
                last.core.ring(),
                NodeSet.of(last.self.node()),
                NodeSet.of(last.self.node()),
                new QuorumVerdict(QuorumVerdict.State.QUORATE, 3, 2, 2),
                Level.CURRENT);
        final TreeMap<GroupMember, ChangeReason> left = new TreeMap<>(Map.of(last.self, ChangeReason.LEAVE));

        last.core.onConfiguration(
                new MemberEvent.ConfigurationChanged("replicas", ring, List.of(), new TreeMap<>(), left), last.effects);
        last.settle();

        assertThat(last.sent).isEmpty();
    }

    @Test
    void shouldHoldNobodyBackThatHasNothing() {
        group.on(1).depart();
        assertThat(group.on(1).hasDeparted).isTrue();
    }

    @Test
    void shouldServeWhileOneCatchesUpAndHoldBackWhatComesMeanwhile() {
        begin();
        group.on(1).execute("aaaaaaaa");
        group.deliverAll(1, 2, 3);
        group.restart(3);
        group.ring(1, 2, 3);
        chooseState();
        assertThat(group.on(2).core.standing()).isEqualTo(Standing.SERVING);
        assertThat(group.on(3).core.standing()).isEqualTo(Standing.CATCHING_UP);

        group.on(3).execute("c");
        group.on(2).execute("b");
        group.deliver(2, 1, 2, 3);
        assertThat(group.on(2).answers).containsExactly("1 done []aaaaaaaa[12]b");
        assertThat(group.on(3).state).isEmpty();
        group.deliverAll(1, 2, 3);

        assertThat(group.on(3).answers).containsExactly("1 done []aaaaaaaa[12]bc");
        assertThat(group.on(1).state).isEqualTo("[]aaaaaaaa[12]bc");
    }

    @Test
    void shouldGoOnWithAnotherSourceWhenTheFirstDies() {
        begin();
        group.ring(3);
        group.ring(1, 2);
        group.deliverAll(1, 2);
        group.on(1).execute("aaaaaaaaaaaa");
        group.deliverAll(1, 2);
        group.ring(1, 2, 3);
        chooseState();
        group.fetch(1, 2, 3);
        group.fetch(1, 2, 3);

        group.ring(2, 3);
        group.deliverAll(2, 3);

        assertThat(group.on(3).core.standing()).isEqualTo(Standing.SERVING);
        assertThat(group.on(3).state).isEqualTo("[][12]aaaaaaaaaaaa[123][23]");
        assertThat(group.on(2).state).isEqualTo(group.on(3).state);
    }

    @Test
    void shouldBeginATransferAgainOfWhichNothingHasArrived() {
        begin();
        group.on(1).execute("aaaaaaaa");
        group.deliverAll(1, 2, 3);
        group.restart(3);
        group.ring(1, 2, 3);
        chooseState();

        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(3).state).isEqualTo("[]aaaaaaaa[12][12]");
        assertThat(group.on(3).core.version()).isEqualTo(group.on(1).core.version());
    }

    @Test
    void shouldApplyInTransitionAndNotSayThatItIsCertain() {
        begin();
        group.on(1).execute("a");
        group.on(1).read();
        group.transitional(1);
        group.deliver(1, 1);
        group.deliver(1, 1);
        assertThat(group.on(1).answers).containsExactly("1 unknown", "2 RING_CHANGED");

        // The others have not received the command, and now receive the state.
        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);
        assertThat(group.on(3).state).isEqualTo("[]a[123]");
    }

    @Test
    void shouldRefuseCommandThatWasHeldWhenTheRoundFindsTooFewStates() {
        begin();
        group.on(1).execute("a");
        group.ring(1);
        group.restart(2);

        group.ring(1, 2);
        group.deliverAll(1, 2);

        assertThat(group.on(1).answers).containsExactly("1 FORGOTTEN");
    }

    @Test
    void shouldChooseAlikeWhenTwoSidesGotEquallyFar() {
        begin();
        group.on(1).execute("a");
        group.on(2).execute("b");
        group.transitional(1);
        group.deliver(1, 1);
        group.transitional(2, 3);
        group.deliver(2, 2, 3);

        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(1).state).isIn("[]a[123]", "[]b[123]");
        assertThat(group.on(2).state).isEqualTo(group.on(1).state);
        assertThat(group.on(3).state).isEqualTo(group.on(1).state);
        assertThat(group.on(1).answers).containsExactly("1 unknown");
        assertThat(group.on(2).answers).containsExactly("1 unknown");
    }

    @Test
    void shouldSendAgainWhatNobodyHasAppliedWhenOneMoreComes() {
        group.restart(3);
        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);
        group.on(2).execute("b");
        group.left(3, 1, 2);
        group.restart(3);
        // The command is delivered before the members have agreed, so a member that joins then has not received it.
        group.deliver(2, 1, 2);
        group.joined(3, 1, 2, 3);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(2).answers).containsExactly("1 done [][12]b");
        assertThat(group.on(1).state).isEqualTo("[][12]b");
        assertThat(group.on(3).state).isEqualTo("[][12]b");
    }

    @Test
    void shouldNotKnowWhatBecameOfWhatWasHeldBackWhenTheRingEnds() {
        begin();
        group.on(1).execute("a");
        group.ring(1, 2);
        group.deliver(1, 1, 2);
        group.ring(1, 2);
        group.deliverAll(1, 2);

        assertThat(group.on(1).answers).containsExactly("1 UNKNOWN");
        assertThat(group.on(2).state).isEqualTo("[][12]");
    }

    @Test
    void shouldAskForANewerStateWhenTooMuchIsHeldBack() {
        begin();
        group.on(1).execute("aaaaaaaa");
        group.deliverAll(1, 2, 3);
        group.restart(3);
        group.ring(1, 2, 3);
        chooseState();
        for (int i = 0; i < 20; i++) {
            group.on(2).execute("b");
            group.deliver(2, 1, 2, 3);
        }
        assertThat(group.on(3).sent.peekFirst()).isInstanceOf(ReplicaMessage.Open.class);
        assertThat(group.on(3).sent).hasSize(1);
        group.deliverAll(1, 2, 3);

        assertThat(group.on(3).state).isEqualTo("[]aaaaaaaa[12]" + "b".repeat(20) + "[12]");
        assertThat(group.on(3).core.standing()).isEqualTo(Standing.SERVING);
    }

    @Test
    void shouldWaitForCapacityAndKeepTheOrder() {
        begin();
        group.on(1).nextResult = SendResult.TryAgain.INSTANCE;
        group.on(1).execute("a");
        group.on(1).execute("b");
        assertThat(group.on(1).sent).isEmpty();

        group.on(1).nextResult = SendResult.Accepted.INSTANCE;
        assertThat(group.on(1).sent).isEmpty();
        group.on(1).capacity();
        group.deliverAll(1, 2, 3);

        assertThat(group.on(1).answers).containsExactly("1 done []a", "2 done []ab");
    }

    @Test
    void shouldRefuseWhenTooMuchWaits() {
        group.on(1).execute("a".repeat(900));
        group.on(1).execute("b".repeat(100));

        assertThat(group.on(1).answers).containsExactly("2 NO_CAPACITY");
    }

    @Test
    void shouldNotTakeOtherBytesForAMessage() {
        assertThat(ReplicaMessage.decode(new byte[0])).isNull();
        assertThat(ReplicaMessage.decode(new byte[] {9})).isNull();
        assertThat(ReplicaMessage.decode(new byte[] {3, 1})).isNull();
        assertThat(ReplicaMessage.decode(new byte[] {1, 0, 0, 0, 0, 0, 0, 0, 1, 0, 0x7F, 0, 0, 0, 1}))
                .isNull();
    }

    private void begin() {
        group.ring(1, 2, 3);
        group.deliverAll(1, 2, 3);
    }

    /** The round is opened, and all report. Nothing has been fetched yet. */
    private void chooseState() {
        group.deliver(1, 1, 2, 3);
        for (int node = 1; node <= HandMadeGroup.NODES; node++) {
            group.deliver(node, 1, 2, 3);
        }
        assertThat(group.on(1).offers).isNotEmpty();
    }
}
