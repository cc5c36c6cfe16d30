/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.aeron;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.totemic.protocol.NodeId;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Process ids that do not exist here represent those of another container. */
@DisabledOnOs(OS.WINDOWS)
class DriverDirectoryTest {

    private static final NodeId SELF = new NodeId(1);
    private static final String LOCKED = "locked";

    private final DriverDirectory directories = new DriverDirectory(DriverDirectory::usableBytes);
    private AeronLinkSettings settings;
    private long deadPid;

    @TempDir
    private Path parent;

    @BeforeEach
    void findAnIdThatNobodyHas() throws Exception {
        settings =
                LinkBench.settings(1, 2, 35424, 64 * 1024, new DataDestination.MultiDestination(), Optional.of(parent));
        final Process dead = new ProcessBuilder("true").start();
        assertThat(dead.waitFor(5, TimeUnit.SECONDS)).isTrue();
        deadPid = dead.pid();
    }

    /** Holds the lock of the given directory until its input ends. */
    static final class Holder {

        private Holder() {}

        public static void main(final String[] arguments) throws IOException {
            System.out.println(DirectoryLock.create(Path.of(arguments[0])) ? LOCKED : "refused");
            final int end = System.in.read();
            System.exit(end < 0 ? 0 : 1);
        }
    }

    private static Process holderOf(final Path directory) throws IOException {
        final Process holder = new ProcessBuilder(List.of(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Holder.class.getName(),
                        directory.toString()))
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(holder.inputReader(StandardCharsets.US_ASCII).readLine()).isEqualTo(LOCKED);
        return holder;
    }

    @Test
    void shouldLeaveTheDirectoryOfALivingNodeAloneWhateverItsProcessId() throws Exception {
        final Path theirs = Files.createDirectory(parent.resolve(directories.nameFor(SELF, deadPid)));
        final Process holder = holderOf(theirs);
        try {
            directories.release(directories.claim(settings));
            assertThat(theirs).exists();
            // The check must not have cost its holder the lock.
            directories.release(directories.claim(settings));
            assertThat(theirs).exists();
        } finally {
            holder.destroyForcibly();
        }
        assertThat(holder.waitFor(5, TimeUnit.SECONDS)).isTrue();
        directories.release(directories.claim(settings));
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void shouldRemoveTheDirectoryOfAKilledNodeThoughItsProcessIdIsInUse() throws Exception {
        final long inUse = ProcessHandle.current().parent().orElseThrow().pid();
        final Path theirs = Files.createDirectory(parent.resolve(directories.nameFor(SELF, inUse)));
        final Process holder = holderOf(theirs);
        holder.destroyForcibly();
        assertThat(holder.waitFor(5, TimeUnit.SECONDS)).isTrue();
        final Path own = directories.claim(settings);
        assertThat(theirs).doesNotExist();
        assertThat(DirectoryLock.fileOf(theirs)).doesNotExist();
        directories.release(own);
    }

    @Test
    void shouldGoByTheProcessIdWhereABuildWithoutLocksWasKilled() throws Exception {
        final Path killed = Files.createDirectory(parent.resolve("totemic-" + user() + "-1-" + deadPid + "-0"));
        final Path sameId = Files.createDirectory(parent.resolve(
                "totemic-" + user() + "-1-" + ProcessHandle.current().pid() + "-0"));
        final Path alive = Files.createDirectory(parent.resolve("totemic-" + user() + "-1-"
                + ProcessHandle.current().parent().orElseThrow().pid() + "-0"));
        directories.release(directories.claim(settings));
        assertThat(killed).doesNotExist();
        assertThat(sameId).doesNotExist();
        assertThat(alive).exists();
    }

    @Test
    void shouldKeepApartTwoNodesOfOneProcess() throws Exception {
        final Path first = Files.createDirectory(directories.claim(settings));
        final Path second = Files.createDirectory(new DriverDirectory(DriverDirectory::usableBytes).claim(settings));
        assertThat(second).isNotEqualTo(first);
        assertThat(first).exists();
        directories.release(second);
        directories.release(directories.claim(settings));
        assertThat(first).exists();
        directories.release(first);
        assertThat(parent).isEmptyDirectory();
    }

    @Test
    void shouldFollowNoLinkWhenItRemovesLeftovers(@TempDir final Path elsewhere) throws Exception {
        final Path kept = Files.createFile(elsewhere.resolve("kept"));
        final Path leftover = Files.createDirectory(parent.resolve(directories.nameFor(SELF, deadPid)));
        Files.createSymbolicLink(leftover.resolve("link"), elsewhere);
        Files.createSymbolicLink(parent.resolve(directories.nameFor(SELF, deadPid)), elsewhere);
        Files.createFile(parent.resolve("totemic-" + user() + "-1-" + "9".repeat(30) + "-0"));

        directories.release(directories.claim(settings));

        assertThat(kept).exists();
        assertThat(leftover).doesNotExist();
    }

    @Test
    void shouldLeaveWhatBelongsToAnotherUser() throws Exception {
        assumeTrue(user().equals("root"));
        final Path theirs = Files.createDirectory(parent.resolve(directories.nameFor(SELF, deadPid)));
        final Path kept = Files.createFile(theirs.resolve("kept"));
        Files.setAttribute(theirs, "unix:uid", 65534);

        directories.release(directories.claim(settings));

        assertThat(kept).exists();
    }

    private static String user() {
        return System.getProperty("user.name").replaceAll("[^A-Za-z0-9_.]", "_");
    }
}
