/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.MembershipActor;
import io.totemic.membership.RingControl;
import io.totemic.membership.SealRing;
import io.totemic.membership.core.RecoveryPlan;
import io.totemic.protocol.Alarm;
import io.totemic.protocol.LeaseTerm;
import io.totemic.protocol.Level;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.QuorumVerdict;
import io.totemic.protocol.ReadFence;
import io.totemic.protocol.RegularConfiguration;
import io.totemic.protocol.RingId;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.TrackerStatus;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.Reservation;
import io.totemic.protocol.message.TokenHoldCancel;
import io.totemic.totem.core.Distances;
import io.totemic.totem.core.FlowLimits;
import io.totemic.totem.core.ForwardProgress;
import io.totemic.totem.core.LossLimits;
import io.totemic.totem.core.OutgoingMessage;
import io.totemic.totem.core.Sequencer;
import io.totemic.totem.core.ServiceEvent;
import io.totemic.totem.core.ServiceId;
import io.totemic.totem.core.TokenArrival;
import io.totemic.totem.core.TokenTimers;
import io.totemic.totem.core.TotemSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.pekko.actor.testkit.typed.javadsl.BehaviorTestKit;
import org.apache.pekko.actor.testkit.typed.javadsl.TestInbox;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.junit.jupiter.api.Test;

/** The wiring of the four actors: every message has a handler, and effects reach the right actor. */
class TotemActorsTest {

    private static final NodeId SELF = new NodeId(1);
    private static final RingId RING = new RingId(SELF, 4);
    private static final NodeSet ALONE = NodeSet.of(SELF);
    private static final RecoveryPlan PLAN =
            new RecoveryPlan(RING, ALONE, RING, NodeSet.EMPTY, NodeSet.EMPTY, false, 1, 0, Level.CURRENT);
    private static final TotemSettings SETTINGS = new TotemSettings(
            SELF,
            new TokenTimers(1_000_000_000, 0, 200_000_000, 0, 100_000_000, 200_000_000),
            new FlowLimits(50, 17, 0, 1_000, 100_000),
            new LossLimits(5, 2_500, 30, false),
            0,
            false);

    private final TestInbox<MembershipActor.Command> membership = TestInbox.create();
    private final TestInbox<HolderCommand> holder = TestInbox.create();
    private final TestInbox<TrackerCommand> tracker = TestInbox.create();
    private final TestInbox<SequencerCommand> sequencer = TestInbox.create();
    private final TestInbox<BarrierCommand> barrier = TestInbox.create();
    private final TestInbox<ServiceEvent> votequorum = TestInbox.create();
    private final TestInbox<ServiceEvent> cpg = TestInbox.create();
    private final TestInbox<TrackerStatus> status = TestInbox.create();
    private final TestInbox<Long> acceptedTokens = TestInbox.create();
    private final List<String> sent = new ArrayList<>();
    private final List<Long> alarms = new ArrayList<>();
    private final RingTime time = new RingTime() {
        @Override
        public long nowNs() {
            return 1_000;
        }

        @Override
        public Alarm alarm(final Runnable onDue) {
            return alarms::add;
        }
    };
    private final TotemFrames frames = new TotemFrames() {
        @Override
        public void multicast(final List<RegularMessage> frames) {
            sent.add("multicast " + frames.size());
        }

        @Override
        public void multicastPieces(final List<Piece> pieces) {
            sent.add("pieces " + pieces.size());
        }

        @Override
        public void sendToken(final NodeId target, final OrfToken token) {
            sent.add("token to " + target);
        }

        @Override
        public void sendForward(final NodeId target, final Forward forward) {
            sent.add("forward to " + target);
        }

        @Override
        public void sendDiskReceipt(final NodeId target, final DiskReceipt receipt, final boolean isBesideToken) {}

        @Override
        public void sendReceipt(final NodeSet targets, final Receipt receipt) {
            sent.add("receipt to " + targets);
        }

        @Override
        public void broadcastMergeDetect(final MergeDetect message) {
            sent.add("merge detect");
        }

        @Override
        public void broadcastTokenHoldCancel(final TokenHoldCancel message) {
            sent.add("hold cancel");
        }
    };

