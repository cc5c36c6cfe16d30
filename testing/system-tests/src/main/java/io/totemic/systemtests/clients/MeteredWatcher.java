/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.clients;

import io.totemic.async.DaemonThreads;
import io.totemic.client.TotemicClient;
import io.totemic.map.SharedMap;
import io.totemic.map.Write;
import io.totemic.systemtests.harness.Child;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** A process of {@link SessionsScenario}. It counts the bytes of a client that watches a large prefix, TLS included. */
public final class MeteredWatcher {

    static final int ENTRIES = 10_000;
    private static final int ENTRIES_IN_WRITE = 500;

    private final AtomicLong watcherBytes = new AtomicLong();
    private final AtomicLong idleBytes = new AtomicLong();
    private final Semaphore told = new Semaphore(0);
    private final SharedMap<String, String> map;

    private MeteredWatcher(final List<String> servers) throws IOException, InterruptedException {
        map = mapOf(Credentials.connect(servers));
        for (int first = 0; first < ENTRIES; first += ENTRIES_IN_WRITE) {
            map.write(IntStream.range(first, first + ENTRIES_IN_WRITE)
                            .mapToObj(i -> Write.put("web/" + i, "10.0.0.1:8080/" + i))
                            .toList())
                    .toCompletableFuture()
                    .join();
        }
        connect(servers, idleBytes);
        mapOf(connect(servers, watcherBytes)).watchPrefix("web/", (key, entry) -> told.release());
        told.acquire(ENTRIES);
    }

    public static void main(final String[] arguments) throws Exception {
        final MeteredWatcher watcher = new MeteredWatcher(List.of(arguments));
        Child.obey(words -> watcher.measure());
    }

    /** A change shows that the watch is alive, and has caught up. */
    private void measure() throws InterruptedException {
        map.put("web/new", "");
        told.acquire();
        Child.report("BYTES " + watcherBytes.getAndSet(0) + " " + idleBytes.getAndSet(0));
    }

    private static SharedMap<String, String> mapOf(final TotemicClient client) {
        return client.map("registry", String.class, String.class);
    }

    private static TotemicClient connect(final List<String> servers, final AtomicLong bytes) throws IOException {
        final List<String> relays = new ArrayList<>();
        for (final String server : servers) {
            final ServerSocket relay = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
            relays.add("https://127.0.0.1:" + relay.getLocalPort());
            new DaemonThreads("relay")
                    .newThread(() -> accept(relay, URI.create(server), bytes))
                    .start();
        }
        return Credentials.connect(relays);
    }

    private static void accept(final ServerSocket relay, final URI server, final AtomicLong bytes) {
        try {
            while (true) {
                final Socket client = relay.accept();
                new DaemonThreads("relay")
                        .newThread(() -> relay(client, server, bytes))
                        .start();
            }
        } catch (final IOException failure) {
            Child.report("FAILED " + failure);
        }
    }

    private static void relay(final Socket client, final URI server, final AtomicLong bytes) {
        try (client;
                Socket keeper = new Socket(server.getHost(), server.getPort())) {
            new DaemonThreads("relay")
                    .newThread(() -> copy(keeper, client, bytes))
                    .start();
            copy(client, keeper, bytes);
        } catch (final IOException down) {
            // The client sees its connection closed, and tries another keeper.
        }
    }

    private static void copy(final Socket from, final Socket to, final AtomicLong bytes) {
        final byte[] buffer = new byte[1 << 16];
        try (from;
                to) {
            to.setTcpNoDelay(true);
            for (int length = from.getInputStream().read(buffer);
                    length > 0;
                    length = from.getInputStream().read(buffer)) {
                bytes.addAndGet(length);
                to.getOutputStream().write(buffer, 0, length);
            }
        } catch (final IOException closed) {
            // The other side sees that too.
        }
    }
}
