/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.totemic.map.Entry;
import io.totemic.payload.PlainPayloads;
import java.io.IOException;
import java.util.Optional;

/** Converts between the text of scripts and the values that Java programs store. */
final class Values {
    private static final ObjectMapper JSON = new ObjectMapper();

    private Values() {}

    static byte[] ofJson(final String text) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            final JsonToken first = json.nextToken();
            if (first == null || first == JsonToken.VALUE_NULL) {
                throw new IllegalArgumentException("the value must not be empty or null: remove the entry instead");
            }
            final byte[] payload = PlainPayloads.ofJson(json);
            if (json.nextToken() != null) {
                throw new IllegalArgumentException("the value must be one JSON value, but more follows");
            }
            return payload;
        } catch (final JsonProcessingException e) {
            throw new IllegalArgumentException("the value is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Bytes that a codec of the application has written are shown in Base64. */
    static JsonNode toJson(final byte[] payload) {
        return PlainPayloads.toJson(payload)
                .orElseGet(() -> JSON.createObjectNode().put("base64", payload));
    }

    /** An entry as one line of JSON, whose value is null if there is no entry. */
    static String lineOf(final String key, final Optional<Entry<byte[]>> entry) {
        final ObjectNode line = JSON.createObjectNode().put("key", key).putNull("value");
        entry.ifPresent(found ->
                line.put("revision", found.revision().toSortableString()).set("value", toJson(found.value())));
        return line.toString();
    }
}
