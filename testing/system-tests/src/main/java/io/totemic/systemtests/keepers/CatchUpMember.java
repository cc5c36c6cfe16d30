/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.keepers;

import io.totemic.embedded.EmbeddedNode;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.map.Snapshot;
import io.totemic.replicated.Role;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.harness.NodeProcess;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.stream.IntStream;

/**
 * An application with one large durable map. It uses only what release 0.6 has too, so it runs with either build. Its
 * arguments are its address, its state directory, and the addresses of all nodes.
 */
public final class CatchUpMember {

    static final int VALUE_BYTES = 128 * 1024;
    static final int VALUES = 512;
    private static final long POLL_MS = 5;

    private CatchUpMember() {}

    /** Obeys FILL, WRITE and COUNT on its standard input. */
    public static void main(final String[] arguments) throws IOException, InterruptedException {
        try (EmbeddedNode node = EmbeddedNode.builder("bench")
                .self(arguments[0])
                .stateDirectory(Path.of(arguments[1]))
                .peers(arguments[2].split(","))
                .key(CorosyncConf.KEY)
                .start()) {
            final ReplicatedMap<String, String> map = ReplicatedMap.open(
                    node.totemic(),
                    "large",
                    MapSettings.ofDurable(String.class, String.class).withLimitBytes(2L * VALUES * VALUE_BYTES));
            while (map.local().role() != Role.CATCHING_UP && !map.local().isServing()) {
                Thread.sleep(POLL_MS);
            }
            report("JOINED");
            while (!map.local().isServing()) {
                Thread.sleep(POLL_MS);
            }
            report("SERVING");
            final BufferedReader commands =
                    new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
            for (String command = commands.readLine(); command != null; command = commands.readLine()) {
                switch (command) {
                    case "FILL" -> {
                        IntStream.range(0, VALUES)
                                .forEach(key -> map.put("key " + key, valueOf(key))
                                        .toCompletableFuture()
                                        .join());
                        report("FILLED");
                    }
                    case "WRITE" -> write(map);
                    default -> {
                        final Snapshot<String, String> entries =
                                map.read().toCompletableFuture().join();
                        report("COUNTED "
                                + IntStream.range(0, VALUES)
                                        .filter(key -> entries.get("key " + key)
                                                .filter(entry -> entry.value().equals(valueOf(key)))
                                                .isPresent())
                                        .count());
                    }
                }
            }
        }
    }

    private static String valueOf(final int key) {
        return String.valueOf((char) ('a' + key % 26)).repeat(VALUE_BYTES);
    }

    /** One write after the other, for good. */
    private static void write(final ReplicatedMap<String, String> map) {
        final var _ = map.put("written", "x").whenComplete((_, failure) -> {
            report(failure == null ? "WROTE" : "FAILED");
            write(map);
        });
    }

    private static void report(final String line) {
        System.out.println(NodeProcess.MARK + " " + line);
    }
}
