/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import io.totemic.map.Entry;
import io.totemic.payload.PayloadJson;
import io.totemic.payload.PlainPayloads;
import java.io.IOException;
import java.util.Base64;
import java.util.Optional;

/** Converts between the text of scripts and the values that Java programs store. */
final class Values {
    private static final JsonFactory JSON = new JsonFactory();

    private Values() {}

    static byte[] ofJson(final String text, final boolean isTyped) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            final JsonToken first = json.nextToken();
            if (first == null || first == JsonToken.VALUE_NULL) {
                throw new IllegalArgumentException("the value must not be empty or null: remove the entry instead");
            }
            final byte[] payload = PayloadJson.read(json, isTyped);
            if (json.nextToken() != null) {
                throw new IllegalArgumentException("the value must be one JSON value, but more follows");
            }
            return payload;
        } catch (final JsonProcessingException e) {
            throw new IllegalArgumentException("the value is not JSON: " + e.getOriginalMessage(), e);
        }
    }

    /** Bytes that a codec of the application has written are shown in Base64. */
    static String toJson(final byte[] payload, final boolean isTyped) {
        return PayloadJson.toText(payload, isTyped)
                .orElseGet(() -> "{\"base64\":\"" + Base64.getEncoder().encodeToString(payload) + "\"}");
    }

    /** A string as it is, and any other value as JSON. */
    static String toText(final byte[] payload) {
        return PayloadJson.toBareText(payload, false).orElseGet(() -> toJson(payload, false));
    }

    /** An entry as one line of JSON, whose value is null if there is no entry. */
    static String lineOf(final String key, final Optional<Entry<byte[]>> entry, final boolean isTyped) {
        return "{\"key\":" + toJson(PlainPayloads.ofPrimitive(key), false) + ",\"value\":"
                + entry.map(found -> toJson(found.value(), isTyped) + ",\"revision\":\""
                                + found.revision().toSortableString() + "\"")
                        .orElse("null")
                + "}";
    }
}
