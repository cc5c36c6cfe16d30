/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.totemic.daemon.frozen.FailingVolume.Fault;
import io.totemic.daemon.state.StateCommand;
import io.totemic.storage.DirectoryMigration;
import io.totemic.storage.NodeFolder;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

/**
 * However a migration is interrupted, the next one ends with the very bytes of one that was not. {@link FrozenDataTest}
 * shows that those have all the contents.
 */
final class FrozenMigrationTest {

    @TempDir
    Path directory;

    static List<FrozenData> all() throws IOException {
        return FrozenData.all();
    }

    /** Those of the applications and of the daemons. */
    private List<NodeFolder> foldersOf(final FrozenData data) throws IOException {
        data.copyTo(directory);
        final List<NodeFolder> folders = new ArrayList<>();
        for (final Path cluster : NodeFolder.list(directory)) {
            for (final Path host : NodeFolder.list(cluster)) {
                folders.addAll(NodeFolder.allIn(host));
            }
        }
        assertThat(folders).isNotEmpty();
        return folders;
    }

    /** By their simple names, without the long files of the flight recorder. */
    private static Map<String, String> filesOf(final NodeFolder folder) throws IOException {
        final Map<String, String> files = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(folder.directory())) {
            for (final Path path : paths.filter(Files::isRegularFile).toList()) {
                final String name = path.getFileName().toString();
                if (!name.startsWith("recorder_")) {
                    files.put(name, Files.readString(path, StandardCharsets.ISO_8859_1));
                }
            }
        }
        return files;
    }

    private static FailingVolume migrate(final FailingVolume volume, final NodeFolder folder) throws IOException {
        DirectoryMigration.run(volume, volume, folder.node());
        return volume;
    }

    /** The names under which they differ, since the contents are too long for a message. */
    private static List<String> differences(final Map<String, String> some, final Map<String, String> others) {
        return Stream.concat(some.keySet().stream(), others.keySet().stream())
                .distinct()
                .filter(name -> !some.containsKey(name) || !some.get(name).equals(others.get(name)))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("all")
    void shouldEndAlikeAfterAFaultAtEachOperation(final FrozenData data) throws IOException {
        for (final NodeFolder folder : foldersOf(data)) {
            final Map<String, String> old = filesOf(folder);
            final FailingVolume whole = migrate(FailingVolume.healthy(old), folder);
            final Map<String, String> migrated = whole.files();
            assertThat(migrated.keySet()).isEqualTo(old.keySet());
            whole.filesAfterLossOfPower()
                    .forEach(left -> assertThat(differences(left, migrated)).isEmpty());
            assertThat(migrate(FailingVolume.healthy(migrated), folder).operations())
                    .isZero();

            for (int operation = 0; operation < whole.operations(); operation++) {
                final FailingVolume killed = new FailingVolume(old, Fault.KILL, operation);
                assertThatThrownBy(() -> migrate(killed, folder)).isInstanceOf(FailingVolume.Killed.class);
                assertRecovers(killed, folder, old, migrated);

                final FailingVolume full = new FailingVolume(old, Fault.FULL_DISK, operation);
                assertThatThrownBy(() -> migrate(full, folder))
                        .hasMessageContainingAll("cannot be written: No space left on device", "Free some space");
                assertRecovers(full, folder, old, migrated);
            }
        }
    }

    private static void assertRecovers(
            final FailingVolume failed,
            final NodeFolder folder,
            final Map<String, String> old,
            final Map<String, String> migrated)
            throws IOException {
        final List<Map<String, String>> outcomes = new ArrayList<>(failed.filesAfterLossOfPower());
        outcomes.add(failed.files());
        for (final Map<String, String> left : outcomes) {
            assertThat(differences(left, old))
                    .as("neither old nor new in %s after %d operations", folder, failed.operations())
                    .filteredOn(differences(left, migrated)::contains)
                    .allMatch(name -> name.endsWith(".next"));
            assertThat(differences(migrate(FailingVolume.healthy(left), folder).files(), migrated))
                    .as("repeated in %s after %d operations", folder, failed.operations())
                    .isEmpty();
        }
    }

    /** Without this, the test above could pass by doing nothing. */
    @Test
    void shouldRewriteEachFileOfRelease02() throws IOException {
        for (final NodeFolder folder : foldersOf(new FrozenData("0.2"))) {
            final Map<String, String> old = filesOf(folder);

            assertThat(differences(migrate(FailingVolume.healthy(old), folder).files(), old))
                    .containsExactlyInAnyOrderElementsOf(old.keySet());
        }
    }

    @ParameterizedTest
    @MethodSource("all")
    void shouldVerifyWithoutAChange(final FrozenData data) throws IOException {
        for (final NodeFolder folder : foldersOf(data)) {
            final Map<String, String> old = filesOf(folder);

            assertThat(state("verify", folder)).doesNotContain("DAMAGED").endsWith("status 0");
            assertThat(differences(filesOf(folder), old)).isEmpty();
        }
    }

    /** Its ring sequence is ahead of the clock, and would go back if the command took the file for damaged. */
    @Test
    void shouldAdoptADirectoryOfRelease02() throws IOException {
        for (final NodeFolder folder : foldersOf(new FrozenData("0.2"))) {
            if (!folder.directory().startsWith(directory.resolve("application"))) {
                continue;
            }
            final String ringId = filesOf(folder).get("ringid_" + folder.node());

            assertThat(state("adopt", folder)).endsWith("status 0");

            assertThat(filesOf(folder).get("ringid_" + folder.node())).startsWith(ringId);
            assertThat(state("verify", folder).lines().filter(line -> line.contains(", adopted")))
                    .hasSameSizeAs(folder.stateFiles())
                    .allMatch(line -> line.contains("intact"));
        }
    }

    private static String state(final String action, final NodeFolder folder) {
        final StringWriter text = new StringWriter();
        final PrintWriter out = new PrintWriter(text, true);
        final int status = new CommandLine(new StateCommand())
                .setOut(out)
                .setErr(out)
                .execute(action, folder.directory().toString());
        return text + "status " + status;
    }
}