    @Test
    void shouldHandleEveryMessageOfTheTracker() {
        final var actor = BehaviorTestKit.create(
                RetransmitTrackerActor.create(SETTINGS, time, frames, new DiskMarks(SELF), RingProbe.NONE));

        runAll(
                actor,
                List.of(TrackerCommand.class, RingControl.class),
                List.of(
                        new TrackerCommand.Wire(membership.getRef(), holder.getRef(), barrier.getRef()),
                        new RingControl.Suspend(),
                        new TrackerCommand.SealPassed(RING),
                        new TrackerCommand.Fence(fence -> {}),
                        new RingControl.Recover(PLAN),
                        new RingControl.StartToken(RING),
                        new RingControl.Install(PLAN),
                        new TrackerCommand.TokenReceived(token(0)),
                        new TrackerCommand.Originated(RING, List.of(frame(1))),
                        new TrackerCommand.FramesReceived(List.of(frame(1))),
                        new TrackerCommand.Numbered(List.of(frame(2))),
                        new TrackerCommand.ForwardDropped(),
                        new TrackerCommand.RepairsDue(),
                        new TrackerCommand.PieceReceived(new Piece(frame(1), 0, frame(1).payload().length)),
                        new TrackerCommand.ReceiptReceived(new Receipt(SELF, RING, 2, 2)),
                        new TrackerCommand.DiskReceiptReceived(new DiskReceipt(SELF, RING, 0, 0, 0, List.of())),
                        new TrackerCommand.DiskAdvanced(),
                        new TrackerCommand.DiskReceiptsDue(),
                        new TrackerCommand.OpenForwards(List.of()),
                        new TrackerCommand.SettingsChanged(SETTINGS),
                        new TrackerCommand.GetStatus(status.getRef())));

        assertThat(names(holder))
                .containsExactly("SuspendPassed", "RecoverPassed", "StartTokenPassed", "InstallPassed", "TokenArrived");
        assertThat(names(barrier))
                .containsExactly("SuspendPassed", "DeliverConfiguration", "DeliverFrames", "DeliverFrames");
        assertThat(names(membership)).containsExactly("RingSealed");
        assertThat(status.getAllReceived()).containsExactly(new TrackerStatus(1, 1, 1, 0, 0, 0, 0, new TreeMap<>()));
        assertUnhandled(actor, new SealRing(RING));
    }

    @Test
    void shouldHandleEveryMessageOfTheHolder() {
        final var actor = BehaviorTestKit.create(
                TokenHolderActor.create(SETTINGS, time, frames, new LeaseTerm(time::nowNs), RingProbe.NONE));

        runAll(
                actor,
                List.of(HolderCommand.class, SealRing.class),
                List.of(
                        new HolderCommand.Wire(membership.getRef(), tracker.getRef(), sequencer.getRef(), cpg.getRef()),
                        new HolderCommand.SuspendPassed(),
                        new SealRing(RING),
                        new HolderCommand.RecoverPassed(PLAN, List.of()),
                        new HolderCommand.StartTokenPassed(RING),
                        arrived(0),
                        arrived(1),
                        arrived(2),
                        arrived(3),
                        new HolderCommand.InstallPassed(PLAN),
                        new HolderCommand.Synchronised(RING),
                        new HolderCommand.Throttle(false),
                        new HolderCommand.Measured(Distances.NEAR),
                        new HolderCommand.Progressed(new ForwardProgress(0, 0, 0, ForwardProgress.News.NUMBERED)),
                        new HolderCommand.Submit(new OutgoingMessage(ServiceId.CPG, new byte[3])),
                        arrived(4),
                        new HolderCommand.HoldCancelReceived(new TokenHoldCancel(SELF, RING)),
                        new HolderCommand.DeadlinesDue(1_000L),
                        new HolderCommand.SettingsChanged(SETTINGS),
                        new HolderCommand.GetAcceptedTokens(acceptedTokens.getRef())));

        assertThat(names(membership)).containsExactly("FirstTokenSeen", "RecoveryComplete", "RingStalled");
        assertThat(names(tracker)).containsExactly("SealPassed", "Originated");
        assertThat(cpg.getAllReceived()).containsExactly(new ServiceEvent.CreditReturned(3));
        assertThat(acceptedTokens.receiveMessage()).isEqualTo(5L);
        assertThat(sent).startsWith("token to 1").endsWith("multicast 1", "token to 1");
        assertThat(alarms.get(alarms.size() - 1)).isEqualTo(1_000L + 1_000_000);
        assertUnhandled(actor, new RingControl.Suspend());
    }

    @Test
    void shouldHandleEveryMessageOfTheSequencer() {
        final OrfToken reserved =
                token(0).edit().reservation(new Reservation(1, 0, 500)).build();
        final Forward forward = new Forward(SELF, RING, 0, 1, 0, 0, false, new byte[1]);

        runAll(
                BehaviorTestKit.create(SequencerActor.create(SELF, time, tracker.getRef())),
                List.of(SequencerCommand.class),
                List.of(
                        new SequencerCommand.Granted(new Sequencer.Grant(reserved, ALONE, 1, 1)),
                        new SequencerCommand.ForwardsReceived(List.of(forward, forward)),
                        new SequencerCommand.ReceiptReceived(new Receipt(SELF, RING, 1, 0)),
                        new SequencerCommand.RestOver(),
                        new SequencerCommand.TokenWanted(),
                        new SequencerCommand.TokenReturned(
                                reserved.edit().tokenSeq(1).build()),
                        new SequencerCommand.SuspendPassed()));

        assertThat(names(tracker)).containsExactly("ForwardDropped", "Numbered", "TokenReceived");
    }

