/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchIOException;

import io.totemic.files.PrivateFiles;
import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

final class FileRingIdStoreTest {

    private static final NodeId NODE = NodeId.of(1);

    @TempDir
    private Path directory;

    /** The write of an older sequence must not cause a ring id to be reused after a restart. */
    @Test
    void shouldKeepTheYoungestSequenceWithOneWriteAtATime() {
        final List<Runnable> writes = new ArrayList<>();
        final FileRingIdStore store = new FileRingIdStore(StateFiles.in(directory), NODE, writes::add, () -> 0);
        final List<Throwable> failures = new ArrayList<>();
        store.persist(5, failures::add);
        store.persist(9, failures::add);

        assertThat(writes).as("a hung disk takes one thread").hasSize(1);
        writes.get(0).run();
        store.persist(7, failures::add);
        writes.get(1).run();

        assertThat(failures).containsExactly(null, null, null);
        assertThat(new FileRingIdStore(StateFiles.in(directory), NODE, Runnable::run, () -> 0).load())
                .isEqualTo(9);
    }

    /** Without a file the used ids are unknown, but the time of day is ahead of all of them. */
    @Test
    void shouldBeginAtTheTimeOfDayWithoutAFile() throws IOException {
        final FileRingIdStore store = new FileRingIdStore(StateFiles.in(directory), NODE, Runnable::run, () -> 4_711);
        assertThat(store.load()).isEqualTo(4_711);

        Files.write(directory.resolve("ringid_" + NODE), new byte[3]);
        assertThat(store.load()).isEqualTo(4_711);
        store.persist(9, failure -> assertThat(failure).isNull());
        assertThat(store.load()).isEqualTo(9);
    }

    /** Sequences continue across 2^63 and 2^64. */
    @Test
    void shouldKeepASequenceOnBothSidesOfEachLimit() {
        for (final long limit : new long[] {Long.MIN_VALUE, 0}) {
            final FileRingIdStore store = new FileRingIdStore(StateFiles.in(directory), NODE, Runnable::run, () -> 0);
            store.persist(limit - 2, failure -> assertThat(failure).isNull());
            assertThat(store.load()).isEqualTo(limit - 2);

            store.persist(limit + 2, failure -> assertThat(failure).isNull());
            assertThat(store.load()).isEqualTo(limit + 2);
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void shouldNotAskForSpaceIfAFolderCannotBeSynced() {
        final IOException refusal = catchIOException(() -> PrivateFiles.syncDirectory(Path.of("/proc/self")));

        assertThat(new StateFileException("ringid_1", refusal))
                .hasMessageContaining("cannot sync a folder")
                .hasMessageEndingWith("on another file system")
                .hasMessageNotContaining("Free some space");
    }

    /** A directory in the place of the second file refuses it, as a full disk does. */
    @Test
    void shouldOverwriteItsFileIfNoOtherCanBeCreated() throws IOException {
        final FileRingIdStore store = new FileRingIdStore(StateFiles.in(directory), NODE, Runnable::run, () -> 0);
        store.requireWritable();
        Files.createDirectory(directory.resolve("ringid_1.next"));
        final List<Throwable> failures = new ArrayList<>();

        store.persist(9, failures::add);
        assertThat(store.load()).isEqualTo(9);

        Files.delete(directory.resolve("ringid_1"));
        store.persist(13, failures::add);
        assertThat(failures.get(0)).isNull();
        assertThat(failures.get(1))
                .isInstanceOf(StateFileException.class)
                .hasMessageContainingAll(directory.resolve("ringid_1") + " cannot be written", "Free some space");
    }
}
