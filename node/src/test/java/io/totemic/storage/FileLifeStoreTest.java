/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.membership.StateFiles;
import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.ClusterId;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class FileLifeStoreTest {

    private static final NodeId SELF = NodeId.of(2);

    @TempDir
    private Path directory;

    private final List<Runnable> waiting = new ArrayList<>();

    @Test
    void shouldReadWhatItHasWritten() {
        final FileLifeStore store = store();
        final List<String> stored = new ArrayList<>();
        assertThat(store.load("orders")).isEqualTo(LifeStore.Life.NONE);

        store.store("orders", new LifeStore.Life(8, 12), () -> stored.add("orders"));
        store.store("a name = 100 %", new LifeStore.Life(-1, 4), () -> stored.add("other"));
        assertThat(stored).isEmpty();
        waiting.forEach(Runnable::run);

        assertThat(stored).containsExactly("orders", "other");
        assertThat(store().load("orders")).isEqualTo(new LifeStore.Life(8, 12));
        assertThat(store().load("a name = 100 %")).isEqualTo(new LifeStore.Life(-1, 4));
    }

    @Test
    void shouldKeepACensusOnlyForItsOwnRoster() {
        final var votes = new TreeMap<>(Map.of(NodeId.of(1), 1, SELF, 1, NodeId.of(3), 1));
        final ClusterId cluster = new ClusterId(7);
        final var taken = new LifeStore.Census(cluster, 4, new TreeSet<>(List.of(RecordFiles.nameOf("a / 100 %"))));

        store().store(Optional.of(taken));
        waiting.forEach(Runnable::run);

        final LifeStore.Census census = store().census().orElseThrow();
        assertThat(census.lacks("a / 100 %")).isFalse();
        assertThat(census.lacks("other")).isTrue();
        assertThat(census.isOf(new AgreedRoster(cluster, true, 4, votes, 3))).isTrue();
        assertThat(List.of(
                        new AgreedRoster(cluster, true, 5, votes, 3),
                        new AgreedRoster(new ClusterId(8), true, 4, votes, 3),
                        new AgreedRoster(cluster, false, 4, votes, 3),
                        new AgreedRoster(cluster, true, 4, votes, 2)))
                .noneMatch(census::isOf);
    }

    @Test
    void shouldReadFormatOneAfterItsMigration() throws IOException {
        Files.writeString(directory.resolve("lives_2"), "totemic lives 1\n8 c orders\n");
        DirectoryMigration.run(StateFiles.in(directory), new FileDisk(directory, Runnable::run), SELF);

        assertThat(store().load("orders")).isEqualTo(new LifeStore.Life(8, 12));
        assertThat(store().load("other")).isEqualTo(LifeStore.Life.NONE);
    }

    @Test
    void shouldAssumeALifeOfEachGroupIfTheFileIsDamaged() throws IOException {
        Files.writeString(directory.resolve("lives_2"), "totemic lives 1\n8 c orders\nnonsense\n");

        assertThat(store().load("orders")).isNotEqualTo(LifeStore.Life.NONE);
        assertThat(store().load("other")).isNotEqualTo(LifeStore.Life.NONE);

        store().store("other", new LifeStore.Life(4, 4), () -> {});
        waiting.forEach(Runnable::run);
        assertThat(store().load("orders")).isNotEqualTo(LifeStore.Life.NONE);
    }

    @Test
    @Timeout(10)
    void shouldTakeLivesWhileAWriteHangs() throws InterruptedException {
        final Semaphore entered = new Semaphore(0);
        final Semaphore mayReturn = new Semaphore(0);
        final Semaphore stored = new Semaphore(0);
        final FileLifeStore store = new FileLifeStore(
                new LivesFile(
                        filesThatFirst(() -> {
                            entered.release();
                            mayReturn.acquireUninterruptibly();
                        }),
                        SELF),
                task -> new Thread(task).start());
        store.store("orders", new LifeStore.Life(8, 12), stored::release);
        entered.acquire();

        try {
            assertThat(CompletableFuture.runAsync(
                            () -> store.store("orders", new LifeStore.Life(8, 16), stored::release)))
                    .succeedsWithin(Duration.ofSeconds(5));
            assertThat(stored.availablePermits()).isZero();
        } finally {
            mayReturn.release(2);
        }

        stored.acquire(2);
        assertThat(store().load("orders")).isEqualTo(new LifeStore.Life(8, 16));
    }

    @Test
    void shouldMakeGoodAFailedWriteWithTheNextOne() throws IOException {
        final FileLifeStore store = new FileLifeStore(new LivesFile(StateFiles.in(directory), SELF), Runnable::run);
        final Path obstacle = Files.createDirectories(directory.resolve("lives_2.next/full"));
        store.store("orders", new LifeStore.Life(8, 12), () -> {});
        assertThat(store.isFailing()).isTrue();

        Files.delete(obstacle);
        Files.delete(obstacle.getParent());
        store.store("other", new LifeStore.Life(4, 4), () -> {});

        assertThat(store.isFailing()).isFalse();
        assertThat(store().load("orders")).isEqualTo(new LifeStore.Life(8, 12));
    }

    private StateFiles filesThatFirst(final Runnable beforeWrite) {
        final StateFiles real = StateFiles.in(directory);
        return new StateFiles() {
            @Override
            public Optional<byte[]> read(final String name) {
                return real.read(name);
            }

            @Override
            public void write(final String name, final byte[] content) throws IOException {
                beforeWrite.run();
                real.write(name, content);
            }

            @Override
            public void rename(final String name, final String newName) throws IOException {
                real.rename(name, newName);
            }

            @Override
            public String pathOf(final String name) {
                return real.pathOf(name);
            }
        };
    }

    private FileLifeStore store() {
        return new FileLifeStore(new LivesFile(StateFiles.in(directory), SELF), waiting::add);
    }
}
