/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.link;

import io.totemic.log.NodeLoggers;
import io.totemic.membership.MembershipActor;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.codec.FrameCodec;
import io.totemic.protocol.codec.KnownIds;
import io.totemic.protocol.message.Beacon;
import io.totemic.protocol.message.CommitToken;
import io.totemic.protocol.message.DiskReceipt;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Forward;
import io.totemic.protocol.message.Join;
import io.totemic.protocol.message.MergeDetect;
import io.totemic.protocol.message.Nodelist;
import io.totemic.protocol.message.OlderJoin;
import io.totemic.protocol.message.OrfToken;
import io.totemic.protocol.message.Piece;
import io.totemic.protocol.message.Pulse;
import io.totemic.protocol.message.Receipt;
import io.totemic.protocol.message.RegularMessage;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TokenHoldCancel;
import io.totemic.protocol.message.TotemMessage;
import io.totemic.protocol.message.Trial;
import io.totemic.totem.HolderCommand;
import io.totemic.totem.SequencerCommand;
import io.totemic.totem.TrackerCommand;
import io.totemic.totem.loop.LoopDuty;
import io.totemic.totem.loop.Pause;
import io.totemic.totem.transfer.TransferCommand;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.agrona.DirectBuffer;
import org.apache.pekko.actor.typed.ActorRef;
import org.slf4j.Logger;

/**
 * Passes frames from the link to the protocol actors: has each one checked, decodes it once, and sends it to the actor
 * that handles it. Contains no protocol logic.
 *
 * <p>Called only by the ring loop.
 */
public final class FrameAdapter implements LoopDuty {

    private static final Logger LOG = NodeLoggers.get(FrameAdapter.class);

    private final Links links;
    private final FrameIntake intake;
    private final FramePublisher publisher;
    private final LongSupplier resubscribeAfterNs;
    private final Supplier<String> pauseSetting;
    private final ActorRef<MembershipActor.Command> membership;
    private final ActorRef<TrackerCommand> tracker;
    private final ActorRef<HolderCommand> holder;
    private final ActorRef<SequencerCommand> sequencer;
    private final ActorRef<PeerSignal> lease;
    private final ActorRef<TransferCommand> transfers;
    private final Consumer<Pause> pauses;
    private final Consumer<Throwable> failures;

    private KnownIds known;
    private final Links.Receiver receiver = this::onFrame;
    private List<RegularMessage> batch = new ArrayList<>();
    private final List<Forward> forwards = new ArrayList<>();
    private long receivedDataFrames;

    /**
     * The adapter of one node.
     *
     * @param intake passes on only frames that are genuine and new
     * @param resubscribeAfterNs length of a pause, in ns, after which the ring has gone on without this node
     * @param pauseSetting names the setting that makes the node tolerate longer pauses
     * @param pauses observes the pauses of the loop
     * @param failures terminates the node when the loop has failed
     */
    public FrameAdapter(
            final Links links,
            final FramePublisher publisher,
            final FrameIntake intake,
            final LongSupplier resubscribeAfterNs,
            final Supplier<String> pauseSetting,
            final ActorRef<MembershipActor.Command> membership,
            final ActorRef<TrackerCommand> tracker,
            final ActorRef<HolderCommand> holder,
            final ActorRef<SequencerCommand> sequencer,
            final ActorRef<PeerSignal> lease,
            final ActorRef<TransferCommand> transfers,
            final Consumer<Pause> pauses,
            final Consumer<Throwable> failures) {
        this.links = links;
        this.publisher = publisher;
        this.intake = intake;
        known = new KnownIds(intake.configured());
        this.resubscribeAfterNs = resubscribeAfterNs;
        this.pauseSetting = pauseSetting;
        links.onLastWill(this::onLastWill);
        this.membership = membership;
        this.tracker = tracker;
        this.holder = holder;
        this.sequencer = sequencer;
        this.lease = lease;
        this.transfers = transfers;
        this.pauses = pauses;
        this.failures = failures;
        intake.onOlderPeers(new OlderPeers.Listener() {
            @Override
            public void onOlderJoin(final OlderJoin join) {
                membership.tell(new MembershipActor.OlderJoinReceived(join));
            }

            @Override
            public void onRefusalEnded(final NodeId peer) {
                membership.tell(new MembershipActor.RefusalEnded(peer));
            }
        });
    }

    /** The configuration was reloaded: replaces the nodelist. */
    public void change(final NodeSet configured) {
        intake.change(configured);
        known = new KnownIds(configured);
    }

    @Override
    public int drive() {
        return links.drive();
    }

    @Override
    public int pollData(final int limitFrames) {
        final int polled = links.pollData(receiver, limitFrames);
        flushBatch();
        return polled;
    }

    @Override
    public int pollTokenAndControl(final int limitFrames) {
        // Taken before anything is handled: frames that a handler sends to this node belong to the next turn.
        final Deque<TotemMessage> own = publisher.takeOwnFrames();
        int work = own.size();
        for (TotemMessage message = own.pollFirst(); message != null; message = own.pollFirst()) {
            route(message);
        }
        work += links.pollTokenAndControl(receiver, limitFrames);
        flushBatch();
        return work;
    }

