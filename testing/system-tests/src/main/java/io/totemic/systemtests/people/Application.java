/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.totemic.Totemic;
import io.totemic.config.ClusterConfig;
import io.totemic.daemon.logging.NodeLogging;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.MapSettings;
import io.totemic.map.ReplicatedMap;
import io.totemic.systemtests.harness.Child;
import io.totemic.systemtests.harness.CorosyncConf;
import io.totemic.systemtests.outages.LockHolder;
import java.io.File;
import java.time.Duration;
import java.util.TreeSet;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;

/**
 * A child of a scenario with a durable map and a lock table. Its own commands are answered by a line {@code SAID ...}.
 *
 * <p>The scenario {@code upgrade-state} also starts this class of the last release, so its commands and lines must stay
 * as they are.
 */
public final class Application {
    private static final Duration TIMEOUT = Duration.ofSeconds(3);
    private static final long PAUSE_MS = 5;

    private final File configFile;
    private final Totemic totemic;
    private final ReplicatedMap<String, String> map;
    private final Locks locks;
    private NewTypes newTypes;

    private Application(final File configFile) {
        this.configFile = configFile;
        totemic = Totemic.get(ActorSystem.create(Behaviors.empty(), "application", config()));
        await(totemic.start());
        map = ReplicatedMap.open(
                totemic, "settings", MapSettings.of(String.class, String.class).withTimeout(TIMEOUT));
        locks = Locks.open(totemic, "jobs");
    }

    /** The argument is the path of a file with HOCON. */
    public static void main(final String[] arguments) throws Exception {
        NodeLogging.configure(
                ClusterConfig.fromText(new CorosyncConf(1, node -> "127.0.0.1").toString())
                        .logging(),
                System.err);
        try {
            final Application application = new Application(new File(arguments[0]));
            final LockHolder holder = new LockHolder(application.locks);
            Child.obey(words -> {
                switch (words[0]) {
                    case "HOLD" -> holder.hold(words[1]);
                    case "INHERIT" -> holder.inherit(words[1]);
                    default -> Child.report("SAID " + application.answer(words).replace('\n', ' '));
                }
            });
        } catch (final CompletionException refused) {
            System.err.println(refused.getCause().getMessage());
        }
        System.exit(0);
    }

    private Config config() {
        return ConfigFactory.load(ConfigFactory.parseFile(configFile));
    }

    private String answer(final String[] words) {
        try {
            return switch (words[0]) {
                case "PUT" -> "written at " + await(map.put(words[1], "yes"));
                case "KEYS" ->
                    "keys ["
                            + String.join(
                                    " ", new TreeSet<>(await(map.read()).toMap().keySet())) + "]";
                case "LOCK" -> lock() ? "granted" : "refused";
                case "QUORUM" -> await(totemic.quorum().status()).toString();
                case "REPLICAS" -> totemic.replicas().status().toString();
                case "RELOAD" -> await(totemic.reload(config())).toString();
                case "EXPECT" ->
                    await(totemic.quorum().setExpectedVotes(Integer.parseInt(words[1])))
                            .toString();
                case "BEGIN" ->
                    await(totemic.replicas().forceRecovery("totemic.map/settings"))
                            .toString();
                case "LOAD" -> load();
                case "SERVE" -> ClientPort.open(totemic, Integer.parseInt(words[1]));
                case "NEW" -> newTypes().status();
                case "JOB" -> newTypes().put(words[1]);
                default -> throw Child.unknown(words);
            };
        } catch (final CompletionException refused) {
            return "refused: " + refused.getCause().getMessage();
        }
    }

    /** Reports when the lock was certainly held, by the clock that the processes of a host share. */
    private boolean lock() {
        if (!(await(locks.acquire("job", LockTable.Mode.EXCLUSIVE, TIMEOUT)) instanceof Locks.Held held)) {
            return false;
        }
        final long fromNs = System.nanoTime();
        pause();
        final long toNs = System.nanoTime();
        if (held.isHeld()) {
            Child.report("HELD " + fromNs + " " + toNs + " " + held.token().life() + " "
                    + held.token().index());
        }
        held.close();
        return true;
    }

    private NewTypes newTypes() {
        if (newTypes == null) {
            newTypes = new NewTypes(totemic);
        }
        return newTypes;
    }

    private String load() {
        repeat(() -> answer(new String[] {"LOCK"}));
        repeat(() -> {
            final String key = Long.toHexString(System.nanoTime()) + "-" + totemic.self();
            if (answer(new String[] {"PUT", key}).startsWith("written")) {
                Child.report("WRITTEN " + key);
            }
        });
        return "loaded";
    }

    private static void repeat(final Runnable call) {
        final Thread thread = new Thread(() -> {
            while (true) {
                call.run();
                pause();
            }
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
    }

    private static <T> T await(final CompletionStage<T> stage) {
        return stage.toCompletableFuture().join();
    }
}
