/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static io.totemic.waits.Waits.within;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.totemic.client.ClientBuilder;
import io.totemic.client.TotemicClient;
import io.totemic.daemon.LoneNode;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.map.SharedMap;
import java.io.IOException;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.IntFunction;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three keepers with the least memory that they accept, each in a control group of its own. */
@Tag("slow")
@Timeout(600)
final class FilledKeepersTest {
    private static final int LIMIT_MIB = 384;
    private static final String VALUE = "x".repeat(100_000);
    private static final Duration DEADLINE = Duration.ofMinutes(3);

    private final List<ControlGroup> groups = new ArrayList<>();
    private final List<Process> keepers = new ArrayList<>();

    @TempDir
    private Path home;

    @AfterEach
    void end() throws IOException {
        stopKeepers();
        for (final ControlGroup group : groups) {
            group.close();
        }
    }

    @Test
    void shouldSurviveBeingFilledABackupAndARestart() throws Exception {
        assumeThat(TrustedPath.isRoot()).isTrue();
        setUp();
        startKeepers();
        try (TotemicClient client = connect()) {
            final SharedMap<String, String> map = client.map("entries", String.class, String.class);
            final List<IntFunction<CompletionStage<?>>> writers = new ArrayList<>(List.of(
                    number -> map.put("key" + number, VALUE),
                    number -> client.queue("jobs", String.class).put(VALUE),
                    number -> client.topic("events", String.class).publish("key" + number, VALUE)));
            for (int round = 0; !writers.isEmpty(); round++) {
                assertThat(round).as("rounds until all are full").isLessThan(1000);
                final int number = round;
                writers.removeIf(writer -> isFull(writer.apply(number)));
            }

            run("data backup all.backup --folder keepers/operators");
            assertThat(Files.size(home.resolve("all.backup"))).isGreaterThan(25L << 20);
            for (int number = 0; number < 20; number++) {
                map.asMap().remove("key" + number);
            }
            within(DEADLINE).until(() -> !isFull(map.put("again", VALUE)));
        }
        assertThat(keepers).allMatch(Process::isAlive);

        stopKeepers();
        startKeepers();

        try (TotemicClient client = connect()) {
            assertThat(client.map("entries", String.class, String.class).asMap())
                    .containsKeys("again", "key20");
        }
        assertThat(keepers).allMatch(Process::isAlive);
    }

    /** Waits for the write. Any other failure counts as a write, and shows in the number of rounds. */
    private static boolean isFull(final CompletionStage<?> write) {
        return write.handle((done, failure) -> String.valueOf(failure).contains("the budget for replicated state"))
                .toCompletableFuture()
                .join();
    }

    private TotemicClient connect() {
        return ClientBuilder.ofFolder(home.resolve("keepers/clients")).connect();
    }

    private void setUp() throws Exception {
        final int port;
        try (ServerSocket free = new ServerSocket(0)) {
            port = free.getLocalPort();
        }
        run("setup 127.0.0.1 127.0.0.2 127.0.0.3 --directory keepers --port " + port + " --udp-port "
                + LoneNode.freeUdpPort() + " --state-dir= --installed-in " + home.resolve("keepers/hosts/127.0.0.1"));
        for (int host = 1; host <= 3; host++) {
            groups.add(new ControlGroup("memory").withMemory(LIMIT_MIB));
        }
    }

    private void run(final String arguments) throws Exception {
        final int status = Launcher.command(home, "", arguments).start().waitFor();
        assertThat(status).as(Files.readString(home.resolve(Launcher.OUTPUT))).isZero();
    }

    private void startKeepers() throws IOException {
        for (int host = 1; host <= 3; host++) {
            final ProcessBuilder command = Launcher.command(
                    home,
                    "",
                    "node --folder keepers/hosts/127.0.0.%d --node-id %<d --http 127.0.0.1:0".formatted(host));
            command.environment()
                    .put("STATE_DIRECTORY", home.resolve("state" + host).toString());
            // A scheduling group of its own, as in a container.
            command.command().addFirst("setsid");
            keepers.add(groups.get(host - 1)
                    .around(command.redirectOutput(home.resolve("log" + host).toFile()))
                    .start());
        }
        for (int host = 1; host <= 3; host++) {
            final Path log = home.resolve("log" + host);
            within(DEADLINE).until(() -> Files.readString(log).contains("HTTPS on"));
            assertThat(log).content().contains("128 for its heap");
        }
    }

    private void stopKeepers() {
        keepers.forEach(Process::destroy);
        keepers.forEach(keeper -> keeper.onExit().join());
        keepers.clear();
    }
}
