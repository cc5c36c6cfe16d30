/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.benchmarks.states;

import io.totemic.benchmarks.harness.Site;
import io.totemic.client.Coordinator;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.SharedMap;
import io.totemic.replicated.engine.BackupWriter;
import io.totemic.replicated.engine.Backups;
import io.totemic.spi.NodeResources;
import io.totemic.systemtests.clients.Credentials;
import io.totemic.systemtests.harness.Child;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.LongStream;
import org.slf4j.LoggerFactory;

/** A child of {@code bench many-states}: an application with a map for each tenant, on a node or as a client. */
public final class Tenants {
    static final String CLIENT = "client";

    private static final int CALLS_IN_FLIGHT = 64;
    private static final int WRITES = 2_000;
    private static final long POLL_MS = 100;
    private static final Duration BACKUP_TIMEOUT = Duration.ofSeconds(10);

    /** The session of a client can write to 512 states. */
    private static final int MAPS_OF_CLIENT = 500;

    private final IntFunction<Coordinator> ofTenant;

    private Tenants(final IntFunction<Coordinator> ofTenant) {
        this.ofTenant = ofTenant;
    }

    /** The arguments are {@link #CLIENT} and the URLs of keepers, or a node, its directory and all addresses. */
    public static void main(final String[] arguments) {
        final List<String> words = List.of(arguments);
        try {
            final Tenants tenants = new Tenants(
                    words.getFirst().equals(CLIENT) ? clientsOf(words.subList(1, words.size())) : nodeOf(words));
            Child.obey(tenants::execute);
        } catch (final Exception e) {
            LoggerFactory.getLogger(Tenants.class).error("The application has failed", e);
        }
        Runtime.getRuntime().halt(0);
    }

    private static IntFunction<Coordinator> clientsOf(final List<String> servers) {
        final Map<Integer, Coordinator> clients = new HashMap<>();
        return tenant -> clients.computeIfAbsent(tenant / MAPS_OF_CLIENT, _ -> Credentials.connect(servers));
    }

    private static IntFunction<Coordinator> nodeOf(final List<String> words) throws IOException {
        final Coordinator node = new Site(
                        Integer.parseInt(words.get(0)), words.subList(2, words.size()), Path.of(words.get(1)))
                .totemic("tenants")
                .start();
        return _ -> node;
    }

    private void execute(final String[] words) throws IOException, InterruptedException {
        switch (words[0]) {
            case "READY" -> {
                while (!ofTenant.apply(0).isReady()) {
                    Thread.sleep(POLL_MS);
                }
            }
            case "FILL" -> callEach(Integer.parseInt(words[1]), map -> map.put("key", 1L));
            case "READ" ->
                callEach(Integer.parseInt(words[1]), map -> map.get("key").thenApply(value -> value.orElseThrow()));
            case "WRITE" -> Child.report("WROTE " + medianWriteNs());
            case "BACKUP" -> backUp((EmbeddedNode) ofTenant.apply(0));
            default -> throw Child.unknown(words);
        }
        Child.report("DONE");
    }

    private static void backUp(final EmbeddedNode node) throws IOException, InterruptedException {
        try (BackupWriter backup = Backups.take(NodeResources.of(node.totemic().replicas()), BACKUP_TIMEOUT, false)) {
            while (backup.next().isPresent()) {
                // Making the pieces is what is measured.
            }
        }
    }

    private SharedMap<String, Long> mapOf(final int tenant) {
        return ofTenant.apply(tenant).map("tenant-" + tenant, String.class, Long.class);
    }

    private void callEach(final int maps, final Function<SharedMap<String, Long>, CompletionStage<?>> call)
            throws InterruptedException {
        final Semaphore free = new Semaphore(CALLS_IN_FLIGHT);
        final CompletableFuture<?>[] calls = new CompletableFuture<?>[maps];
        for (int tenant = 0; tenant < maps; tenant++) {
            free.acquire();
            calls[tenant] = call.apply(mapOf(tenant)).toCompletableFuture().whenComplete((_, _) -> free.release());
        }
        CompletableFuture.allOf(calls).join();
    }

    private long medianWriteNs() {
        final SharedMap<String, Long> map = mapOf(0);
        return LongStream.range(0, WRITES)
                .map(value -> {
                    final long beganNs = System.nanoTime();
                    map.put("key", value).toCompletableFuture().join();
                    return System.nanoTime() - beganNs;
                })
                .sorted()
                .toArray()[WRITES / 2];
    }
}
