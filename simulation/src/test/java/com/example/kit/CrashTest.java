/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package com.example.kit;

import static java.time.Duration.ofMillis;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import io.totemic.simulation.junit.SimulatedTest;
import io.totemic.simulation.kit.SimulatedClient;
import io.totemic.simulation.kit.SimulatedCluster;
import io.totemic.singleton.ClusterSingleton;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;

/** The end of a process releases what it holds, and what stands outside of the cluster lives on. */
@SuppressWarnings("FutureReturnValueIgnored") // a thread that fails fails its test
final class CrashTest {

    private static final String URL = "jdbc:h2:mem:bank;LOCK_TIMEOUT=60000";

    /** The database lives as long as it has a connection. */
    private Connection auditor;

    @BeforeEach
    void openBank() throws SQLException {
        auditor = DriverManager.getConnection(URL);
        auditor.createStatement()
                .execute("create table accounts(id int primary key, cents int);"
                        + " insert into accounts values (1, 0), (2, 0)");
    }

    @AfterEach
    void closeBank() throws SQLException {
        auditor.close();
    }

    private int cents() throws SQLException {
        final ResultSet sum = auditor.createStatement().executeQuery("select sum(cents) from accounts");
        assertThat(sum.next()).isTrue();
        return sum.getInt(1);
    }

    /** Adds to these accounts in one transaction, and takes a second after each. */
    private static void book(final Callable<Connection> bank, final int cents, final int... accounts) throws Exception {
        try (Connection connection = bank.call()) {
            connection.setAutoCommit(false);
            for (final int id : accounts) {
                connection
                        .prepareStatement("update accounts set cents = cents + " + cents + " where id = " + id)
                        .executeUpdate();
                Thread.sleep(1_000);
            }
            connection.commit();
        }
    }

