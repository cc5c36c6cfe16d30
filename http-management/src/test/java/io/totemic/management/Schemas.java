/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.management;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;

/** Helps to check answers against the OpenAPI document. */
final class Schemas {
    private Schemas() {}

    /** Users must accept fields that the document lacks, but no answer of this build may have one. */
    static JsonNode withoutFurtherFields(final JsonNode schema) {
        final JsonNode copy = schema.deepCopy();
        final Deque<JsonNode> open = new ArrayDeque<>(List.of(copy));
        while (!open.isEmpty()) {
            final JsonNode next = open.pop();
            next.forEach(open::push);
            if (next instanceof ObjectNode object && object.has("properties") && !object.has("additionalProperties")) {
                object.put("additionalProperties", false);
            }
        }
        return copy;
    }
}
