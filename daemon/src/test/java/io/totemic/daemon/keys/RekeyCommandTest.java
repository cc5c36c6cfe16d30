/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.keys;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.Keys;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.KeyStatus.MemberKeys;
import io.totemic.protocol.KeyStatus.NodeKeys;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.NodeSet;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.protocol.crypto.KeyChange;
import io.totemic.protocol.message.KeyState;
import io.totemic.storage.StateDirectory;
import io.totemic.waits.Waits;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The command of the operator and the watcher of the node, which communicate through the state directory. */
@Tag("full")
class RekeyCommandTest {

    private static final int OLD = 0x00A1;
    private static final int NEW = 0x00B2;

    @TempDir
    private Path directory;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();
    private final FakeKeys keys = new FakeKeys();
    private Path configFile;
    private ClusterConfig config;

    /** Gives prepared answers, and records the requests. */
    private static final class FakeKeys implements Keys {
        private final List<String> asked = new ArrayList<>();
        private final AtomicInteger statusCalls = new AtomicInteger();
        private List<Integer> live = List.of(OLD, NEW);
        private KeyChange answer = new KeyChange.Made(new KeyState(1, NEW, 0), NodeSet.of(NodeId.of(2)));

        @Override
        public synchronized CompletionStage<KeyStatus> status() {
            statusCalls.incrementAndGet();
            return CompletableFuture.completedFuture(new KeyStatus(
                    true,
                    new KeyState(1, NEW, 0),
                    live,
                    List.of(
                            new NodeKeys(NodeId.of(1), Optional.of(new MemberKeys(new KeyState(1, NEW, 0), live))),
                            new NodeKeys(NodeId.of(2), Optional.empty()))));
        }

        private synchronized List<String> asked() {
            return List.copyOf(asked);
        }

        private synchronized CompletionStage<KeyChange> answer(final String question) {
            asked.add(question);
            return CompletableFuture.completedFuture(answer);
        }

        @Override
        public CompletionStage<KeyChange> load(final ClusterKey key) {
            return answer("load " + ClusterKey.idText(key.keyId()));
        }

        @Override
        public CompletionStage<KeyChange> activate(final int keyId) {
            return answer("activate " + ClusterKey.idText(keyId));
        }

        @Override
        public CompletionStage<KeyChange> retire(final int keyId) {
            return answer("retire " + ClusterKey.idText(keyId));
        }
    }

    @BeforeEach
    void writeConfig() throws IOException {
        configFile = directory.resolve("corosync.conf");
        Files.writeString(configFile, """
                totem {
                    version: 2
                    cluster_name: rekeyed
                    keyfile: %s
                }
                system {
                    state_dir: %s
                }
                nodelist {
                    node {
                        nodeid: 1
                        ring0_addr: 127.0.0.1
                    }
                    node {
                        nodeid: 2
                        ring0_addr: 192.0.2.2
                    }
                }
                quorum {
                    provider: corosync_votequorum
                }
                """.formatted(directory.resolve("authkey"), directory));
        config = ClusterConfig.load(configFile);
        Files.createDirectories(StateDirectory.of(config, NodeId.of(1)));
    }

    @Test
    void shouldTellHowFarEachNodeIs() {
        assertThat(withWatcher("status")).isZero();

        assertThat(out.toString()).isEqualTo("""
                activation 1
                  node 1 seals with 00b2, has loaded 00a1 00b2
                  node 2 is not heard
                """);
    }

    /** The others may change the key while they cannot reach this node. */
    @Test
    void shouldLoadTheKeyInTheFileWhileANodeIsNotHeard() throws Exception {
        final Path file = directory.resolve("authkey");
        Files.write(file, new byte[128]);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("r--------"));
        keys.live = List.of(NEW);

