/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.http;

import io.totemic.systemtests.harness.ScenarioFailure;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Requests at a steady rate to a port on the loopback interface, until it is closed. It uses plain sockets, because it
 * shares the cores with what is measured.
 */
final class RequestLoad implements AutoCloseable {

    /** Requested in turn. */
    private static final List<String> PATHS = List.of(
            "/cluster/members",
            "/cluster/quorum",
            "/cluster/status",
            "/cluster/ring",
            "/cluster/groups",
            "/cluster/links",
            "/cluster/history",
            "/ready",
            "/alive",
            "/metrics");

    private static final int CONNECTIONS = 4;
    private static final int ANSWER_LIMIT_MS = 10_000;
    private static final String LENGTH = "Content-Length: ";

    private final AtomicLong answered = new AtomicLong();
    private final List<CompletableFuture<Void>> connections = new ArrayList<>();
    private volatile boolean isClosed;

    /** Starts to send. A connection that has fallen behind sends without pause until it has caught up. */
    RequestLoad(final int port, final int perSecond) {
        final long intervalNs = TimeUnit.SECONDS.toNanos(1) / perSecond;
        for (int i = 0; i < CONNECTIONS; i++) {
            final int index = i;
            connections.add(CompletableFuture.runAsync(
                    () -> send(port, index, intervalNs), task -> new Thread(task, "requests").start()));
        }
    }

    private void send(final int port, final int index, final long intervalNs) {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            socket.setSoTimeout(ANSWER_LIMIT_MS);
            final InputStream input = new BufferedInputStream(socket.getInputStream());
            final long startNs = System.nanoTime();
            for (long number = index; !isClosed; number += CONNECTIONS) {
                LockSupport.parkNanos(startNs + number * intervalNs - System.nanoTime());
                final String path = PATHS.get((int) (number % PATHS.size()));
                socket.getOutputStream().write(request(path, "*/*"));
                final String head = head(input);
                // A node answers 503 if its host is too slow for the load.
                final boolean isServed = head.startsWith("HTTP/1.1 200");
                ScenarioFailure.unless(
                        isServed || head.startsWith("HTTP/1.1 503"), path + " was answered with " + head);
                final int length = head.indexOf(LENGTH) + LENGTH.length();
                input.skipNBytes(Long.parseLong(head.substring(length, head.indexOf('\r', length))));
                answered.addAndGet(isServed ? 1 : 0);
            }
        } catch (final IOException failure) {
            throw new ScenarioFailure("a request has failed: " + failure, failure);
        }
    }

    static byte[] request(final String path, final String accepted) {
        return ("GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: " + accepted + "\r\n\r\n")
                .getBytes(StandardCharsets.US_ASCII);
    }

    /** Reads a request or response up to its body. */
    static String head(final InputStream input) throws IOException {
        final StringBuilder head = new StringBuilder();
        int lineEnds = 0;
        while (lineEnds < "\r\n\r\n".length()) {
            final int next = input.read();
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            lineEnds = next == '\r' || next == '\n' ? lineEnds + 1 : 0;
            head.append((char) next);
        }
        return head.toString();
    }

    /** How many requests were answered with 200. */
    long answered() {
        return answered.get();
    }

    /** Throws if any request was answered with neither 200 nor 503. */
    @Override
    public void close() {
        isClosed = true;
        connections.forEach(CompletableFuture::join);
    }
}
