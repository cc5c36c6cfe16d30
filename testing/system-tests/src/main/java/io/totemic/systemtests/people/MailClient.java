/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.people;

import io.totemic.client.TotemicClient;
import io.totemic.lock.LockTable;
import io.totemic.lock.Locks;
import io.totemic.map.SharedMap;
import io.totemic.queue.WorkQueue;
import io.totemic.systemtests.harness.Child;
import io.totemic.topic.From;
import io.totemic.topic.Topic;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A child of a scenario that is a client of {@link Application}s. It writes to their map, takes turns at a lock, puts
 * jobs, and publishes each job that it runs.
 *
 * <p>The scenario {@code upgrade-state} also starts this class of the last release, so its lines must stay as they are.
 */
public final class MailClient {
    static final String QUEUE = "mails";
    static final String TOPIC = "sent";
    static final String TOKEN_FILE = "client-token";

    private static final Duration LOCK_WAIT = Duration.ofSeconds(3);
    private static final long PAUSE_MS = 20;

    private final TotemicClient client;
    private volatile boolean isLoading = true;

    private MailClient(final TotemicClient client) {
        this.client = client;
    }

    /** The arguments are the URLs of the nodes. */
    public static void main(final String[] servers) throws Exception {
        final MailClient mails = new MailClient(
                TotemicClient.builder(servers).tokenFile(Path.of(TOKEN_FILE)).connect());
        mails.load();
        Child.obey(words -> {
            if (!words[0].equals("REST")) {
                throw Child.unknown(words);
            }
            mails.isLoading = false;
        });
        System.exit(0);
    }

    private void load() {
        final SharedMap<String, String> map = client.map("settings", String.class, String.class);
        final WorkQueue<String> queue = client.queue(QUEUE, String.class);
        final Topic<String> topic = client.topic(TOPIC, String.class);
        topic.subscribe(
                From.oldest(),
                "",
                (place, key, mail) -> Child.report("HEARD " + mail + " " + place.life() + " " + place.index()));
        queue.consumeAsync(4, job -> topic.publish("", job.value()));
        repeat(() -> {
            final String key = newName();
            map.put(key, "yes").toCompletableFuture().join();
            Child.report("WRITTEN " + key);
        });
        repeat(() -> {
            final String mail = newName();
            queue.put(mail).toCompletableFuture().join();
            Child.report("QUEUED " + mail);
        });
        repeat(() -> {
            if (client.acquire("outbox", LockTable.Mode.EXCLUSIVE, LOCK_WAIT)
                            .toCompletableFuture()
                            .join()
                    instanceof Locks.Held held) {
                hold(held);
            }
        });
    }

    /** Reports when the lock was certainly held, by the clock that the processes of a host share. */
    private static void hold(final Locks.Held lock) {
        try (lock) {
            final long fromNs = System.nanoTime();
            pause();
            final long toNs = System.nanoTime();
            if (lock.isHeld()) {
                Child.report("HELD " + fromNs + " " + toNs + " " + lock.token().life() + " "
                        + lock.token().index());
            }
        }
    }

    private static String newName() {
        return Long.toHexString(System.nanoTime()) + "-"
                + ProcessHandle.current().pid();
    }

    /** Reports {@code RESTING} after the last call. */
    private void repeat(final Runnable call) {
        final Thread thread = new Thread(() -> {
            while (isLoading) {
                try {
                    call.run();
                } catch (final CompletionException notDone) {
                    Child.report("FAILED");
                    System.err.println(notDone.getCause().getMessage());
                }
                pause();
            }
            Child.report("RESTING");
        });
        thread.setDaemon(true);
        thread.start();
    }

    private static void pause() {
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(PAUSE_MS));
    }
}
