/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.kit;

import io.totemic.NamePrefix;
import io.totemic.client.TotemicClient;
import io.totemic.client.transport.Transport;
import io.totemic.clientprotocol.Call;
import io.totemic.clientprotocol.Forms;
import io.totemic.clientprotocol.WireJson;
import io.totemic.gateway.Gateway;
import io.totemic.protocol.NodeId;
import io.totemic.simulation.user.Owner;
import io.totemic.simulation.user.UserCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import org.apache.pekko.Done;

/** A process that uses a simulated cluster as a client, and the faults that it can have. */
public final class SimulatedClient {
    private static final long LATENCY_NS = 500_000;
    private static final int PER_MILLE = 1_000;

    /** Carries calls and answers as the JSON that a real client sends. */
    private final class Wire implements Transport {
        @Override
        public List<String> servers() {
            return servers.stream().map(node -> "node " + node).toList();
        }

        @Override
        public Runnable send(final int server, final List<Call> calls, final Consumer<Transport.Response> onResponse) {
            carry(() -> arrive(
                    servers.get(server), calls, response -> carry(() -> inProcess(() -> onResponse.accept(response)))));
            // A request that was given up may still arrive.
            return () -> {};
        }

        @Override
        public Duration jitter(final Duration bound) {
            return Duration.ofNanos(random.nextLong(bound.toNanos()));
        }

        @Override
        public long nowNs() {
            return clockNs + (virtualNs() - clockSetAtNs) * ratePerMille / PER_MILLE;
        }

        @Override
        public Runnable schedule(final long delayNs, final Runnable task) {
            return network.at(virtualNs() + (delayNs / ratePerMille + 1) * PER_MILLE, () -> inProcess(task));
        }

        @Override
        public Executor callbacks() {
            return task -> {
                final Runnable mayBlock = cluster.anyUserCode()
                        .map(code -> code.task(task, process, true))
                        .orElse(task);
                network.at(virtualNs(), () -> inProcess(mayBlock));
            };
        }

        @Override
        public void close() {}
    }

    private final class ClientProcess implements Owner {
        @Override
        public String name() {
            return name;
        }

        @Override
        public int node() {
            return 0;
        }

        @Override
        public Phase phase() {
            return isKilled ? Phase.ENDED : Phase.RUNNING;
        }

        @Override
        public long pauseLeftNs() {
            return pausedUntilNs - virtualNs();
        }
    }

    private final SimulatedCluster cluster;
    private final ClientNetwork network;
    private final List<NodeId> servers;
    private final SplittableRandom random;
    private final Wire wire = new Wire();
    private final Owner process = new ClientProcess();
    private final String name;
    private final TotemicClient client;
    private long clockNs;
    private long clockSetAtNs;
    private int ratePerMille = PER_MILLE;
    private long pausedUntilNs;
    private long delayMaxNs = LATENCY_NS;
    private boolean isCutOff;
    private boolean isKilled;

    SimulatedClient(
            final SimulatedCluster cluster,
            final ClientNetwork network,
            final List<NodeId> servers,
            final Duration sessionTimeout,
            final NamePrefix prefix) {
        this.cluster = cluster;
        this.network = network;
        this.servers = servers;
        random = cluster.random().split();
        clockNs = random.nextLong();
        name = network.nextName();
        client = TotemicClient.over(wire, name, sessionTimeout, prefix);
    }

    /** The client as its application sees it. */
    public TotemicClient totemic() {
        return client;
    }

    /** Starts a thread in the client's process; see {@link SimulatedCluster#startThread}. */
    public CompletionStage<Done> startThread(final String threadName, final BlockingCode code) {
        return cluster.startThread(process, client, threadName, code);
    }

    /** Like {@link SimulatedCluster#runToCall}, for the code of this client. */
    public SimulatedClient runToCall(final int calls, final Duration atMost) {
        cluster.runToCall(process, calls, atMost);
        return this;
    }

