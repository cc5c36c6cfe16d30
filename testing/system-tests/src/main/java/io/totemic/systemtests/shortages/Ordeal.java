/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.shortages;

import io.totemic.systemtests.harness.Cluster;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.Deadlines;
import io.totemic.systemtests.harness.Namespaces;
import io.totemic.systemtests.harness.NodeProcess;
import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/** Takes three fresh daemons through all {@link Event}s, while the host of the second has one shortage. */
final class Ordeal {
    static final int NODES = 3;

    private static final int VICTIM = 2;
    private static final int PEER = 3;
    private static final int LONG_BYTES = 900_000;
    private static final long START_LIMIT_S = 120;
    private static final long LOOK_EVERY_MS = 20;

    /** Longer than any timer of the daemon and any thread's idle time, but that of a minute. */
    private static final Duration QUIET = Duration.ofSeconds(11);

    /**
     * How it has ended.
     *
     * @param failed the event that the node has not survived or served
     * @param log of that node
     */
    record Outcome(Optional<Event> failed, List<String> log) {}

    private final Engine engine;
    private final Namespaces network;
    private final Path witness;
    private final List<Host> hosts = new ArrayList<>();
    private long limitS;
    private int lastBytes;

    Ordeal(final Engine engine, final Namespaces network, final Path witness) {
        this.engine = engine;
        this.network = network;
        this.witness = witness;
    }

    Outcome undergo(final Shortage shortage) throws IOException, InterruptedException {
        final Path directory = Files.createTempDirectory("totemic-shortage-");
        Squeeze squeeze = null;
        try {
            network.heal();
            for (int node = 1; node <= NODES; node++) {
                hosts.add(new Host(network, node, directory));
            }
            configure(3000);
            squeeze = new Squeeze(shortage, host(VICTIM));
            squeeze.prepare(engine);
            hosts.forEach(host -> host.start(engine, witness));
            ScenarioFailure.unless(
                    await(START_LIMIT_S, () -> hasMembers(NODES) && isReady()),
                    engine.name() + " has formed no ring"
                            + host(VICTIM).daemon().lastOutput());
            squeeze.begin();
            if (shortage == Shortage.DESCRIPTORS) {
                host(VICTIM).startFurtherClient(witness);
            }
            Thread.sleep(QUIET.toMillis());
            for (final Event event : Event.values()) {
                if (!passes(event)) {
                    return new Outcome(Optional.of(event), host(VICTIM).daemon().log());
                }
            }
            return new Outcome(Optional.empty(), host(VICTIM).daemon().log());
        } finally {
            end(squeeze);
            Cluster.delete(directory);
        }
    }

    private void end(final Squeeze squeeze) throws IOException, InterruptedException {
        if (squeeze != null) {
            squeeze.release();
        }
        for (final Host host : hosts) {
            host.end();
        }
        if (squeeze != null) {
            squeeze.remove();
        }
    }

    /** Totemic logs this line when it has taken all that it needs. */
    private boolean isReady() {
        return !engine.name().equals("Totemic")
                || host(VICTIM).daemon().log().stream().anyMatch(line -> line.contains("HTTP on"));
    }

    private void configure(final int tokenMs) throws IOException {
        for (final Host host : hosts) {
            final CorosyncConf text = CorosyncConf.on(network, NODES)
                    .with("totem", "token: " + tokenMs, "key: " + CorosyncConf.KEY)
                    .with("totem", "crypto_cipher: aes256", "crypto_hash: sha256")
                    .with("system", "state_dir: " + host.directory(), "move_to_root_cgroup: no", "sched_rr: no");
            Files.writeString(host.configuration(), text.toString());
            // Corosync may need a second attempt at a ring.
            limitS = (long) (2 * new Deadlines(text).exclusionS());
        }
    }

    private boolean passes(final Event event) throws IOException, InterruptedException {
        if (!host(VICTIM).witness().isAlive()) {
            return false;
        }
        return switch (event) {
            case TRAFFIC -> isHeard(LONG_BYTES) && isAnswered() && serves(NODES);
            case RELOAD -> {
                configure(3100);
                host(1).witness().ask("reload", "RELOADED");
                yield serves(NODES);
            }
            case CUT -> {
                network.cutOff(List.of(PEER));
                yield serves(NODES - 1);
            }
            case HEAL -> {
                network.heal();
                yield serves(NODES);
            }
            case KILL -> {
                host(PEER).daemon().kill();
                yield serves(NODES - 1);
            }
            case START -> {
                host(PEER).start(engine, witness);
                yield await(START_LIMIT_S, () -> hasMembers(NODES) || isVictimLost()) && serves(NODES);
            }
            case STOP -> {
                host(PEER).daemon().terminate();
                yield serves(NODES - 1);
            }
            case OWN_STOP -> {
                host(VICTIM).daemon().terminate();
                yield await(
                        limitS, () -> isVictimLost() && !host(VICTIM).daemon().isAlive());
            }
        };
    }

    private boolean serves(final int members) throws InterruptedException {
        return await(limitS, () -> hasMembers(members) || isVictimLost()) && !isVictimLost() && isHeard(++lastBytes);
    }

    private boolean hasMembers(final int members) {
        return List.of(host(1), host(VICTIM)).stream()
                .allMatch(host -> host.witness()
                        .last("MEMBERS")
                        .filter(line -> line.number(0) == members)
                        .isPresent());
    }

    private boolean isVictimLost() {
        return host(1).witness().reported("LEFT").stream().anyMatch(line -> line.number(0) == VICTIM);
    }

    /** Whether both the victim and a healthy node can send a message of this length to the other. */
    private boolean isHeard(final int bytes) throws InterruptedException {
        return isHeard(VICTIM, 1, bytes) && isHeard(1, VICTIM, bytes);
    }

    private boolean isHeard(final int sender, final int receiver, final int bytes) throws InterruptedException {
        return tell(sender, "send " + bytes)
                && await(
                        limitS,
                        () -> host(receiver).witness().reported("HEARD").stream()
                                .anyMatch(line -> line.number(0) == sender && line.number(1) == bytes));
    }

    private boolean isAnswered() throws InterruptedException {
        final NodeProcess client = host(VICTIM).witness();
        return tell(VICTIM, "ask")
                && await(
                        limitS,
                        () -> client.last("ASKED")
                                .filter(line -> line.number(0) == 0)
                                .isPresent());
    }

    private boolean tell(final int node, final String command) {
        try {
            host(node).witness().send(command);
            return true;
        } catch (final ScenarioFailure disconnected) {
            return false;
        }
    }

    private static boolean await(final long seconds, final BooleanSupplier holds) throws InterruptedException {
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
        while (!holds.getAsBoolean()) {
            if (System.nanoTime() - endNs > 0) {
                return false;
            }
            Thread.sleep(LOOK_EVERY_MS);
        }
        return true;
    }

    private Host host(final int node) {
        return hosts.get(node - 1);
    }
}
