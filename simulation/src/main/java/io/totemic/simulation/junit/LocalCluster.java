/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.client.TotemicClient;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.gateway.Gateway;
import io.totemic.node.Instrumentation;
import io.totemic.node.Loopback;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.storage.StateDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.apache.pekko.Done;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Real nodes in this JVM, for tests of blocking code. As a field with {@code @RegisterExtension}, it gives each test a
 * new cluster on 127.0.0.1, 127.0.0.2 and so on, with short timeouts. On a host that has only 127.0.0.1, as macOS
 * does, each node has a port of its own instead. Safe from any thread.
 */
public final class LocalCluster implements BeforeEachCallback, AfterEachCallback {

    private static final int NODES_MAX = 16;
    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final Duration POLL_INTERVAL = Duration.ofMillis(20);
    private static final Config DEFAULTS = ConfigFactory.parseString(
            "totemic { last-will = off, replicas.hand-over = 2 s, cluster.totemic.timeouts = short }");

    private final int size;
    private final Config config;
    private final Map<Integer, EmbeddedNode> running = new ConcurrentHashMap<>();
    private final Map<EmbeddedNode, Gateway> gateways = new ConcurrentHashMap<>();
    private final List<TotemicClient> clients = new ArrayList<>();
    private volatile BiPredicate<NodeId, NodeId> areConnected = (one, other) -> true;
    private Path directory;
    private List<Integer> ports;
    private boolean hasOwnAddresses;

    private LocalCluster(final int size, final Config config) {
        this.size = size;
        this.config = config;
    }

    /** A cluster of 1 to 16 nodes, with ids from 1. */
    public static LocalCluster ofNodes(final int size) {
        if (size < 1 || size > NODES_MAX) {
            throw new IllegalArgumentException("size is " + size + ", must be 1.." + NODES_MAX);
        }
        return new LocalCluster(size, DEFAULTS);
    }

    /** A copy with further settings, which have the keys of {@code reference.conf}. */
    public LocalCluster withConfig(final Config further) {
        return new LocalCluster(size, further.withFallback(config));
    }

    @Override
    public synchronized void beforeEach(final ExtensionContext context) throws IOException {
        directory = Files.createTempDirectory(StateDirectory.TEMPORARY);
        ports = Loopback.freePorts(size);
        hasOwnAddresses = Loopback.hasAddressesFor(size);
        IntStream.rangeClosed(1, size).forEach(this::start);
        awaitReady();
    }

    @Override
    public synchronized void afterEach(final ExtensionContext context) {
        heal();
        clients.forEach(TotemicClient::closeAsync);
        clients.clear();
        // Together, so that the last ones wait only once for a hand-over.
        running.values().forEach(node -> node.totemic().system().terminate());
        List.copyOf(running.keySet()).forEach(this::stop);
        if (directory != null) {
            IoUtil.delete(directory.toFile(), true);
            directory = null;
        }
    }

    /** The node with this id, which must be running. */
    public EmbeddedNode node(final int id) {
        final EmbeddedNode node = running.get(id);
        if (node == null) {
            throw new IllegalStateException("node " + id + " is not running; these are: " + running.keySet());
        }
        return node;
    }

    /**
     * A client that tries these nodes in this order, or all nodes if none is given. It can use locks, elections, and
     * the maps that the test has opened on all nodes. It is closed after the test.
     */
    public synchronized TotemicClient client(final int... ids) {
        final List<Integer> servers = (ids.length == 0 ? IntStream.rangeClosed(1, size) : Arrays.stream(ids))
                .mapToObj(id -> checked(id).value())
                .toList();
        final TotemicClient client = TotemicClient.over(new LocalTransport(
                servers,
                id -> Optional.ofNullable(running.get(id))
                        .map(node -> gateways.computeIfAbsent(
                                node, absent -> new Gateway(node.totemic(), Optional.empty())))));
        clients.add(client);
        return client;
    }

    /** The running nodes, by their ids. */
    public List<EmbeddedNode> nodes() {
        return List.copyOf(new TreeMap<>(running).values());
    }

    /** The state directory of this node. */
    public synchronized Path stateDirectory(final int id) {
        if (directory == null) {
            throw new IllegalStateException("the cluster runs only during a test, and needs @RegisterExtension");
        }
        return directory.resolve(checked(id).toString());
    }

    /** Starts a stopped node on its state directory. Open its maps and elections again. */
    public synchronized EmbeddedNode start(final int id) {
        final NodeId self = checked(id);
        if (running.containsKey(id)) {
            throw new IllegalStateException("node " + id + " is running");
        }
        running.put(
                id,
                EmbeddedNode.builder("test")
                        .peers(IntStream.rangeClosed(1, size)
                                .mapToObj(this::addressOf)
                                .toArray(String[]::new))
                        .self(addressOf(id))
                        .port(ports.get(0))
                        .unencrypted()
                        .stateDirectory(stateDirectory(id))
                        .config(config)
                        .startedBy(totemic -> startCuttable(totemic, self))
                        .start());
        return node(id);
    }

    private CompletionStage<Done> startCuttable(final Totemic totemic, final NodeId self) {
        return CompletableFuture.completedFuture(totemic.system().settings().config())
                .thenApply(TotemicSettings::of)
                .thenCompose(settings -> Instrumentation.NONE
                        .aroundLinks(links -> new PartitionedLinks(
                                links, sender -> sender.equals(self) || areConnected.test(self, sender)))
                        .start(totemic, settings));
    }

    private String addressOf(final int id) {
        return hasOwnAddresses ? Loopback.address(id) : Loopback.FIRST + ":" + ports.get(id - 1);
    }

    private NodeId checked(final int id) {
        if (id < 1 || id > size) {
            throw new IllegalArgumentException("node is " + id + ", must be 1.." + size);
        }
        return NodeId.of(id);
    }

    /** Lets this node leave. To the others it looks like a failed host if it was isolated before. */
    public synchronized LocalCluster stop(final int id) {
        node(id).close();
        gateways.remove(running.remove(id));
        return this;
    }

    /** Cuts these nodes off from the others, but not from each other. Replaces an earlier partition. */
    public LocalCluster isolate(final int... ids) {
        final List<NodeId> part = Arrays.stream(ids).mapToObj(this::checked).toList();
        areConnected = (one, other) -> part.contains(one) == part.contains(other);
        return this;
    }

    /** Splits the network into these parts. A node in none of them is alone. Replaces an earlier partition. */
    public LocalCluster partition(final NodeSet... parts) {
        final List<NodeSet> all = List.of(parts);
        areConnected = (one, other) -> all.stream().anyMatch(part -> part.contains(one) && part.contains(other));
        return this;
    }

    /** Ends the partition. */
    public LocalCluster heal() {
        areConnected = (one, other) -> true;
        return this;
    }

    /** Waits until all running nodes are ready. Fails the test after a minute. */
    public LocalCluster awaitReady() {
        final long endNs = System.nanoTime() + TIMEOUT.toNanos();
        while (!nodes().stream().allMatch(EmbeddedNode::isReady)) {
            if (System.nanoTime() - endNs > 0 || Thread.currentThread().isInterrupted()) {
                throw new AssertionError("not all nodes are ready: "
                        + nodes().stream()
                                .map(node -> node.totemic().replicas().status())
                                .toList());
            }
            LockSupport.parkNanos(POLL_INTERVAL.toNanos());
        }
        return this;
    }
}
