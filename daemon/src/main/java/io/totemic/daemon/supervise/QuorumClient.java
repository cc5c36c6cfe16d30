/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.supervise;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.async.DaemonThreads;
import io.totemic.client.transport.ServerReply;
import io.totemic.management.status.NodeQuestion;
import io.totemic.supervision.core.QuorumAnswer;
import java.io.IOException;
import java.net.ConnectException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/** Asks a node for its quorum: {@code GET /cluster/quorum}. */
final class QuorumClient {

    private static final Duration TIMEOUT = Duration.ofMillis(500);
    private static final QuorumAnswer NO_ANSWER = QuorumAnswer.unknown("the node does not answer");

    private final ObjectMapper json = new ObjectMapper();
    private final String node;
    private final Executor threads = Executors.newCachedThreadPool(new DaemonThreads("quorum-client"));

    /** @param node host and port */
    QuorumClient(final String node) {
        this.node = node;
    }

    /** The answer of the node. The stage never fails. */
    CompletionStage<QuorumAnswer> ask() {
        return CompletableFuture.supplyAsync(this::await, threads)
                .completeOnTimeout(NO_ANSWER, TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
    }

    private QuorumAnswer await() {
        try (ServerReply reply = NodeQuestion.to(node, null, null, TIMEOUT).send("GET", "/cluster/quorum", TIMEOUT)) {
            return read(reply);
        } catch (final ConnectException refused) {
            // Nobody listens, so the node has ended, and the others may already be quorate without it.
            return QuorumAnswer.lost("the node is not running");
        } catch (final IOException | RuntimeException failure) {
            return NO_ANSWER;
        }
    }

    private QuorumAnswer read(final ServerReply response) throws IOException {
        if (response.status() != HttpURLConnection.HTTP_OK) {
            return QuorumAnswer.unknown("the node answers with HTTP status " + response.status());
        }
        final byte[] body = response.bytes();
        final JsonNode answer;
        try {
            answer = json.readTree(body);
        } catch (final IOException malformed) {
            return QuorumAnswer.unknown("the node does not answer with JSON");
        }
        final String state = answer.path("state").asText();
        final long leaseMs = answer.path("leaseMs").asLong();
        return switch (state) {
            case "quorate" ->
                leaseMs > 0
                        ? QuorumAnswer.held(TimeUnit.MILLISECONDS.toNanos(leaseMs))
                        : QuorumAnswer.unknown("the node has no quorum lease");
            case "pending" ->
                leaseMs > 0
                        ? QuorumAnswer.held(TimeUnit.MILLISECONDS.toNanos(leaseMs))
                        : QuorumAnswer.unknown("the node is forming a ring");
            case "not quorate" ->
                QuorumAnswer.lost(answer.path("verdict").path("explanation").asText("the node is not quorate"));
            default -> QuorumAnswer.unknown("the answer has no known state of quorum: '" + state + "'");
        };
    }
}
