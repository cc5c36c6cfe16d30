/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.topic.engine;

import io.totemic.budget.Fill;
import io.totemic.log.NodeLoggers;
import io.totemic.memory.StateBudget;
import io.totemic.replicated.ReplicatedStateMachine;
import io.totemic.replicated.StateLimits;
import io.totemic.replicated.engine.Draft;
import io.totemic.replicated.engine.Observation;
import io.totemic.replicated.engine.ReplicatedService;
import io.totemic.replicated.engine.core.Upkeep;
import io.totemic.topic.core.EventLog;
import io.totemic.topic.core.TopicCommand;
import io.totemic.topic.core.TopicResult;
import io.totemic.topic.core.TopicState;
import io.totemic.topic.data.Retention;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;

/**
 * Keeps a topic whose size nobody has chosen within its share of the budget. The node that sends a command works out
 * that share, and the command names it, so all replicas remove the same events. Safe from any thread.
 */
final class GivingWay {

    private static final Logger REPLICA = NodeLoggers.get("totemic.REPLICA");

    /** An idle topic may exceed its share by this fraction, so that not every change of the share costs a command. */
    private static final int TOLERANCE = 16;

    private final StateBudget budget;
    private final String group;
    private final ReplicatedService<TopicState, TopicCommand, TopicResult> replica;
    private final AtomicBoolean isTrimming = new AtomicBoolean();
    private final AtomicBoolean hasLogged = new AtomicBoolean();

    GivingWay(
            final StateBudget budget,
            final String group,
            final ReplicatedService<TopicState, TopicCommand, TopicResult> replica) {
        this.budget = budget;
        this.group = group;
        this.replica = replica;
        replica.whenStopped().thenRun(budget.onGivingShareFallen(this::trimIfDue));
    }

    /** What a publication keeps. In a full cluster the topic stays as large as it is, and goes on. */
    long keepBytesOf(final Observation<TopicState> now, final long roomBytes) {
        final TopicState state = now.view().state();
        final long presentBytes = Math.max(state.log().bytes(), budget.smallStateBytes());
        final long bytes = Math.min(shareOf(now), Math.max(roomBytes, presentBytes));
        if (!givesWay(now) || bytes >= state.retention().bytes()) {
            return TopicCommand.Publish.KEEP_ALL;
        }
        if (state.log().bytes() >= bytes - bytes / TOLERANCE) {
            logOnce(bytes);
        }
        return bytes;
    }

    void trimIfDue() {
        if (replica.latest().filter(this::isTooLarge).isPresent() && !isTrimming.getAndSet(true)) {
            replica.submit(new Draft<>(0, false, (state, spareTicks) -> command()), answer -> {
                isTrimming.set(false);
                if (answer instanceof ReplicatedStateMachine.Done<TopicResult>) {
                    trimIfDue();
                }
            });
        }
    }

    /** The share or the ring may have changed while the command has waited. */
    private TopicCommand command() {
        final Observation<TopicState> now = replica.latest().orElseThrow();
        if (!isTooLarge(now)) {
            return new TopicCommand.FindEnd();
        }
        final long bytes = Math.min(shareOf(now), Retention.BYTES_MAX);
        logOnce(bytes);
        return new TopicCommand.Trim(bytes);
    }

    private boolean isTooLarge(final Observation<TopicState> now) {
        final EventLog log = now.view().state().log();
        return now.view().isServing()
                && givesWay(now)
                && log.events().size() > 1
                && log.bytes() - log.bytes() / TOLERANCE > shareOf(now);
    }

    private static boolean givesWay(final Observation<TopicState> now) {
        return now.view().state().retention().givesWay() && Upkeep.isKnownTo(now.capabilities()::has);
    }

    /** The share is memory, of which long events waste some. */
    private long shareOf(final Observation<TopicState> now) {
        final EventLog log = now.view().state().log();
        final long paddingBytes = budget.bytesOf(log.padding());
        final long share = budget.givingShareBytes();
        return paddingBytes == 0 ? share : (long) ((double) share * log.bytes() / (log.bytes() + paddingBytes));
    }

    private void logOnce(final long bytes) {
        if (!hasLogged.getAndSet(true)) {
            REPLICA.info(
                    "{}: retains only about {}, to leave room for other states. To keep more, give it a size ({}), or"
                            + " give the nodes a larger heap",
                    group,
                    Fill.of(bytes),
                    StateLimits.COMMAND);
        }
    }
}
