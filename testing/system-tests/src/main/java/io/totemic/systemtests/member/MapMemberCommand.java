/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.member;

import io.totemic.Totemic;
import io.totemic.TotemicSettings;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.protocol.NodeId;
import io.totemic.replicated.Place;
import io.totemic.systemtests.harness.Child;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * An application with a replicated map, and clients that each count up an entry of their own. Each write is conditional
 * on the one before, so a count stands for all writes up to it.
 */
@Command(name = "map-member", hidden = true, description = "A child of a scenario.")
public final class MapMemberCommand implements Callable<Integer> {

    private static final int CLIENTS = 8;

    /** Between the writes of a client, so that some leased reads find none under way. */
    private static final int REST_MAX_MS = 200;

    /** Short, so that some processes end while they write a snapshot. */
    private static final int LOG_BYTES = 64 * 1024;

    @Option(names = "--config", required = true, description = "The configuration.")
    private Path configFile;

    @Option(names = "--node-id", required = true, description = "Which node.")
    private long nodeId;

    @Option(names = "--durable", arity = "1", description = "Whether the map is durable.")
    private boolean isDurable;

    @Option(names = "--leased-reads", arity = "1", description = "Whether to read under the lease, and check that.")
    private boolean hasLeasedReads;

    @Option(names = "--maps", defaultValue = "1", description = "Over how many maps the clients are spread.")
    private int mapCount;

    private List<ReplicatedMap<String, Long>> maps;
    private ReadChecker reads;

    @Override
    public Integer call() throws Exception {
        final ClusterConfig config = ClusterConfig.load(configFile);
        NodeLogging.configure(config.logging(), System.err);
        final ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "map");
        final Totemic totemic = Totemic.get(system);
        final MapSettings<String, Long> plain = MapSettings.ofInMemory(String.class, Long.class);
        final MapSettings<String, Long> settings = hasLeasedReads ? plain.withLeasedReads() : plain;
        maps = IntStream.range(0, mapCount)
                .mapToObj(map ->
                        ReplicatedMap.open(totemic, "counts" + map, isDurable ? settings.durable(LOG_BYTES) : settings))
                .toList();
        totemic.start(TotemicSettings.of(config, NodeId.of(nodeId)))
                .toCompletableFuture()
                .get();
        if (hasLeasedReads) {
            reads = new ReadChecker(maps.get(0), configFile.resolveSibling("highest-place"));
            Child.listenerThread().execute(reads::run);
        }
        for (int client = 0; client < Math.max(CLIENTS, mapCount); client++) {
            beginCount(maps.get(client % mapCount));
        }
        Child.obey(this::execute);
        system.terminate();
        system.getWhenTerminated().toCompletableFuture().get();
        return 0;
    }

    private void beginCount(final ReplicatedMap<String, Long> map) {
        final String key = UUID.randomUUID().toString();
        follow(map, key, 1, map.put(key, 1L).thenApply(Optional::of));
    }

    private void follow(
            final ReplicatedMap<String, Long> map,
            final String key,
            final long count,
            final CompletionStage<Optional<Place>> write) {
        write.whenComplete((version, failure) -> {
            if (failure != null) {
                beginCount(map);
            } else if (version.isEmpty()) {
                Child.report("UNMET " + key);
                beginCount(map);
            } else {
                Child.report("WRITTEN " + key + " " + count);
                final Runnable next = () -> follow(map, key, count + 1, map.replace(key, version.get(), count + 1));
                if (hasLeasedReads) {
                    reads.onSeen(version.get());
                    CompletableFuture.delayedExecutor(
                                    ThreadLocalRandom.current().nextInt(REST_MAX_MS), TimeUnit.MILLISECONDS)
                            .execute(next);
                } else {
                    next.run();
                }
            }
        });
    }

    private void execute(final String[] words) throws Exception {
        if (!words[0].equals("READ")) {
            throw Child.unknown(words);
        }
        final StringBuilder line = new StringBuilder("COUNTS");
        for (final ReplicatedMap<String, Long> map : maps) {
            map.read()
                    .toCompletableFuture()
                    .get()
                    .toMap()
                    .forEach((key, entry) ->
                            line.append(' ').append(key).append(' ').append(entry.value()));
        }
        Child.report(line.toString());
    }
}