    private void expectRollBack(final SimulatedCluster cluster, final Supplier<Callable<Connection>> onNode)
            throws SQLException {
        cluster.start().startThread(1, "first", totemic -> book(onNode.get(), 100, 1));
        cluster.runFor(ofMillis(100)).startThread(2, "second", totemic -> book(onNode.get(), 1, 1));
        cluster.runFor(ofMillis(500)).kill(1).runFor(ofSeconds(2));

        assertThat(cents()).isEqualTo(1);
        assertThat(cluster.timeline())
                .anyMatch(line -> line.contains("node 1    loses its JDBC connections"))
                .anyMatch(line -> line.endsWith(": update accounts set cents = cents + 100 where id = 1"))
                .anyMatch(line -> line.contains("node 2    JDBC commit, called at CrashTest.java:"));
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldRollBackTheTransactionOfAKilledNode(final SimulatedCluster cluster) throws SQLException {
        expectRollBack(cluster, () -> () -> DriverManager.getConnection(URL));
    }

    private static HikariDataSource pool() {
        final HikariDataSource pool = new HikariDataSource();
        pool.setJdbcUrl(URL);
        pool.setMaximumPoolSize(2);
        return pool;
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldRollBackThroughThePoolOfEachNode(final SimulatedCluster cluster) throws SQLException {
        expectRollBack(cluster, () -> pool()::getConnection);
    }

    @SimulatedTest(nodes = 2, seeds = 1)
    void shouldRollBackThroughAPoolOfTheTest(final SimulatedCluster cluster) throws SQLException {
        try (HikariDataSource shared = pool()) {
            shared.getConnection().close();
            expectRollBack(cluster, () -> shared::getConnection);
        }
    }

    @SimulatedTest(nodes = 3, seeds = 2)
    @Tag("full")
    @Tag("virtual")
    void shouldReleaseTheRowsOfANodeThatDiesInAStatement(final SimulatedCluster cluster) throws SQLException {
        final Callable<Connection> bank = () -> DriverManager.getConnection(URL);
        cluster.start().startThread(2, "victim", totemic -> book(bank, 100, 2, 1));
        cluster.runFor(ofMillis(500)).startThread(1, "holder", totemic -> book(bank, 1, 1));
        cluster.runFor(ofMillis(700)).crash(2).startThread(3, "heir", totemic -> book(bank, 10, 2, 1));
        cluster.runFor(ofSeconds(3));

        assertThat(cents()).isEqualTo(21);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldCloseAConnectionThatItsNodeHasNotReceivedYet(final SimulatedCluster cluster) throws SQLException {
        cluster.start().startThread(1, "main", totemic -> book(() -> DriverManager.getConnection(URL), 1, 1));
        cluster.runToCall(1, 1, ofSeconds(1)).crash(1);

        assertThat(cluster.timeline()).anyMatch(line -> line.contains("has just returned from getConnection"));
        final ResultSet sessions =
                auditor.createStatement().executeQuery("select count(*) from information_schema.sessions");
        assertThat(sessions.next()).isTrue();
        assertThat(sessions.getInt(1)).isEqualTo(1);
    }

    @SimulatedTest(nodes = 1, seeds = 1)
    void shouldLetARestartedNodeLockItsFile(final SimulatedCluster cluster, @TempDir final Path folder) {
        final List<Boolean> locked = new ArrayList<>();
        final List<FileChannel> open = new ArrayList<>();
        cluster.start().startThreadOnEach("main", totemic -> {
            open.add(FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE));
            locked.add(open.getLast().tryLock() != null);
        });
        cluster.runFor(ofSeconds(1)).restart(1).runFor(ofSeconds(1));
        cluster.leave(1).start(1).runFor(ofSeconds(10));

        assertThat(locked).containsExactly(true, true, true);
    }

    @SimulatedTest(seeds = 1)
    void shouldCloseWhatTheTestRegisters(final SimulatedCluster cluster) {
        final List<String> closed = new ArrayList<>();
        final SimulatedClient client = cluster.keepOn(1, 2).start().client(1, 2);
        client.startThread("main", totemic -> cluster.closeWithProcess(() -> closed.add("client")));
        cluster.startThread(3, "main", totemic -> {
            cluster.closeWithProcess(() -> closed.add("first"));
            cluster.closeWithProcess(() -> closed.add("second"));
        });
        cluster.runFor(ofSeconds(1)).pause(3, ofSeconds(1)).runFor(ofSeconds(2));
        assertThat(closed).isEmpty();

        cluster.crash(3);
        client.kill();
        assertThat(closed).containsExactly("second", "first", "client");
        assertThatThrownBy(() -> cluster.closeWithProcess(() -> {})).hasMessageContaining("runs on a node or client");
    }

    private static final class Ticks extends EventSourcedBehavior<String, String, Integer> {
        private final AtomicInteger latest;

        private Ticks(final AtomicInteger latest) {
            super(PersistenceId.ofUniqueId("ticks"));
            this.latest = latest;
        }

        static Behavior<String> create(final AtomicInteger latest) {
            return Behaviors.withTimers(timers -> {
                timers.startTimerWithFixedDelay("tick", ofSeconds(1));
                return new Ticks(latest);
            });
        }

        @Override
        public String journalPluginId() {
            return "pekko.persistence.journal.inmem";
        }

        @Override
        public Integer emptyState() {
            return 0;
        }

        @Override
        public CommandHandler<String, String, Integer> commandHandler() {
            return (count, tick) -> Effect().persist(tick).thenRun(latest::set);
        }

        @Override
        public EventHandler<Integer, String> eventHandler() {
            return (count, tick) -> count + 1;
        }
    }

    @SimulatedTest(seeds = 1)
    @Tag("full")
    @Tag("virtual")
    void shouldRecoverAnEventSourcedSingletonOnTheNextNode(final SimulatedCluster cluster) {
        final AtomicInteger latest = new AtomicInteger();
        final List<Integer> hosts = new ArrayList<>();
        cluster.spawnOnEach(
                "ticks",
                node -> ClusterSingleton.create(node, "ticks", token -> {
                    hosts.add(node.self().value());
                    return Ticks.create(latest);
                }));
        cluster.start().runUntil(() -> latest.get() == 3, ofSeconds(30)).kill(hosts.getLast());
        cluster.runUntil(() -> latest.get() != 3, ofSeconds(20));

        assertThat(latest).hasValue(4);
    }
}
