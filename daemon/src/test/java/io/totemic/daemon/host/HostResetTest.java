/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.host;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.LoneNode;
import io.totemic.storage.NodeFolder;
import io.totemic.storage.StateLock;
import io.totemic.totem.link.SharedFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HostResetTest {
    @TempDir
    private Path corosync;

    @TempDir
    private Path own;

    private HostReset reset;
    private Path roster;

    @BeforeEach
    void startOnceWithStateOfAnEarlierBuild() throws IOException {
        roster = Files.writeString(own.resolve("roster_1"), "roster");
        Files.writeString(own.resolve("ringid_1"), "ours");
        Files.writeString(corosync.resolve("ringid_1"), "theirs");
        reset = new HostReset(corosync, new NodeFolder(own, LoneNode.SELF));
        reset.follow("a");
    }

    private void assertSetAsideOnce(final String uuid) throws IOException {
        reset.follow(uuid);
        assertThat(roster).doesNotExist();
        assertThat(own).isDirectoryContaining("glob:**/roster_1.reset-*");
        assertThat(own.resolve("ringid_1")).hasContent("ours");
        Files.writeString(roster, "next");
        reset.follow(uuid);
        assertThat(roster).exists();
    }

    @Test
    void shouldKeepTheRosterOverRestartsAndDamageToTheMark() throws IOException {
        reset.follow("a");
        Files.writeString(corosync.resolve("totemic_1"), "damaged");
        reset.follow("a");
        Files.writeString(own.resolve("host_1"), "damaged");
        reset.follow("a");

        assertThat(roster).exists();
    }

    @Test
    void shouldStartAfreshWhenCorosyncsDirectoryWasEmptied() throws IOException {
        SharedFolder.remove(corosync);

        assertSetAsideOnce("a");
    }

    @Test
    void shouldStartAfreshInAnotherClusterOfPcs() throws IOException {
        assertThat(reset.sign("a")).isEmpty();
        assertThat(reset.sign("b")).contains("totem.cluster_uuid is new");
        assertSetAsideOnce("b");
    }

    @Test
    void shouldStartAfreshAfterCorosyncHasRun() throws IOException {
        Files.writeString(corosync.resolve("ringid_1"), "later");

        assertSetAsideOnce("a");
    }

    @Test
    void shouldLeaveARunningNodeAlone() throws IOException {
        final StateLock running = StateLock.tryAcquire(own, LoneNode.SELF).orElseThrow();
        reset.follow("b");
        running.close();

        assertThat(roster).exists();
    }
}
