/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.clientprotocol;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import java.io.IOException;

/**
 * Reads a condition, which may be left out but not be null. A program that has found no entry sends null as its
 * version, and must not write without any condition then.
 */
final class NeverNull extends JsonDeserializer<Object> implements ContextualDeserializer {
    private final JavaType type;

    /** For Jackson, which then asks for the one of a property. */
    NeverNull() {
        this(null);
    }

    private NeverNull(final JavaType type) {
        this.type = type;
    }

    @Override
    public JsonDeserializer<?> createContextual(final DeserializationContext context, final BeanProperty property) {
        return new NeverNull(property.getType());
    }

    @Override
    public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
        return context.readValue(in, type);
    }

    @Override
    public Object getNullValue(final DeserializationContext context) throws JsonMappingException {
        throw JsonMappingException.from(
                context,
                "a condition must not be null: leave it out to write in any case, or send \"ifExists\": false to write"
                        + " only if there is no entry");
    }

    @Override
    public Object getAbsentValue(final DeserializationContext context) {
        return null;
    }
}
