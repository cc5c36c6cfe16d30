/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.embedded;

import static io.totemic.waits.Waits.awaitUntil;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.typesafe.config.ConfigFactory;
import io.totemic.lock.FencedLock;
import io.totemic.lock.LockLostException;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.replicated.Place;
import java.net.DatagramSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@SuppressWarnings("LockNotBeforeTry") // the node is closed either way
final class EmbeddedNodeTest {
    /** A program with a JVM of its own. */
    static final class Alone {
        private Alone() {}

        public static void main(final String[] arguments) {
            EmbeddedNode.startAlone().close();
        }
    }

    private static boolean isFreeForOthers(final Lock lock) {
        return CompletableFuture.supplyAsync(
                        () -> {
                            final boolean isFree = lock.tryLock();
                            if (isFree) {
                                lock.unlock();
                            }
                            return isFree;
                        },
                        task -> new Thread(task).start())
                .join();
    }

    @Test
    void shouldHaveReentrantLocksOfThreads() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.startAlone()) {
            final FencedLock write = node.lock("a");
            final FencedLock read = node.locks().readWriteLock("a").readLock();
            assertThat(write.tryLock()).isTrue();
            final Place first = write.token();
            node.lock("a").lockInterruptibly();
            read.lock();
            write.unlock();
            read.unlock();
            assertThat(isFreeForOthers(read)).isFalse();
            write.unlock();
            assertThatThrownBy(write::unlock).isExactlyInstanceOf(IllegalMonitorStateException.class);

            read.lock();
            assertThat(read.token().toSortableString()).hasSize(32).isGreaterThan(first.toSortableString());
            assertThat(isFreeForOthers(read)).isTrue();
            assertThat(isFreeForOthers(write)).isFalse();
            assertThatThrownBy(write::lock).hasMessageContaining("would wait for itself");
            read.unlock();

            Thread.currentThread().interrupt();
            assertThatThrownBy(() -> write.tryLock(1, TimeUnit.DAYS)).isInstanceOf(InterruptedException.class);
            assertThat(isFreeForOthers(write)).isTrue();
        }
    }

    @Tag("full")
    @Test
    void shouldSayWhatIsWrongWithThePortsOfPeers() {
        assertThatThrownBy(() -> EmbeddedNode.builder("a")
                        .unencrypted()
                        .peers("127.0.0.1:1", "127.0.0.1:2")
                        .self("127.0.0.1")
                        .start())
                .hasMessageContaining("its port included");
        assertThatThrownBy(() -> EmbeddedNode.builder("a")
                        .unencrypted()
                        .peers("127.0.0.1:1", "127.0.0.1:1")
                        .self("127.0.0.1:1")
                        .start())
                .hasMessageContaining("twice");
    }

    @Test
    void shouldFormAClusterAndReportALostLock(@TempDir final Path directory) throws Exception {
        final NodeBuilder builder = EmbeddedNode.builder("two")
                .peers("127.0.22.1", "127.0.22.2")
                .key("k".repeat(128))
                .stateDirectory(directory)
                .config(ConfigFactory.parseString("totemic.cluster.totem.token = 2000"));
        try (DatagramSocket free = new DatagramSocket(0)) {
            builder.port(free.getLocalPort());
        }
        assertThatThrownBy(builder::start).hasMessageContaining("call self(...)");
        try (EmbeddedNode one = builder.self("127.0.22.1").start()) {
            final FencedLock lock = one.lock("a");
            try (EmbeddedNode two = builder.self("127.0.22.2").start()) {
                two.election("boss");
                two.map("map", String.class, Long.class).put("a", 1L);
                one.map("map", String.class, Long.class).asMap().put("b", 2L);
                assertThatThrownBy(() -> one.map("map", String.class, String.class))
                        .hasMessageContaining("is open with");
                lock.lock();
                assertThat(two.lock("a").tryLock()).isFalse();
                assertThat(two.map("map", String.class, Long.class).asMap()).containsEntry("b", 2L);
                assertThat(two.election("boss")
                                .leaderName()
                                .toCompletableFuture()
                                .join())
                        .contains("127.0.22.2");
            }
            awaitUntil(() -> !one.isReady());
            assertThatThrownBy(() -> {
                        while (true) {
                            lock.token();
                        }
                    })
                    .isInstanceOf(LockLostException.class);
            assertThatThrownBy(lock::unlock).isInstanceOf(LockLostException.class);
            assertThat(lock.isHeldByCurrentThread()).isFalse();
        }
    }

    @Test
    void shouldNameWhatIsMissing() throws Exception {
        assertThatThrownBy(EmbeddedNode.builder("a")::start).hasMessage("call either peers(...) or dns(...)");
        assertThatThrownBy(EmbeddedNode.builder("a").peers("127.0.0.1")::start).hasMessageContaining("call keyFile");

        final Process withoutFlag = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Alone.class.getName())
                .redirectErrorStream(true)
                .start();
        assertThat(withoutFlag.getInputStream())
                .asString(StandardCharsets.UTF_8)
                .contains("needs the JVM flag --add-opens");
        assertThat(withoutFlag.waitFor()).isEqualTo(1);
    }

    @Test
    void shouldNotBeReadyWhileItWaitsForAHolderToLeave() throws Exception {
        try (EmbeddedNode node = EmbeddedNode.startAlone();
                Locks.Held held = (Locks.Held) node.locks().tryLock("a", LockTable.Mode.EXCLUSIVE, null)) {
            node.totemic().leave();
            held.whenLost().toCompletableFuture().get(20, TimeUnit.SECONDS);

            assertThat(node.isReady()).isFalse();
        }
    }
}
