/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.AnnotationIntrospector;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotationIntrospectorPair;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.PropertyWriter;
import java.io.IOException;
import java.util.Iterator;
import java.util.Set;

/**
 * Lets a mapper skip only the properties that a class computes, such as {@code domestic} from {@code isDomestic()}. Any
 * other property may be all that distinguishes two stored keys, for example after a release has dropped a field.
 */
final class KnownProperties extends DeserializationProblemHandler {
    private final ObjectMapper plain;

    private KnownProperties(final ObjectMapper plain) {
        this.plain = plain;
    }

    /** A copy that fails at a property which it cannot set and {@code plain} would not write. */
    static ObjectMapper requiredBy(final ObjectMapper given, final ObjectMapper plain) {
        final ObjectMapper mapper = given.copy()
                .addHandler(new KnownProperties(plain))
                .registerModule(new SimpleModule("totemic-known").setDeserializerModifier(new NothingIgnored()));
        final DeserializationConfig config = mapper.getDeserializationConfig();
        return mapper.setConfig(config.with(new UnknownNotIgnored(config.getAnnotationIntrospector())));
    }

    @Override
    public boolean handleUnknownProperty(
            final DeserializationContext context,
            final JsonParser in,
            final JsonDeserializer<?> deserializer,
            final Object beanOrClass,
            final String name)
            throws IOException {
        final Class<?> type = beanOrClass instanceof Class<?> named ? named : beanOrClass.getClass();
        final Iterator<PropertyWriter> written =
                plain.getSerializerProviderInstance().findValueSerializer(type).properties();
        while (written.hasNext()) {
            if (written.next().getName().equals(name)) {
                in.skipChildren();
                return true;
            }
        }
        throw UnrecognizedPropertyException.from(in, beanOrClass, name, null);
    }

    /** Jackson would skip what a class ignores without asking a handler. */
    private static final class NothingIgnored extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                final DeserializationConfig config, final BeanDescription bean, final JsonDeserializer<?> usual) {
            return usual instanceof BeanDeserializerBase properties
                    ? properties.withByNameInclusion(Set.of(), null).withIgnoreAllUnknown(false)
                    : usual;
        }
    }

    /** The same for {@code ignoreUnknown} on a property, which takes effect after the modifier. */
    private static final class UnknownNotIgnored extends AnnotationIntrospectorPair {
        private static final long serialVersionUID = 1L;

        private UnknownNotIgnored(final AnnotationIntrospector usual) {
            super(usual, AnnotationIntrospector.nopInstance());
        }

        @Override
        public JsonIgnoreProperties.Value findPropertyIgnoralByName(
                final MapperConfig<?> config, final Annotated member) {
            final JsonIgnoreProperties.Value ignored = super.findPropertyIgnoralByName(config, member);
            return ignored == null ? null : ignored.withoutIgnoreUnknown();
        }
    }
}
