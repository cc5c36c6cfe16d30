/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.frozen;

import static io.totemic.daemon.frozen.Contents.join;
import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;

import io.totemic.daemon.state.DataCommand;
import io.totemic.embedded.EmbeddedNode;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LeaderElection;
import io.totemic.protocol.AgreedRoster;
import io.totemic.protocol.KeyStatus;
import io.totemic.protocol.NodeId;
import io.totemic.protocol.crypto.ClusterKey;
import io.totemic.queue.Job;
import io.totemic.replicated.Place;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Today's nodes start on what each release has stored. A failure here means that an upgrade would lose data. */
@Tag("full")
final class FrozenDataTest {

    /** Where the rings of frozen clusters begin. No clock gives so high a number. */
    private static final long FIRST_RING = 1L << 44;

    /** The cases mostly wait, for rings and for first locks. */
    private static final ExecutorService CLUSTERS = Executors.newFixedThreadPool(3);

    @TempDir
    static Path directories;

    private interface Case {
        /** The directory has a copy of the archive. */
        void run(Path directory) throws Exception;
    }

    @AfterAll
    static void endClusters() {
        CLUSTERS.shutdownNow();
    }

    @TestFactory
    List<DynamicTest> shouldGoOnWithWhatEachReleaseHasStored() throws IOException {
        final List<DynamicTest> tests = new ArrayList<>();
        tests.addAll(start("application/notes", FrozenDataTest::goOnWithAnApplication));
        tests.addAll(start("daemons/1/keys", FrozenDataTest::goOnWithDaemons));
        tests.addAll(start("application/backup", directory -> restore(directory, "application")));
        tests.addAll(start("daemons/backup", directory -> restore(directory, "daemons")));
        tests.addAll(start("adopted/1/.*/adopted", FrozenDataTest::takeAdoptedStatesIntoANewCluster));
        return tests;
    }

    /** Starts the case on each archive that has this file. Its test waits for the result. */
    private static List<DynamicTest> start(final String file, final Case test) throws IOException {
        final List<FrozenData> archives = FrozenData.having(file);
        assertThat(archives).as("archives with " + file).isNotEmpty();
        return archives.stream()
                // With -Dfrozen=0.6, only that archive is tested.
                .filter(data -> data.name().matches(System.getProperty("frozen", ".*")))
                .map(data -> {
                    final Future<?> result = CLUSTERS.submit(() -> {
                        final Path directory = Files.createTempDirectory(directories, data.name());
                        data.copyTo(directory);
                        test.run(directory);
                        return null;
                    });
                    final String name = file + " of " + data;
                    return DynamicTest.dynamicTest(
                            name,
                            () -> assertThatCode(() -> result.get(180, TimeUnit.SECONDS))
                                    .as(name)
                                    .doesNotThrowAnyException());
                })
                .toList();
    }

    private static void goOnWithAnApplication(final Path directory) throws Exception {
        final Path stored = directory.resolve("application");
        final Notes notes = Notes.of(stored);
        final List<String> lines = new ArrayList<>(notes.halvesSince(2));

        try (ThawedCluster cluster = new ThawedCluster(stored, 3, "")) {
            final List<Journals> journals = assertApplication(cluster, notes, lines);
            assertRingAfter(cluster, Long.parseLong(notes.last("ring").orElseThrow()));
            assertRoster(cluster.first(), notes);
            assertThat(lockToken(cluster.first())).isGreaterThan(notes.place("lock"));
            final LeaderElection election = cluster.first().election("boss");
            awaitUntil(() -> election.token().isPresent());
            assertThat(election.token().orElseThrow()).isGreaterThan(notes.place("leader"));
            election.close();
            journals.get(0).append("today");
            lines.add("today");
            writeFurther(new Contents(cluster.first(), notes));
        }

        try (ThawedCluster cluster = new ThawedCluster(stored, 3, "")) {
            final Contents contents = new Contents(cluster.first(), notes);
            takeFurther(contents);
            assertApplication(cluster, notes, lines);
            contents.assertReceiptsFollow();
            if (!notes.halvesSince(4).isEmpty()) {
                contents.assertMailsRun();
                assertThat(contents.runClaimedJobs())
                        .allSatisfy(job -> assertThat(job.token()).isGreaterThan(notes.place("claim")))
                        .allSatisfy(job -> assertThat(job.attempt()).isGreaterThan(1))
                        .extracting(Job::id)
                        .containsExactlyInAnyOrderElementsOf(notes.halvesSince(4));
            }
        }
    }

