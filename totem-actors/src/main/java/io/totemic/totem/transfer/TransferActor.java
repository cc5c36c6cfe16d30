/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.totem.transfer;

import io.totemic.protocol.Alarm;
import io.totemic.protocol.Deadlines;
import io.totemic.protocol.Effects;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.RingTime;
import io.totemic.protocol.message.Fetch;
import io.totemic.protocol.message.Segment;
import io.totemic.protocol.message.TotemMessage;
import io.totemic.protocol.message.TransferId;
import io.totemic.protocol.message.Transfers;
import io.totemic.totem.transfer.core.Downloads;
import io.totemic.totem.transfer.core.TransferEffect;
import io.totemic.totem.transfer.core.Uploads;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** The transfers of one node. Its cores are {@link Uploads}, and {@link Downloads} for each source. */
public final class TransferActor extends AbstractBehavior<TransferCommand> {

    /** An upload only has to notice that its target is gone. */
    private static final long UPLOAD_TICK_NS = TimeUnit.SECONDS.toNanos(1);

    private record Port(ActorRef<TransferCommand> actor) implements Transfers {

        @Override
        public void offer(final TransferId id, final Source source) {
            actor.tell(new TransferCommand.Offer(id, source));
        }

        @Override
        public void append(final TransferId id, final byte[] bytes, final int totalBytes) {
            actor.tell(new TransferCommand.Append(id, bytes, totalBytes));
        }

        @Override
        public void withdraw(final TransferId id) {
            actor.tell(new TransferCommand.Withdraw(id));
        }

        @Override
        public void fetch(final TransferId id, final Sink sink) {
            actor.tell(new TransferCommand.Start(id, sink));
        }

        @Override
        public void cancel(final TransferId id) {
            actor.tell(new TransferCommand.Cancel(id));
        }
    }

    private final NodeId self;
    private final RingTime time;
    private final TransferFrames frames;
    private final Alarm alarm;
    private final Uploads uploads = new Uploads();
    private final Map<NodeId, Downloads> downloads = new TreeMap<>();
    private final Map<TransferId, Transfers.Source> sources = new HashMap<>();
    private final Map<TransferId, Transfers.Sink> sinks = new HashMap<>();
    private final Effects<TransferEffect> effects = new Effects<>();
    private long tickNs = Deadlines.NONE;

    /** The behaviour, to be run on the ring loop of the node. */
    public static Behavior<TransferCommand> create(
            final NodeId self, final RingTime time, final TransferFrames frames) {
        return Behaviors.setup(context -> new TransferActor(context, self, time, frames));
    }

    /** What the services of the node use of that actor. */
    public static Transfers portOf(final ActorRef<TransferCommand> actor) {
        return new Port(actor);
    }

    private TransferActor(
            final ActorContext<TransferCommand> context,
            final NodeId self,
            final RingTime time,
            final TransferFrames frames) {
        super(context);
        this.self = self;
        this.time = time;
        this.frames = frames;
        final ActorRef<TransferCommand> own = context.getSelf();
        alarm = time.alarm(() -> own.tell(new TransferCommand.Tick()));
    }

    @Override
    public Receive<TransferCommand> createReceive() {
        return newReceiveBuilder().onAnyMessage(this::onCommand).build();
    }

    private Behavior<TransferCommand> onCommand(final TransferCommand command) {
        final long nowNs = time.nowNs();
        switch (command) {
            case TransferCommand.FetchReceived(Fetch fetch) -> {
                if (fetch.id().source().equals(self)) {
                    uploads.onFetch(fetch, frames.segmentBytes(), nowNs, effects);
                }
            }
            case TransferCommand.SegmentReceived(Segment segment) ->
                from(segment.id()).onSegment(segment, nowNs, effects);
            case TransferCommand.Offer(TransferId id, Transfers.Source source) -> {
                sources.put(id, source);
                uploads.onOffer(id, nowNs);
            }
            case TransferCommand.Append(TransferId id, byte[] bytes, int totalBytes) ->
                uploads.onAppend(id, bytes, totalBytes, effects);
            case TransferCommand.Withdraw(TransferId id) -> {
                sources.remove(id);
                uploads.onWithdraw(id);
            }
            case TransferCommand.Start(TransferId id, Transfers.Sink sink) -> {
                sinks.put(id, sink);
                from(id).onStart(id, nowNs, effects);
            }
            case TransferCommand.Cancel(TransferId id) -> {
                sinks.remove(id);
                from(id).onCancel(id, effects);
            }
            case TransferCommand.Tick _ -> {
                tickNs = Deadlines.NONE;
                uploads.onTime(nowNs, effects);
                downloads.values().forEach(each -> each.onTime(nowNs, effects));
            }
        }
        effects.drainTo(this::apply);
        downloads.values().removeIf(Downloads::isEmpty);
        if (!downloads.isEmpty() || !uploads.isEmpty()) {
            tickNs = Math.min(tickNs, nowNs + (downloads.isEmpty() ? UPLOAD_TICK_NS : Downloads.TICK_NS));
            alarm.set(tickNs);
        }
        return this;
    }

    private Downloads from(final TransferId id) {
        return downloads.computeIfAbsent(id.source(), _ -> new Downloads());
    }

    private void apply(final TransferEffect effect) {
        switch (effect) {
            case TransferEffect.Send(NodeId peer, TotemMessage frame) -> frames.sendBulk(peer, frame);
            case TransferEffect.Want(TransferId id, int bytes) ->
                sources.get(id).onWanted(bytes);
            case TransferEffect.Ended(TransferId id) -> sources.remove(id).onEnded();
            case TransferEffect.Deliver(TransferId id, byte[] bytes, int totalBytes, boolean isLast) ->
                (isLast ? sinks.remove(id) : sinks.get(id)).onBytes(bytes, totalBytes);
            case TransferEffect.Lost(TransferId id) -> sinks.remove(id).onLost();
        }
    }
}
