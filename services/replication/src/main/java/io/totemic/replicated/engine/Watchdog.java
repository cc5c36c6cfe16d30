/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.replicated.engine;

import io.totemic.ByteGroup;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.Effects;
import io.totemic.protocol.SickNode;
import io.totemic.protocol.Symptom;
import io.totemic.protocol.group.GapListener;
import io.totemic.protocol.group.GroupMember;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.replicated.engine.core.Deadlines;
import io.totemic.replicated.engine.core.ReplicaMessage;
import io.totemic.replicated.engine.core.Vigil;
import io.totemic.spi.StateTypes;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Scheduler;
import org.slf4j.Logger;
import scala.concurrent.ExecutionContext;

/**
 * Stands between a group and its replica, and acts for the replica when that does not respond; see {@link Vigil}.
 *
 * <p>It runs on the ring loop, the only thread that application code cannot block. Other threads call only the methods
 * that say so.
 */
final class Watchdog implements GapListener {
    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /**
     * The replica that is watched.
     *
     * @param events receives the events of its group
     * @param probe makes it run the argument when it has handled all earlier messages
     */
    record Ward(
            String group,
            ActorRef<MemberEvent> events,
            Consumer<Runnable> probe,
            int windowBytes,
            StartingReplica.Resources resources,
            Absences absences) {}

    private final Ward ward;
    private final Scheduler scheduler;
    private final boolean mayRest;
    private final Effects<Vigil.Effect> effects = new Effects<>();
    private final CompletableFuture<ByteGroup> group = new CompletableFuture<>();
    private final AtomicLong steps = new AtomicLong();
    private final AtomicLong acknowledgedBytes = new AtomicLong();
    private volatile boolean isAnswered;
    private volatile boolean isClosed;
    private volatile boolean isEmpty;
    private volatile boolean isNudgeAnswered;
    private volatile boolean isResting;
    private Vigil vigil;
    private GroupMember self;
    private long passedBytes;

    Watchdog(final Ward ward, final Scheduler scheduler) {
        this.ward = ward;
        this.scheduler = scheduler;
        // The default table stays watched, so that even an idle node finds out that its replicas are blocked.
        mayRest = ward.absences.countsGrants() && !StateTypes.isDefault(ward.group);
    }

    /** The replica is a member of this group. Safe from any thread. */
    void onJoined(final ByteGroup joined) {
        group.complete(joined);
        ward.absences.whenOverdue(() -> joined.port().fence(fence -> onWaiting(Vigil::onOwnerWaiting)));
        ward.resources
                .registration()
                .whenChecked(() -> joined.port().fence(fence -> onWaiting(Vigil::onClientsWaiting)));
    }

    /** Called by the replica for each message that it has handled. */
    void onStep() {
        steps.lazySet(steps.get() + 1);
    }

    /** Called by the replica with whether it serves a state without any entry. */
    void onContent(final boolean isNowEmpty) {
        final boolean wasEmpty = isEmpty;
        isEmpty = isNowEmpty;
        if (wasEmpty && !isNowEmpty && isResting) {
            group.join().port().fence(fence -> onWaiting(Vigil::wake));
        }
    }

    /** Called by the replica when it makes room in its window. */
    void onAcknowledged(final long bytes) {
        acknowledgedBytes.addAndGet(bytes);
    }

    /** Called by the replica when it ends. */
    void close() {
        isClosed = true;
    }

    @Override
    public void onEvents(final List<MemberEvent> events) {
        long unclaimedBytes = 0;
        for (final MemberEvent event : events) {
            if (vigil == null
                    && event instanceof MemberEvent.ConfigurationChanged ownJoin
                    && !ownJoin.joined().isEmpty()) {
                self = ownJoin.joined().firstKey();
                vigil = new Vigil(self);
                if (ward.absences.isAlwaysWatched()) {
                    vigil.beginLooking(effects);
                }
            }
            final long bytes = ByteGroup.windowBytesOf(event);
            final boolean wasOut = vigil != null && vigil.isOut();
            if (vigil == null || vigil.onEvent(event, effects)) {
                passedBytes += bytes;
                ward.events.tell(event);
            }
            unclaimedBytes += wasOut ? bytes : 0;
        }
        if (unclaimedBytes > 0) {
            group.join().consumed(unclaimedBytes);
        }
        if (vigil != null && isWindowFull()) {
            vigil.onWindowFull(effects);
        }
        effects.drainTo(this::apply);
    }

    private long unacknowledgedBytes() {
        return passedBytes - acknowledgedBytes.get();
    }

    private boolean isWindowFull() {
        return ward.windowBytes > 0 && unacknowledgedBytes() >= ward.windowBytes;
    }

    private void onWaiting(final BiConsumer<Vigil, Effects<Vigil.Effect>> input) {
        if (vigil != null && !isClosed) {
            input.accept(vigil, effects);
            effects.drainTo(this::apply);
        }
    }

    private void onLook() {
        if (!isClosed) {
            // Set first, so that a state which fills meanwhile is either seen here or wakes the vigil.
            isResting = true;
            vigil.onLook(steps.get(), mayRest && isNudgeAnswered && isEmpty, effects);
            isResting = vigil.isResting();
            effects.drainTo(this::apply);
        }
    }

    private void onTick() {
        if (!isClosed) {
            vigil.onTick(isAnswered, steps.get(), isWindowFull(), effects);
            effects.drainTo(this::apply);
        }
        // A replica that has ended has responded, and its status says why it has ended.
        ward.resources.registration().stalled(!isClosed && vigil.isSick() ? List.of(finding()) : List.of());
    }

    private SickNode finding() {
        return new SickNode(self.node(), Symptom.REPLICA_DOES_NOT_REPORT);
    }

    /** A fence is the way back to the ring loop. It also stops the count while the ring delivers nothing. */
    @SuppressWarnings("FutureReturnValueIgnored") // the group is never completed with a failure
    private void after(final int ticks, final Runnable action) {
        scheduler.scheduleOnce(
                ward.resources.services().replicaTick(Deadlines.TICKS_PER_LIMIT).multipliedBy(ticks),
                () -> group.thenAccept(joined -> joined.port().fence(fence -> action.run())),
                ExecutionContext.parasitic$.MODULE$);
    }

    private void apply(final Vigil.Effect effect) {
        switch (effect) {
            case PROBE -> {
                isAnswered = false;
                ward.probe.accept(() -> isAnswered = true);
            }
            case TICK -> after(1, this::onTick);
            case NUDGE -> {
                isNudgeAnswered = false;
                ward.probe.accept(() -> isNudgeAnswered = true);
            }
            case LOOK -> {
                isResting = false;
                after(Vigil.TICKS_PER_LOOK, this::onLook);
            }
            case SAY_STALLED -> {
                REPLICA.warn(
                        "{}: {}. The other replicas need it, and wait",
                        ward.group,
                        finding().sentence());
                say(new ReplicaMessage.Stalled());
            }
            case SAY_BACK -> say(new ReplicaMessage.Back());
            case STAND_ASIDE -> {
                REPLICA.warn(
                        "{}: {}. The other replicas continue without it",
                        ward.group,
                        finding().sentence());
                group.join().consumed(unacknowledgedBytes());
                say(new ReplicaMessage.Aside(ward.absences.begin()));
            }
        }
    }

    private void say(final ReplicaMessage.Notice notice) {
        group.join().port().multicastOnCredit(List.of(notice.encode()), () -> {});
    }
}