    @Test
    void shouldHandleEveryMessageOfTheBarrier() {
        final LeaseTerm lease = new LeaseTerm(() -> 0);
        final TestInbox<Long> told = TestInbox.create();
        final var actor = BehaviorTestKit.create(SyncBarrierActor.create(
                new NodeId(1), Set.of(ServiceId.CPG, ServiceId.VOTEQUORUM), 1_200_000_000L, lease));

        runAll(
                actor,
                List.of(BarrierCommand.class),
                List.of(
                        new BarrierCommand.Wire(
                                holder.getRef(),
                                Map.of(ServiceId.VOTEQUORUM, votequorum.getRef(), ServiceId.CPG, cpg.getRef())),
                        new BarrierCommand.SuspendPassed(),
                        new BarrierCommand.DeliverGap(new ServiceEvent.GapReached(RING, 1)),
                        new BarrierCommand.PassFence(new ReadFence(RING, 0, () -> 0), fence -> {}),
                        new BarrierCommand.DeliverConfiguration(
                                new RegularConfiguration(RING, ALONE, ALONE, Level.CURRENT)),
                        new BarrierCommand.ChangeConsensus(600_000_000L, told.getRef()),
                        new BarrierCommand.Contribute(RING, ServiceId.CPG, new byte[0]),
                        new BarrierCommand.Contribute(RING, ServiceId.VOTEQUORUM, new byte[0])));
        final HolderCommand.Submit submit = (HolderCommand.Submit) holder.receiveMessage();
        actor.run(new BarrierCommand.DeliverFrames(
                List.of(packetOf(submit.messages().get(0)))));
        assertHandled(actor);
        actor.run(new BarrierCommand.VerdictReached(RING, new QuorumVerdict(QuorumVerdict.State.QUORATE, 1, 1, 1)));
        assertHandled(actor);

        assertThat(names(votequorum)).containsExactly("DeliverySuspended", "ConfigurationChanged", "Synchronised");
        assertThat(names(cpg))
                .containsExactly("DeliverySuspended", "GapReached", "ConfigurationChanged", "Synchronised");
        assertThat(holder.getAllReceived()).containsExactly(new HolderCommand.Synchronised(RING));
        assertThat(told.getAllReceived()).containsExactly(600_000_000L);
    }

    /** Runs the examples, which must include each permitted subclass, except for those that the caller runs itself. */
    private static <T> void runAll(
            final BehaviorTestKit<T> actor, final List<Class<?>> protocols, final List<T> examples) {
        final List<Class<?>> messages = protocols.stream()
                .<Class<?>>flatMap(type -> type.isSealed()
                        ? Stream.<Class<?>>of(type.getPermittedSubclasses())
                        : Stream.<Class<?>>of(type))
                .filter(type -> type != BarrierCommand.DeliverFrames.class)
                .filter(type -> type != BarrierCommand.VerdictReached.class)
                .toList();
        assertThat(examples.stream().<Class<?>>map(Object::getClass).distinct().toList())
                .as("an example of each message")
                .containsExactlyInAnyOrderElementsOf(messages);
        for (final T example : examples) {
            actor.run(example);
            assertThat(actor.returnedBehavior())
                    .as("%s", example.getClass().getSimpleName())
                    .isNotEqualTo(Behaviors.unhandled());
        }
    }

    private static <T> void assertHandled(final BehaviorTestKit<T> actor) {
        assertThat(actor.returnedBehavior()).isNotEqualTo(Behaviors.unhandled());
    }

    /** Shows that the check can fail: a message of another protocol is unhandled. */
    private static <T> void assertUnhandled(final BehaviorTestKit<T> actor, final T stranger) {
        actor.run(stranger);
        assertThat(actor.returnedBehavior()).isEqualTo(Behaviors.unhandled());
    }

    private static List<String> names(final TestInbox<?> inbox) {
        final Function<Object, String> name = message -> message.getClass().getSimpleName();
        return inbox.getAllReceived().stream().map(name).toList();
    }

    private static OrfToken token(final int tokenSeq) {
        return OrfToken.draft(SELF, RING).tokenSeq(tokenSeq).build();
    }

    private static HolderCommand.TokenArrived arrived(final int tokenSeq) {
        return new HolderCommand.TokenArrived(new TokenArrival(token(tokenSeq), new int[0], 0, 0, 0, false));
    }

    private static RegularMessage frame(final int seq) {
        return new RegularMessage(SELF, seq, 0, RING, false, false, new byte[0]);
    }

    /** A packet of one message. */
    private static RegularMessage packetOf(final OutgoingMessage message) {
        final byte[] body = message.body();
        final byte[] packet = new byte[11 + body.length];
        packet[6] = 1;
        packet[8] = (byte) (body.length + 1);
        packet[10] = (byte) message.service().number();
        System.arraycopy(body, 0, packet, 11, body.length);
        return new RegularMessage(SELF, 1, 0, RING, false, false, packet);
    }
}
