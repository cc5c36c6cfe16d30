/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.ByteGroup;
import io.totemic.ClusterView;
import io.totemic.Totemic;
import io.totemic.protocol.group.MemberEvent;
import io.totemic.protocol.group.SendOptions;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/** A node in this JVM that finds its cluster in DNS, sends numbered messages to a group and notes what it receives. */
final class DiscoveredMember {

    private static final long ANSWER_WITHIN_S = 60;
    private static final long PAUSE_MS = 5;

    private final int node;
    private final ActorSystem<Void> system;
    private final Totemic totemic;
    private final List<Long> received = new ArrayList<>();
    private final List<Long> sent = new ArrayList<>();
    private final Thread sender;
    private boolean isQuorate;
    private int lossesOfQuorum;
    private volatile boolean isEnding;

    /** Starts the node, which waits for DNS. */
    DiscoveredMember(final int node, final String settings) {
        this.node = node;
        final Config config = ConfigFactory.parseString(settings
                        + "\ntotemic { node-id = " + node + ", last-will = off }"
                        + "\npekko { log-dead-letters = off, coordinated-shutdown.run-by-jvm-shutdown-hook = off }")
                .withFallback(ConfigFactory.load())
                .resolve();
        system = ActorSystem.create(Behaviors.empty(), "node-" + node, config);
        totemic = Totemic.get(system);
        sender = new Thread(this::send, "sender-" + node);
        sender.setDaemon(true);
        sender.start();
    }

    int node() {
        return node;
    }

    /** Joins the group, and sends one message after the other. */
    private void send() {
        try {
            get(totemic.start());
            final ByteGroup group = get(totemic.joinBytes("load", this::onEvents, Runnable::run, 0));
            for (long number = 1; !isEnding; number++) {
                final long message = ((long) node << Integer.SIZE) + number;
                final byte[] payload =
                        ByteBuffer.allocate(Long.BYTES).putLong(message).array();
                while (!get(group.offer(
                                payload, SendOptions.AGREED.awaitingDelivery().demandingQuorum()))
                        .isAccepted()) {
                    Thread.sleep(PAUSE_MS);
                }
                synchronized (sent) {
                    sent.add(message);
                }
                Thread.sleep(PAUSE_MS);
            }
        } catch (final InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    static String describe(final long message) {
        return "message " + (int) message + " of node " + (message >>> Integer.SIZE);
    }

    private void onEvents(final List<MemberEvent> events) {
        synchronized (received) {
            for (final MemberEvent event : events) {
                if (event instanceof MemberEvent.Delivered delivered) {
                    received.add(ByteBuffer.wrap(delivered.payload()).getLong());
                } else if (event instanceof MemberEvent.ConfigurationChanged changed
                        && changed.configuration().isRegular()) {
                    final boolean wasQuorate = isQuorate;
                    isQuorate = changed.configuration().verdict().isQuorate();
                    lossesOfQuorum += wasQuorate && !isQuorate ? 1 : 0;
                }
            }
        }
    }

    ClusterView view() throws InterruptedException {
        return get(totemic.view());
    }

    /** Messages that it has received, in order. */
    List<Long> received() {
        synchronized (received) {
            return List.copyOf(received);
        }
    }

    /** How often it was in a ring without quorum after one with quorum. */
    int lossesOfQuorum() {
        synchronized (received) {
            return lossesOfQuorum;
        }
    }

    /** Messages that it has sent, and that were delivered to it. */
    List<Long> sent() {
        synchronized (sent) {
            return List.copyOf(sent);
        }
    }

    /** Sends nothing more. */
    void finish() throws InterruptedException {
        isEnding = true;
        sender.join(TimeUnit.SECONDS.toMillis(ANSWER_WITHIN_S));
        ScenarioFailure.unless(!sender.isAlive(), "node " + node + " cannot send its last message");
    }

    /** Leaves the ring, and ends. */
    void leave() throws InterruptedException {
        get(totemic.leave());
        system.terminate();
        get(system.getWhenTerminated());
    }

    private static <T> T get(final CompletionStage<T> asked) throws InterruptedException {
        try {
            return asked.toCompletableFuture().get(ANSWER_WITHIN_S, TimeUnit.SECONDS);
        } catch (final ExecutionException | TimeoutException failure) {
            throw new ScenarioFailure("a node does not answer", failure);
        }
    }
}