    /** The node to which the client is attached. */
    public Optional<NodeId> node() {
        return client.server().map(wire.servers()::indexOf).map(servers::get);
    }

    /** Stops the threads, timers, answers and callbacks of the process for this long. Its clock runs on. */
    public SimulatedClient pause(final Duration duration) {
        cluster.noteFault(process, FaultCalls.call("pause", duration));
        pausedUntilNs = Math.max(pausedUntilNs, virtualNs() + duration.toNanos());
        cluster.anyUserCode().ifPresent(UserCode::checkpoint);
        return this;
    }

    /** Whether the process is neither paused nor killed. */
    public boolean isRunning() {
        return !isKilled && virtualNs() >= pausedUntilNs;
    }

    /** Drops all requests and responses until {@link #heal}. */
    public SimulatedClient cutOff() {
        cluster.noteFault(process, "cutOff()");
        isCutOff = true;
        return this;
    }

    /** Delays each request and response by up to this time until {@link #heal}, so that they overtake each other. */
    public SimulatedClient delay(final Duration atMost) {
        delayMaxNs = Math.max(LATENCY_NS, atMost.toNanos());
        return this;
    }

    /** Ends the faults of the client's network. */
    public SimulatedClient heal() {
        cluster.noteFault(process, "heal()");
        isCutOff = false;
        return delay(Duration.ZERO);
    }

    /** Lets the clock run faster by so many thousandths, or slower if that is negative. */
    public SimulatedClient drift(final int fasterPerMille) {
        if (Math.abs((long) fasterPerMille) >= PER_MILLE) {
            throw new IllegalArgumentException("the drift is " + fasterPerMille + ", must be -999..999");
        }
        clockNs = wire.nowNs();
        clockSetAtNs = virtualNs();
        ratePerMille = PER_MILLE + fasterPerMille;
        return this;
    }

    /** Ends the process without a word to its node. */
    public void kill() {
        cluster.noteFault(process, "kill()");
        isKilled = true;
        cluster.anyUserCode().ifPresent(UserCode::checkpoint);
    }

    private long virtualNs() {
        return cluster.now().toNanos();
    }

    private void inProcess(final Runnable task) {
        if (isRunning()) {
            cluster.anyUserCode().ifPresent(code -> code.actFor(process));
            task.run();
            cluster.anyUserCode().ifPresent(code -> code.actFor(null));
        } else if (!isKilled) {
            // Threads wake in any order.
            network.at(pausedUntilNs + random.nextLong(LATENCY_NS), () -> inProcess(task));
        }
    }

    private void carry(final Runnable arrival) {
        if (!isCutOff && !isKilled) {
            network.at(virtualNs() + random.nextLong(delayMaxNs), arrival);
        }
    }

    private void arrive(final NodeId node, final List<Call> calls, final Consumer<Transport.Response> respond) {
        final Optional<Gateway> gateway = network.gatewayOf(node);
        if (gateway.isPresent()) {
            gateway.get()
                    .call(parsed(() -> Gateway.CALLS.decodeCalls(WireJson.encodeCalls(calls))))
                    .thenAccept(answers -> network.at(virtualNs(), () -> {
                        // The actors of a crashed node still see their end, but nobody must hear of that.
                        if (network.gatewayOf(node).equals(gateway)) {
                            respond.accept(new Transport.Answered(parsed(() ->
                                    WireJson.decodeAnswers(WireJson.encodeAnswers(answers, Forms.RAW), calls.size()))));
                        }
                    }));
        } else if (random.nextBoolean()) {
            // A host without the process refuses the connection, and a dead host is silent.
            respond.accept(new Transport.Failed(Transport.Failure.UNREACHABLE, "it accepts no connection"));
        }
    }

    private <T> T parsed(final Callable<T> parse) {
        try {
            return parse.call();
        } catch (final Exception e) {
            throw cluster.failure("a message between a client and its node cannot be read", e);
        }
    }
}
