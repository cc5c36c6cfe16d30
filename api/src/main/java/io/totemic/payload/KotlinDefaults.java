/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.util.TokenBuffer;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Gives a field that a data class of Kotlin has gained its default value. Jackson would leave it null, although its
 * type forbids that. A value that lacks a field without a default cannot be decoded, unless that field can be null.
 */
final class KotlinDefaults extends BeanDeserializerModifier {

    private static final long serialVersionUID = 1L;

    @Override
    public JsonDeserializer<?> modifyDeserializer(
            final DeserializationConfig config, final BeanDescription bean, final JsonDeserializer<?> usual) {
        final Optional<DataClass> type = DataClass.of(bean.getBeanClass());
        if (type.isEmpty() || !(usual instanceof BeanDeserializerBase) || mayLeaveOutFields(config, bean)) {
            return usual;
        }
        final Map<String, Integer> parameters = new HashMap<>();
        for (final BeanPropertyDefinition property : bean.findProperties()) {
            final int index = property.hasField()
                    ? type.get().fields().indexOf(property.getField().getAnnotated())
                    : -1;
            if (index >= 0) {
                parameters.put(property.getName(), index);
            }
        }
        final Set<String> dropped = new HashSet<>(bean.getIgnoredPropertyNames());
        Optional.ofNullable(config.getDefaultPropertyIgnorals(bean.getBeanClass(), bean.getClassInfo()))
                .ifPresent(ignorals -> dropped.addAll(ignorals.findIgnoredForDeserialization()));
        return new Completing(usual, type.get(), parameters, dropped);
    }

    /** Then an absent field stands for null or for an empty value, and not for an older class. */
    private static boolean mayLeaveOutFields(final DeserializationConfig config, final BeanDescription bean) {
        return Stream.concat(
                        Stream.of(bean.findPropertyInclusion(config.getDefaultPropertyInclusion())),
                        bean.findProperties().stream().map(BeanPropertyDefinition::findInclusion))
                .filter(Objects::nonNull)
                .map(JsonInclude.Value::getValueInclusion)
                .anyMatch(rule -> rule != JsonInclude.Include.USE_DEFAULTS && rule != JsonInclude.Include.ALWAYS);
    }

    private static final class Completing extends DelegatingDeserializer {

        private static final long serialVersionUID = 1L;

        private final transient DataClass type;

        /** By the name of its property, the position of each parameter that is stored. */
        private final transient Map<String, Integer> parameters;

        private final transient Set<String> dropped;

        private Completing(
                final JsonDeserializer<?> usual,
                final DataClass type,
                final Map<String, Integer> parameters,
                final Set<String> dropped) {
            super(usual);
            this.type = type;
            this.parameters = parameters;
            this.dropped = dropped;
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(final JsonDeserializer<?> usual) {
            return new Completing(usual, type, parameters, dropped);
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
            final boolean isObject = in.hasToken(JsonToken.START_OBJECT) || in.hasToken(JsonToken.FIELD_NAME);
            if (!isObject || !(getDelegatee() instanceof BeanDeserializerBase usual)) {
                return super.deserialize(in, context);
            }
            final TokenBuffer stored = context.bufferForInputBuffering(in).deserialize(in, context);
            return isComplete(stored.asParserOnFirstToken(), usual)
                    ? usual.deserialize(stored.asParserOnFirstToken(), context)
                    : complete(stored.asParserOnFirstToken(), usual, context);
        }

        private boolean isComplete(final JsonParser in, final BeanDeserializerBase usual) throws IOException {
            final Set<String> missing = new HashSet<>(parameters.keySet());
            missing.removeIf(name -> usual.findProperty(name) == null);
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                Optional.ofNullable(usual.findProperty(in.currentName()))
                        .ifPresent(found -> missing.remove(found.getName()));
                in.nextToken();
                in.skipChildren();
            }
            return missing.isEmpty();
        }

        private Object complete(
                final JsonParser in, final BeanDeserializerBase usual, final DeserializationContext context)
                throws IOException {
            final Map<Integer, Object> given = new HashMap<>();
            final Map<SettableBeanProperty, Object> ofBody = new LinkedHashMap<>();
            while (in.nextToken() == JsonToken.FIELD_NAME) {
                final String name = in.currentName();
                final SettableBeanProperty property = usual.findProperty(name);
                in.nextToken();
                if (property == null && dropped.contains(name)) {
                    in.skipChildren();
                } else if (property == null) {
                    context.handleUnknownProperty(in, usual, handledType(), name);
                } else if (parameters.containsKey(property.getName())) {
                    given.put(parameters.get(property.getName()), property.deserialize(in, context));
                } else {
                    ofBody.put(property, property.deserialize(in, context));
                }
            }
            final Object value = create(given, context);
            for (final Map.Entry<SettableBeanProperty, Object> each : ofBody.entrySet()) {
                each.getKey().set(value, each.getValue());
            }
            return value;
        }

        private Object create(final Map<Integer, Object> given, final DeserializationContext context)
                throws IOException {
            try {
                return type.create(given);
            } catch (final ReflectiveOperationException | IllegalArgumentException refused) {
                final List<String> absent = parameters.keySet().stream()
                        .filter(name -> !given.containsKey(parameters.get(name)))
                        .sorted()
                        .toList();
                throw JsonMappingException.from(
                        context,
                        "it was written without " + absent + ", and the constructor of "
                                + handledType().getName()
                                + " refuses that. Give a new field a default value, or let it be null",
                        refused);
            }
        }
    }
}
