/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.systemtests.outages;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.systemtests.harness.Child;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A child that writes through the JSON gateway of the etcd on its host. */
public final class EtcdClient {
    /** Short, because etcd does not repeat a write that it has forwarded to a lost leader. */
    private static final int REPEAT_AFTER_MS = 50;

    /** The answer to a write that was repeated still counts, or a distant leader could never confirm one. */
    private static final int ANSWER_LIMIT_MS = 3_000;

    private static final Semaphore CONFIRMATIONS = new Semaphore(0);
    private static final ExecutorService REQUESTS = Executors.newCachedThreadPool(task -> {
        final Thread thread = new Thread(task, "request");
        thread.setDaemon(true);
        return thread;
    });
    private static final ObjectMapper JSON = new ObjectMapper();

    private EtcdClient() {}

    /** The argument is the URL of the server. */
    public static void main(final String[] arguments) throws Exception {
        final Map<String, byte[]> entry = Map.of("key", new byte[] {1}, "value", new byte[LightWriter.VALUE_BYTES]);
        final LightWriter writer = new LightWriter(() -> write(arguments[0] + "/v3/kv/put", entry));
        Child.obey(words -> {
            switch (words[0]) {
                case "WRITER" -> writer.turn(words[1]);
                case "ROLE" -> {
                    final JsonNode status = post(arguments[0] + "/v3/maintenance/status", Map.of());
                    Child.report("LEADS " + status.at("/header/member_id").equals(status.get("leader")));
                }
                default -> throw Child.unknown(words);
            }
        });
    }

    /** Returns whether this write, or an earlier one, is confirmed before it is time to repeat it. */
    private static boolean write(final String url, final Map<String, byte[]> entry) {
        CONFIRMATIONS.drainPermits();
        REQUESTS.execute(() -> {
            if (post(url, entry).has("header")) {
                CONFIRMATIONS.release();
            }
        });
        try {
            return CONFIRMATIONS.tryAcquire(REPEAT_AFTER_MS, TimeUnit.MILLISECONDS);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private static JsonNode post(final String url, final Map<String, byte[]> request) {
        try {
            final HttpURLConnection connection =
                    (HttpURLConnection) URI.create(url).toURL().openConnection(Proxy.NO_PROXY);
            connection.setConnectTimeout(ANSWER_LIMIT_MS);
            connection.setReadTimeout(ANSWER_LIMIT_MS);
            connection.setDoOutput(true);
            JSON.writeValue(connection.getOutputStream(), request);
            try (InputStream answer = connection.getInputStream()) {
                return JSON.readTree(answer.readAllBytes());
            }
        } catch (final IOException unanswered) {
            return JSON.missingNode();
        }
    }
}
