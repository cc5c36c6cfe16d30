/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.coordination;

import static org.assertj.core.api.Assertions.assertThat;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.SocketException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/** Real actor systems on loopback, with Pekko Cluster beside Totemic, and the network between them. */
final class PekkoCluster implements AutoCloseable {

    private static final Duration A_WHILE = Duration.ofSeconds(90);
    private static final Duration LOOK_INTERVAL = Duration.ofMillis(20);
    private static final Duration MESSAGE_INTERVAL = Duration.ofMillis(500);

    private Config config;
    private final Path directory;
    private final int port;
    private final List<PekkoSystem> systems = new ArrayList<>();
    private final Instances instances = new Instances();
    private int calls;
    private long nextMessageNs = System.nanoTime();

    PekkoCluster(final Config config, final Path directory) throws SocketException {
        this.config = config;
        this.directory = directory;
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            port = socket.getLocalPort();
        }
    }

    /** Starts all nodes of the nodelist. Node 1 is the oldest, so that it runs the singletons. */
    void start() {
        for (int number = 1;
                number <= config.getList("totemic.cluster.nodelist.node").size();
                number++) {
            systems.add(create(number));
        }
        final PekkoSystem first = node(1);
        first.cluster().join(first.cluster().selfAddress());
        await("the first is up", () -> first.isUpWith(List.of(first)));
        without(List.of(first))
                .forEach(each -> each.cluster().join(first.cluster().selfAddress()));
        awaitAgreement();
    }

    void startActors() {
        systems.forEach(each -> each.startActors(instances));
        awaitService(systems);
    }

    private PekkoSystem create(final int number) {
        return new PekkoSystem(configOf(number));
    }

    Config configOf(final int number) {
        return ConfigFactory.parseMap(Map.of(
                        "pekko.remote.artery.canonical.hostname",
                        "127.0.0." + number,
                        "totemic.node-id",
                        number,
                        "totemic.cluster.system.state_dir",
                        directory.resolve("node-" + number).toString(),
                        "totemic.cluster.totem.interface",
                        List.of(Map.of("linknumber", 0, "mcastport", port))))
                .withFallback(config);
    }

    /** Nodes that start from now on have this configuration. */
    void configure(final Config next) {
        config = next;
    }

    /** Shuts a node down in order, and waits until the others have removed it. */
    void stop(final int number) {
        node(number).terminate();
        await("node " + number + " has ended", node(number)::hasEnded);
        awaitAgreement();
    }

    /** Restarts the nodes one by one, the oldest first, with this configuration. */
    void deploy(final Config next) {
        configure(next);
        for (int number = 1; number <= systems.size(); number++) {
            stop(number);
            restartEnded();
            awaitAgreement();
            awaitService(systems);
            assertThat(running()).isEqualTo(systems);
        }
    }

    /** Starts the nodes again that have ended. */
    void restartEnded() {
        final PekkoSystem seed = running().get(0);
        for (final PekkoSystem ended : without(running())) {
            final PekkoSystem started = create(ended.number());
            systems.set(ended.number() - 1, started);
            started.cluster().join(seed.cluster().selfAddress());
            started.startActors(instances);
        }
    }

    PekkoSystem node(final int number) {
        return systems.get(number - 1);
    }

    List<PekkoSystem> running() {
        return systems.stream().filter(each -> !each.hasEnded()).toList();
    }

    List<PekkoSystem> without(final List<PekkoSystem> some) {
        return systems.stream().filter(each -> !some.contains(each)).toList();
    }

    Instances instances() {
        return instances;
    }

    /** Cuts all links between two sets of nodes, for Totemic and for Pekko. */
    void cut(final List<PekkoSystem> some, final List<PekkoSystem> others) {
        cutRing(some, others);
        eachWay(some, others, (here, there) -> here.cutPekko(there, true));
    }

    /** Cuts them for Totemic only. */
    void cutRing(final List<PekkoSystem> some, final List<PekkoSystem> others) {
        eachWay(some, others, (here, there) -> here.cutRing(there, true));
    }

    void heal() {
        eachWay(systems, systems, (here, there) -> {
            here.cutRing(there, false);
            here.cutPekko(there, false);
        });
    }

    private static void eachWay(
            final List<PekkoSystem> some,
            final List<PekkoSystem> others,
            final BiConsumer<PekkoSystem, PekkoSystem> action) {
        for (final PekkoSystem one : some) {
            for (final PekkoSystem other : others) {
                action.accept(one, other);
                action.accept(other, one);
            }
        }
    }

    /** Until the nodes that run are the members, on each of them. */
    void awaitAgreement() {
        await("those that run agree", () -> running().stream().allMatch(each -> each.isUpWith(running())));
    }

    /** Until each singleton and each entity has received a new message from each of these nodes that still runs. */
    void awaitService(final List<PekkoSystem> senders) {
        calls++;
        await(
                "all singletons and entities are reached",
                () -> senders.stream()
                        .allMatch(each -> each.hasEnded()
                                || instances.receiversOf(messageOf(each)).equals(each.recipients())));
    }

    void runFor(final Duration time) {
        final long untilNs = System.nanoTime() + time.toNanos();
        await("the time is over", () -> System.nanoTime() >= untilNs);
    }

    /** All nodes send messages meanwhile, so that an entity starts wherever Pekko lets it. */
    void await(final String what, final BooleanSupplier condition) {
        final long untilNs = System.nanoTime() + A_WHILE.toNanos();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() < untilNs)
                    .as("%s; nodes %s run", what, running())
                    .isTrue();
            if (System.nanoTime() >= nextMessageNs) {
                nextMessageNs = System.nanoTime() + MESSAGE_INTERVAL.toNanos();
                running().forEach(each -> each.tellAll(messageOf(each)));
            }
            LockSupport.parkNanos(LOOK_INTERVAL.toNanos());
        }
    }

    private String messageOf(final PekkoSystem sender) {
        return "call " + calls + " of node " + sender;
    }

    @Override
    public void close() {
        systems.forEach(PekkoSystem::terminate);
        await("all have ended", () -> running().isEmpty());
    }
}