        try (RekeyRequestWatcher watcher = new RekeyRequestWatcher(
                new RekeyFiles(StateDirectory.of(config, NodeId.of(1))), keys, config.protection()::key)) {
            assertThat(watcher).isNotNull();
            awaitUntil(() -> !keys.asked().isEmpty());
        }
        assertThat(keys.asked()).startsWith("load " + ClusterKey.idText(new ClusterKey(new byte[128]).keyId()));
    }

    @Test
    void shouldLeaveTheNodeAloneUntilTheKeyFileChanges() throws Exception {
        final Path file = directory.resolve("authkey");
        Files.write(file, new byte[128]);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        keys.live = List.of(new ClusterKey(new byte[128]).keyId());
        final byte[] next = new byte[128];
        next[0] = 1;

        try (RekeyRequestWatcher watcher = new RekeyRequestWatcher(
                new RekeyFiles(StateDirectory.of(config, NodeId.of(1))), keys, config.protection()::key)) {
            assertThat(watcher).isNotNull();
            Waits.within(Duration.ofMinutes(1)).during(Duration.ofSeconds(2)).until(() -> keys.statusCalls.get() == 1);
            Files.write(file, next);
            awaitUntil(() -> !keys.asked().isEmpty());
        }
        assertThat(keys.asked()).startsWith("load " + ClusterKey.idText(new ClusterKey(next).keyId()));
    }

    @Test
    void shouldAskForTheKeyThatAStepMeans() throws IOException {
        final Path next = directory.resolve("authkey.next");
        Files.write(next, new byte[128]);
        Files.setPosixFilePermissions(next, PosixFilePermissions.fromString("r--------"));

        for (final String step : new String[] {"load", "activate", "rollback", "retire"}) {
            assertThat(withWatcher(step)).as(step).isZero();
        }

        assertThat(keys.asked)
                .containsExactly(
                        "load " + ClusterKey.idText(new ClusterKey(new byte[128]).keyId()),
                        "activate 00b2",
                        "activate 00a1",
                        "retire 00a1");
        assertThat(out.toString().lines())
                .hasSize(4)
                .allMatch(line -> line.equals("activation 1, frames are sealed with key 00b2; not heard: nodes 2"));
    }

    @Test
    void shouldEndWithTheStatusOfTheAnswer() {
        keys.answer = new KeyChange.Refused("nodes 3 have not loaded key 00b2");
        assertThat(withWatcher("activate")).isEqualTo(ExitStatus.FAILED);
        assertThat(err.toString()).isEqualTo("refused: nodes 3 have not loaded key 00b2\n");

        keys.answer = new KeyChange.TryAgain("a configuration is being formed");
        assertThat(withWatcher("activate")).isEqualTo(ExitStatus.FATAL);
        assertThat(err.toString()).endsWith("try again: a configuration is being formed\n");
    }

    @Test
    void shouldRefuseWhatNeedsASecondKeyWithoutOne() {
        keys.live = List.of(NEW);

        assertThat(withWatcher("activate")).isEqualTo(ExitStatus.FAILED);
        assertThat(withWatcher("retire")).isEqualTo(ExitStatus.FAILED);
        assertThat(withWatcher("load")).isEqualTo(ExitStatus.FAILED);

        assertThat(keys.asked).isEmpty();
        assertThat(err.toString().lines().toList())
                .startsWith("refused: no second key is loaded", "refused: no second key is loaded")
                .last()
                .asString()
                .startsWith("refused: ")
                .contains("totem.keyfile is " + directory.resolve("authkey.next") + ", which does not exist");
    }

    @Test
    void shouldSayThatNobodyAnswers() {
        assertThat(run("status", "--wait", "1")).isEqualTo(ExitStatus.FATAL);

        assertThat(err.toString())
                .startsWith("the node does not accept requests in " + StateDirectory.of(config, NodeId.of(1)));
    }

    @Test
    void shouldRefuseAConfigurationOrANodeThatIsNotThere() {
        assertThat(run("status", "--node-id", "3")).isEqualTo(ExitStatus.CONFIGURATION);
        assertThat(err.toString()).contains("nodelist has no node 3");
        configFile = directory.resolve("none.conf");
        assertThat(run("status")).isEqualTo(ExitStatus.CONFIGURATION);
    }

    private int withWatcher(final String step) {
        final RekeyFiles files = new RekeyFiles(StateDirectory.of(config, NodeId.of(1)));
        final RekeyRequestWatcher desk = new RekeyRequestWatcher(files, keys, config.protection()::key);
        try {
            return run(step, "--wait", "30");
        } finally {
            desk.close();
        }
    }

    private int run(final String... more) {
        final List<String> arguments = new ArrayList<>(List.of(more));
        arguments.addAll(List.of("--config", configFile.toString()));
        if (!arguments.contains("--node-id")) {
            arguments.addAll(List.of("--node-id", "1"));
        }
        return new CommandLine(new RekeyCommand())
                .setOut(new PrintWriter(out, true))
                .setErr(new PrintWriter(err, true))
                .execute(arguments.toArray(new String[0]));
    }
}