    @Override
    public long dataFrames() {
        return receivedDataFrames + publisher.sentDataFrames();
    }

    @Override
    public boolean sleep(final long waitNs) {
        return links.sleep(waitNs);
    }

    @Override
    public void wake() {
        links.wake();
    }

    @Override
    public void onPause(final Pause pause) {
        LOG.warn(
                "Totemic ring loop was not scheduled (@{}) for {} ms (threshold is {} ms){}. Consider {} increase.",
                System.currentTimeMillis(),
                millis(pause.lengthNs()),
                millis(pause.thresholdNs()),
                pause.isMostlyGc() ? ", of which GC " + millis(pause.gcNs()) + " ms" : "",
                pauseSetting.get());
        if (pause.lengthNs() >= resubscribeAfterNs.getAsLong()) {
            LOG.info("Process pause detected for {} ms, flushing membership messages.", millis(pause.lengthNs()));
            links.resubscribe();
        }
        pauses.accept(pause);
    }

    @Override
    public void onFailure(final Throwable thrown) {
        failures.accept(thrown);
    }

    private static long millis(final long ns) {
        return TimeUnit.NANOSECONDS.toMillis(ns);
    }

    private boolean onFrame(final DirectBuffer buffer, final int offset, final int length) {
        final DirectBuffer frame = intake.take(buffer, offset, length);
        if (frame == null) {
            return false;
        }
        route(FrameCodec.decode(frame, 0, frame.capacity(), known));
        return true;
    }

    private void onLastWill(final LastWill will) {
        if (intake.hasEnded(will)) {
            lease.tell(new PeerSignal.LifeEnded(will.epoch()));
            membership.tell(new MembershipActor.NodeEnded(will.node()));
        }
    }

    private void route(final TotemMessage message) {
        if (message instanceof RegularMessage frame) {
            receivedDataFrames++;
            batch.add(frame);
            return;
        }
        if (message instanceof Piece piece) {
            receivedDataFrames++;
            tracker.tell(new TrackerCommand.PieceReceived(piece));
            return;
        }
        if (message instanceof Forward forward) {
            receivedDataFrames++;
            forwards.add(forward);
            return;
        }
        if (message instanceof Receipt receipt) {
            tracker.tell(new TrackerCommand.ReceiptReceived(receipt));
            sequencer.tell(new SequencerCommand.ReceiptReceived(receipt));
            return;
        }
        if (message instanceof DiskReceipt receipt) {
            tracker.tell(new TrackerCommand.DiskReceiptReceived(receipt));
            return;
        }
        // Data frames go first, because the link received them first.
        flushBatch();
        if (message instanceof OrfToken token) {
            publisher.counts().onReceived(FrameCounts.Kind.ORF_TOKEN);
            if (token.reservation().isFor(publisher.self())) {
                sequencer.tell(new SequencerCommand.TokenReturned(token));
            } else {
                tracker.tell(new TrackerCommand.TokenReceived(token));
            }
        } else if (message instanceof Join join) {
            publisher.counts().onReceived(FrameCounts.Kind.JOIN);
            if (join.isLeave()) {
                intake.hasLeft(join.sender());
                lease.tell(new PeerSignal.LifeEnded(intake.lifeOf(join.sender())));
            }
            membership.tell(new MembershipActor.JoinReceived(join));
        } else if (message instanceof CommitToken token) {
            publisher.counts().onReceived(FrameCounts.Kind.COMMIT_TOKEN);
            membership.tell(new MembershipActor.CommitTokenReceived(token));
        } else if (message instanceof MergeDetect mergeDetect) {
            publisher.counts().onReceived(FrameCounts.Kind.MERGE_DETECT);
            membership.tell(new MembershipActor.MergeDetectReceived(mergeDetect));
        } else if (message instanceof Pulse pulse) {
            lease.tell(new PeerSignal.PulseReceived(pulse));
        } else if (message instanceof Segment segment) {
            transfers.tell(new TransferCommand.SegmentReceived(segment));
        } else if (message instanceof Fetch fetch) {
            transfers.tell(new TransferCommand.FetchReceived(fetch));
        } else if (message instanceof Beacon beacon) {
            membership.tell(new MembershipActor.BeaconReceived(beacon));
        } else if (message instanceof Trial trial) {
            membership.tell(new MembershipActor.TrialReceived(trial));
        } else if (message instanceof Nodelist nodelist) {
            membership.tell(new MembershipActor.NodelistReceived(nodelist));
        } else if (message instanceof TokenHoldCancel cancel) {
            publisher.counts().onReceived(FrameCounts.Kind.TOKEN_HOLD_CANCEL);
            holder.tell(new HolderCommand.HoldCancelReceived(cancel));
        }
    }

    private void flushBatch() {
        if (!forwards.isEmpty()) {
            sequencer.tell(new SequencerCommand.ForwardsReceived(List.copyOf(forwards)));
            forwards.clear();
        }

        if (!batch.isEmpty()) {
            if (batch.size() == 1) {
                tracker.tell(new TrackerCommand.FramesReceived(List.of(batch.get(0))));
                batch.clear();
            } else {
                tracker.tell(new TrackerCommand.FramesReceived(batch));
                batch = new ArrayList<>();
            }
        }
    }
}
