/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation;

import io.totemic.TotemicNode;
import io.totemic.annotation.InternalApi;
import io.totemic.config.ClusterConfig;
import io.totemic.membership.FileRingIdStore;
import io.totemic.membership.StateFiles;
import io.totemic.membership.WriteExecutors;
import io.totemic.protocol.NodeId;
import io.totemic.settings.NodeSettings;
import io.totemic.spi.NodeServices;
import io.totemic.storage.Disk;
import io.totemic.storage.RecordFiles;
import io.totemic.storage.StoredState;
import io.totemic.totem.reload.ConfigurationFile;
import io.totemic.totem.reload.core.Reading;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Executor;
import java.util.function.Supplier;

/**
 * The host of a node as an operator sees it: a whole configuration file, and a state directory with the bytes that
 * production writes. The node opens both with the code of production.
 */
@InternalApi
public final class SimulatedHost {
    /** Begins the names of the files of durable replicas. */
    public static final String REPLICAS = "replicas/";

    /** A simulated start takes no time, so rings follow each other faster than real ones. The calendar keeps up. */
    static final long NS_PER_MS_OF_DAY = 100_000;

    private final NodeId node;
    private final SimulatedScheduling scheduling;
    private final SimulatedDisk disk;
    private final SimulatedClock clock;
    private final MemoryFiles files = new MemoryFiles();
    private ClusterConfig config;
    private long firstDayMs = 1L << 35;
    private String refusal = "";

    SimulatedHost(
            final NodeId node,
            final SimulatedScheduling scheduling,
            final SimulatedDisk disk,
            final SimulatedClock clock,
            final ClusterConfig config) {
        this.node = node;
        this.scheduling = scheduling;
        this.disk = disk;
        this.clock = clock;
        this.config = config;
    }

    /** The configuration file. */
    public ClusterConfig config() {
        return config;
    }

    /** Replaces the configuration file, which the node reads at its next start or reload. */
    public void edit(final ClusterConfig edited) {
        config = edited;
    }

    /** Lets the clock of the ring and its leases run faster than virtual time. Call it before the first start. */
    public void drift(final int fasterPerMille) {
        clock.drift(fasterPerMille);
    }

    /** Sets the calendar ahead. */
    public void skip(final Duration time) {
        firstDayMs += time.toMillis();
    }

    /** A copy of the state directory, by the names of its files. */
    public SortedMap<String, byte[]> copyDirectory() {
        final TreeMap<String, byte[]> copy = new TreeMap<>();
        files.contents().forEach((name, content) -> copy.put(name, content.clone()));
        disk.replicas().copy().forEach((name, content) -> copy.put(REPLICAS + name, content));
        return copy;
    }

    /** Replaces the state directory of a node that is down. */
    public void putDirectory(final SortedMap<String, byte[]> directory) {
        files.contents().clear();
        disk.replicas().lose();
        directory.forEach((name, content) -> {
            if (name.startsWith(REPLICAS)) {
                disk.replicas().put(name.substring(REPLICAS.length()), content);
            } else {
                files.contents().put(name, content.clone());
            }
        });
    }

    /** Stores the ring sequence that Corosync has left on this host. Call it before the first start. */
    public void inheritRingSeq(final long seq) {
        files.contents()
                .put(
                        FileRingIdStore.fileOf(files, node).name(),
                        ByteBuffer.allocate(Long.BYTES)
                                .order(ByteOrder.LITTLE_ENDIAN)
                                .putLong(seq)
                                .array());
    }

    /** Lets all writes to the state directory fail until the cluster is healed. */
    public void fillDisk() {
        files.fail(true);
        disk.replicas().fail(true);
    }

    void heal() {
        files.fail(false);
    }

    /** Why the last start has failed; empty if it has not. */
    public String refusal() {
        return refusal;
    }

    /** The small files of the state directory. */
    public StateFiles files() {
        return files;
    }

    /** The files of durable replicas, for a command that an operator runs while the node is down. */
    public Disk replicaFiles() {
        return disk.replicas().new Access();
    }

    /** The time of day on this host, in ms. */
    public long timeOfDayMs() {
        return firstDayMs + scheduling.nowNs() / NS_PER_MS_OF_DAY;
    }

    /** Opens the state directory for a start; empty if the node refuses it. */
    Optional<StoredState> open(final Executor blocking) {
        refusal = "";
        try {
            return Optional.of(StoredState.open(
                    files(),
                    config,
                    node,
                    replicaFiles(),
                    new WriteExecutors(
                            blocking,
                            write -> scheduling.schedule(WriteExecutors.PAUSE_NS, () -> blocking.execute(write))),
                    this::timeOfDayMs));
        } catch (final UncheckedIOException refused) {
            refusal = refused.getMessage();
            return Optional.empty();
        }
    }

    /** The configuration file as this node reloads it. */
    ConfigurationFile fileOf(final Supplier<TotemicNode> running) {
        return () -> {
            final ClusterConfig read = config;
            final TotemicNode reader = running.get();
            return NodeServices.of(reader)
                    .refusalOf(read)
                    .thenApply(rule -> rule.isEmpty()
                            ? new Reading.Ready(
                                    () -> NodeServices.of(reader).reconfigure(read),
                                    NodeSettings.quorumSettings(read, node)
                                            .roster()
                                            .toString())
                            : new Reading.Refused(rule.get()));
        };
    }

    /** From its next start on, the node has a log of the real length. */
    public void useRealLog() {
        disk.replicas().logBytes = RecordFiles.LOG_BYTES;
    }

    /** How often a file of a durable state, or the log, has been synced. */
    public long syncs() {
        return disk.replicas().syncs;
    }
}
