/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.ClusterView;
import io.totemic.daemon.process.HangupSignal;
import io.totemic.log.NodeLoggers;
import io.totemic.protocol.MembershipStatus;
import io.totemic.protocol.TrackerStatus;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;

/** Logs the state of the node on SIGUSR2, which {@code sos report} sends to each process named corosync. */
final class StateDump {
    private static final Logger MAIN = NodeLoggers.get("totemic.MAIN");

    private static final long ANSWERED_WITHIN_S = 5;

    private final Supplier<RunningNode> running;

    /** Each signal has a thread of its own, and those must not pile up behind a node that hangs. */
    private final AtomicBoolean isBusy = new AtomicBoolean();

    private StateDump(final Supplier<RunningNode> running) {
        this.running = running;
    }

    /** Installs the handler. {@code running} returns null while the node is starting. */
    static void watch(final Supplier<RunningNode> running) {
        if (HangupSignal.isUsr2Free()) {
            HangupSignal.watch("USR2", new StateDump(running)::onSignal);
        }
    }

    private void onSignal() {
        final RunningNode node = running.get();
        if (node == null) {
            MAIN.info("State on SIGUSR2: the node is starting");
        } else if (isBusy.compareAndSet(false, true)) {
            try {
                log(node.totemic().view().toCompletableFuture().get(ANSWERED_WITHIN_S, TimeUnit.SECONDS));
            } catch (final ExecutionException | TimeoutException unanswered) {
                MAIN.warn("State on SIGUSR2: the node does not answer: {}", unanswered.toString());
            } catch (final InterruptedException interrupted) {
                Thread.currentThread().interrupt();
            } finally {
                isBusy.set(false);
            }
        }
    }

    private static void log(final ClusterView view) {
        final MembershipStatus ring = view.membership();
        final TrackerStatus frames = view.tracker();
        MAIN.info("State on SIGUSR2: {}, ring {}, members {}", ring.state(), ring.installedRingId(), ring.members());
        MAIN.info("Quorum: {}", view.quorum().explanation().sentence());
        Stream.concat(ring.sickNodes().stream(), view.quorum().sickNodes().stream())
                .forEach(sick -> MAIN.info("Sick node: {}", sick.sentence()));
        MAIN.info(
                "Frames: {} received, {} requested again, {} sent again, {} dropped",
                frames.receivedFrames(),
                frames.requestedFrames(),
                frames.retransmittedFrames(),
                view.droppedFrames());
    }
}
