/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.protocol.Shown;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Writes JSON. Loading a library for these few fields would keep the client loop, and thereby all clients, waiting.
 */
final class JsonText {

    /** A number that may be too large for a {@code long}. */
    record Digits(String digits) {
        @Override
        public String toString() {
            return digits;
        }
    }

    private JsonText() {}

    /** An object with these names and values, which alternate. */
    static Map<String, Object> fields(final Object... namesAndValues) {
        final Map<String, Object> fields = new LinkedHashMap<>();
        for (int i = 0; i < namesAndValues.length; i += 2) {
            fields.put((String) namesAndValues[i], namesAndValues[i + 1]);
        }
        return fields;
    }

    /** The text of a map, list, string, number or boolean value. */
    static String of(final Object value) {
        if (value instanceof Map<?, ?> fields) {
            return fields.entrySet().stream()
                    .map(field -> of(field.getKey()) + ": " + of(field.getValue()))
                    .collect(Collectors.joining(", ", "{", "}"));
        }
        if (value instanceof List<?> values) {
            return values.stream().map(JsonText::of).collect(Collectors.joining(", ", "[", "]"));
        }
        return value instanceof String text ? Shown.jsonString(text) : String.valueOf(value);
    }
}