    private static void goOnWithDaemons(final Path directory) throws Exception {
        final Path stored = directory.resolve("daemons");
        final Notes notes = Notes.of(stored);
        final boolean hadClients = !notes.halvesSince(4).isEmpty();
        final String settings = "totemic.cluster.quorum.expected_votes_tracking = 1";

        final long ring;
        try (ThawedCluster cluster = new ThawedCluster(stored, 3, settings)) {
            ring = assertRingAfter(cluster, FIRST_RING);
            assertNextKeyIsActive(cluster, directory);
            if (hadClients) {
                cluster.nodes().forEach(node -> new Contents(node, notes).assertCommon());
                assertThat(lockToken(cluster.first())).isGreaterThan(notes.place("lock"));
                writeFurther(new Contents(cluster.first(), notes));
            }
        }

        try (ThawedCluster cluster = new ThawedCluster(stored, 3, settings)) {
            assertRingAfter(cluster, ring);
            assertNextKeyIsActive(cluster, directory);
            if (hadClients) {
                final Contents contents = new Contents(cluster.first(), notes);
                takeFurther(contents);
                contents.assertCommon();
                contents.assertMailsRun();
            }
        }
    }

    private static void restore(final Path directory, final String of) throws Exception {
        final Notes notes = Notes.of(directory.resolve(of));
        final Path restored = directory.resolve("restored");
        final String backup = directory.resolve(of).resolve("backup").toString();

        assertThat(new CommandLine(new DataCommand())
                        .execute("restore", backup, restored.resolve("1").toString(), "--node-id", "1"))
                .isZero();

        try (ThawedCluster cluster = new ThawedCluster(restored, 1, "")) {
            final Contents contents = new Contents(cluster.first(), notes);
            if (of.equals("application")) {
                assertApplication(cluster, notes, notes.halvesSince(2));
                contents.assertReceiptsFollow();
            } else {
                contents.assertCommon();
            }
            writeFurther(contents);
            if (!notes.halvesSince(4).isEmpty()) {
                contents.assertMailsRun();
            }
        }
    }

    private static void takeAdoptedStatesIntoANewCluster(final Path directory) throws Exception {
        // The new node's rings must be ahead of the clock too, or it asks for a restart.
        final ByteBuffer ring = ByteBuffer.allocate(Long.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        Files.write(
                directory.resolve("adopted/1/ringid_1"),
                ring.putLong(2 * FIRST_RING).array());

        try (ThawedCluster cluster = new ThawedCluster(directory.resolve("adopted"), 1, "")) {
            final Contents contents = new Contents(cluster.first(), Notes.of(directory.resolve("daemons")));
            contents.assertTextValues();
            writeFurther(contents);
            contents.assertMailsRun();
        }
    }

    /** Asks every node, since their files have their snapshots at different points. */
    private static List<Journals> assertApplication(
            final ThawedCluster cluster, final Notes notes, final List<String> lines) {
        final List<Journals> journals = cluster.nodes().stream()
                .map(node -> Journals.open(node.totemic()))
                .toList();
        for (final EmbeddedNode node : cluster.nodes()) {
            new Contents(node, notes).assertCommon();
            new Contents(node, notes).assertOfApplication();
        }
        journals.forEach(each -> each.assertLines(lines));
        return journals;
    }

    private static void writeFurther(final Contents contents) {
        final List<String> halves = contents.notes().halvesSince(2);
        assertThat(join(contents.map("texts").put("today", "written")))
                .isGreaterThan(contents.notes().place(halves.get(halves.size() - 1) + ".revision"));
    }

    private static void takeFurther(final Contents contents) {
        assertThat(contents.map("texts").asMap().remove("today")).isEqualTo("written");
    }

    private static long assertRingAfter(final ThawedCluster cluster, final long earlier) {
        final var totemic = cluster.first().totemic();
        awaitUntil(() -> join(totemic.quorum().status()).members().size() == 3);
        final long ring = join(totemic.quorum().status()).ringId().seq();
        assertThat(ring).isGreaterThan(earlier);
        return ring;
    }

    /** The cluster has grown from two nodes to three, so a roster that began anew would have a lower number. */
    private static void assertRoster(final EmbeddedNode node, final Notes notes) {
        final AgreedRoster roster = join(node.totemic().quorum().status()).roster();
        assertThat(roster.votes()).containsOnlyKeys(NodeId.of(1), NodeId.of(2), NodeId.of(3));
        assertThat(roster.number()).isGreaterThan(1);
        notes.last("cluster").ifPresent(identity -> assertThat(roster.cluster()).hasToString(identity));
    }

    private static void assertNextKeyIsActive(final ThawedCluster cluster, final Path directory) throws IOException {
        final int next = new ClusterKey(Files.readAllBytes(directory.resolve("authkey.next"))).keyId();
        for (final EmbeddedNode node : cluster.nodes()) {
            final KeyStatus status = join(node.totemic().keys().status());
            assertThat(status.own().active()).isEqualTo(next);
        }
    }

    private static Place lockToken(final EmbeddedNode node) throws InterruptedException {
        final FencedLock lock = node.lock("lock");
        assertThat(lock.tryLock(60, TimeUnit.SECONDS)).isTrue();
        try {
            return lock.token();
        } finally {
            lock.unlock();
        }
    }
}
