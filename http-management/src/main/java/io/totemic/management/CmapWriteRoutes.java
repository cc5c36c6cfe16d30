/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.log.NodeLoggers;
import java.io.IOException;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.apache.pekko.http.javadsl.model.HttpResponse;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.slf4j.Logger;

/** {@code PUT} and {@code DELETE /cluster/cmap/KEY}: change the configuration map of this node. */
final class CmapWriteRoutes extends AllDirectives {

    private static final Logger LOG = NodeLoggers.get("totemic.CMAP");
    private static final ObjectMapper JSON = new ObjectMapper()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION);
    private static final String FORM = "the body must be JSON such as {\"type\": \"u32\", \"value\": \"7\"}";

    private final ViewQuestion question;
    private final KeyMap keys;

    CmapWriteRoutes(final ViewQuestion question, final KeyMap keys) {
        this.question = question;
        this.keys = keys;
    }

    Route routes() {
        return path(
                PathMatchers.segment("cluster").slash("cmap").slash(PathMatchers.segment()),
                key -> concat(
                        put(() -> RouteGuard.withSender(sender -> RequestBodies.read(body -> set(key, body, sender)))),
                        delete(() -> RouteGuard.withSender(sender ->
                                RequestBodies.read(body -> change(key, () -> keys.delete(key), "deleted", sender))))));
    }

    private Route set(final String key, final byte[] body, final String sender) {
        final JsonNode given;
        try {
            given = JSON.readTree(body);
        } catch (final IOException malformed) {
            return complete(JsonAnswers.error(StatusCodes.BAD_REQUEST, FORM));
        }
        final JsonNode type = given.path("type");
        final JsonNode value = given.path("value");
        return given.size() == 2 && type.isTextual() && (value.isTextual() || value.isNumber())
                ? change(key, () -> keys.set(key, type.asText(), value.asText()), "set", sender)
                : complete(JsonAnswers.error(StatusCodes.BAD_REQUEST, FORM));
    }

    private Route change(
            final String key,
            final Supplier<CompletionStage<KeyMap.Outcome>> change,
            final String verb,
            final String sender) {
        // Logged also if the answer comes too late for the request.
        return completeWithFuture(question.ask(
                () -> change.get().whenComplete((outcome, failure) -> {
                    if (outcome == KeyMap.Outcome.DONE) {
                        LOG.info("{} was {} over HTTP by {}", key, verb, sender);
                    }
                }),
                outcome -> answer(key, outcome)));
    }

    private static HttpResponse answer(final String key, final KeyMap.Outcome outcome) {
        return switch (outcome) {
            case DONE -> HttpResponse.create().withStatus(StatusCodes.NO_CONTENT);
            case NO_SUCH_KEY -> JsonAnswers.error(StatusCodes.NOT_FOUND, "there is no key " + key);
            case READ_ONLY -> JsonAnswers.error(StatusCodes.FORBIDDEN, key + " is read-only");
            case NO_ROOM ->
                JsonAnswers.error(
                        StatusCodes.INSUFFICIENT_STORAGE,
                        "the budget for clients has no room for " + key + "; delete other keys");
            case WRONG_KEY ->
                JsonAnswers.error(
                        StatusCodes.BAD_REQUEST, "key is " + key + ", must be 3 to 255 letters, digits and . _ - / :");
            case WRONG_VALUE ->
                JsonAnswers.error(
                        StatusCodes.BAD_REQUEST,
                        "type must be i8 to i64, u8 to u64, flt, dbl, str or hex, and value must fit it");
        };
    }
}
