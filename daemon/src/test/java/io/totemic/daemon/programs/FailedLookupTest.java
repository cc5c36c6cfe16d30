/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.programs;

import static org.assertj.core.api.Assertions.assertThat;

import io.totemic.daemon.process.JavaProcess;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FailedLookupTest {
    /** Looks for a name in a file of hosts, before and after that has it. */
    public static void main(final String[] arguments) throws Exception {
        JavaProcess.obeyNegativeTtl();
        final Path hosts = Files.writeString(Path.of(System.getProperty("jdk.net.hosts.file")), "");
        try {
            System.out.println("early " + InetAddress.getAllByName("late").length);
        } catch (final UnknownHostException expected) {
            Files.writeString(hosts, "127.0.0.7 late\n");
        }
        Thread.sleep(1_500);
        System.out.println("found " + InetAddress.getAllByName("late")[0]);
    }

    @Test
    @Tag("full")
    void shouldFindANameASecondAfterItWasMissing(@TempDir final Path directory) throws Exception {
        final List<String> flags =
                List.of("-Dsun.net.inetaddr.negative.ttl=1", "-Djdk.net.hosts.file=" + directory.resolve("hosts"));
        try (ChildJvm child = ChildJvm.start(directory, flags, ".", FailedLookupTest.class.getName())) {
            child.await("found late/127.0.0.7");

            assertThat(child.lines("early")).isEmpty();
        }
    }
}
