/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.introspect.BeanPropertyDefinition;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.introspect.VisibilityChecker;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.ContextualSerializer;
import com.fasterxml.jackson.datatype.jsr310.ser.ZonedDateTimeSerializer;
import io.totemic.annotation.InternalApi;
import java.io.IOException;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;

/**
 * The mappers of a codec. What they write is stored and compared, so it must never change. Source:
 * {@code docs/decisions/0060-values-and-keys.md}.
 *
 * @param plain without additions; maps may have keys that it has written
 * @param values writes what that one loses, and reads what any of them has written
 * @param keys like {@code values}, with sets and maps in one order
 */
@InternalApi
public record Mappers(ObjectMapper plain, ObjectMapper values, ObjectMapper keys) {
    /** Derives all from the given one, which stays as it is. */
    public static Mappers of(final ObjectMapper given) {
        final ObjectMapper plain = withoutActorRefs(given);
        final SealedTypes sealed = SealedTypes.beside(plain);
        final ObjectMapper values = plain.copy()
                .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                .setDefaultTyping(sealed)
                .registerModule(new Faithful()
                        .addSerializer(ZonedDateTime.class, new WithZone())
                        .addKeySerializer(ZonedDateTime.class, new ZonedKey()));
        if (Libraries.HAS_SCALA) {
            ScalaCases.addTo(values, sealed);
        }
        return new Mappers(plain, values, NormalForms.addedTo(values));
    }

    /** With {@code writerFor}, Jackson 2.18 would write the content of an {@code Optional} as its declared type. */
    static ObjectWriter writerOf(final ObjectMapper mapper, final JavaType type) {
        return type.isReferenceType() ? mapper.writer().forType(type) : mapper.writerFor(type);
    }

    /** A copy that refuses actor references, which are meaningless outside their actor system. */
    static ObjectMapper withoutActorRefs(final ObjectMapper mapper) {
        if (!Libraries.HAS_PEKKO) {
            return mapper.copy();
        }
        return mapper.copy()
                .registerModule(new SimpleModule("totemic")
                        .addSerializer(ActorRef.class, new Refused<>())
                        .addSerializer(org.apache.pekko.actor.ActorRef.class, new Refused<>()));
    }

    private static final class Refused<A> extends JsonSerializer<A> {
        @Override
        public void serialize(final A value, final JsonGenerator generator, final SerializerProvider provider)
                throws IOException {
            throw InvalidDefinitionException.from(
                    generator, "it contains an ActorRef, which is meaningless on another node", (JavaType) null);
        }

        @Override
        public void serializeWithType(
                final A value,
                final JsonGenerator generator,
                final SerializerProvider provider,
                final TypeSerializer types)
                throws IOException {
            serialize(value, generator, provider);
        }
    }

    private static final class Faithful extends SimpleModule {
        private static final long serialVersionUID = 1L;

        @Override
        public void setupModule(final SetupContext context) {
            super.setupModule(context);
            context.addBeanSerializerModifier(new StateOnly());
            context.addValueInstantiators(new BlankInstances());
            context.addBeanDeserializerModifier(new Constants());
            context.addBeanDeserializerModifier(new KotlinDefaults());
            context.appendAnnotationIntrospector(new ComponentsOnly());
        }
    }

    /** Leaves out what methods such as {@code isEmpty()} compute, so that adding one changes no bytes. */
    private static final class StateOnly extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        @Override
        public List<BeanPropertyWriter> changeProperties(
                final SerializationConfig config, final BeanDescription bean, final List<BeanPropertyWriter> writers) {
            final List<BeanPropertyWriter> kept = new ArrayList<>(writers);
            // The reader of an abstract type may fill another class from its getters.
            if (!bean.getType().isAbstract() && !Likeness.isOpaque(bean.getBeanClass())) {
                for (final BeanPropertyDefinition property : bean.findProperties()) {
                    if (!property.couldDeserialize() && !property.isExplicitlyIncluded()) {
                        kept.removeIf(writer -> writer.getName().equals(property.getName()));
                    }
                }
            }
            return kept;
        }
    }

    /** Names the zone even if it is an offset: the plain mapper writes all zones with that offset without a name. */
    private static final class WithZone extends JsonSerializer<ZonedDateTime> implements ContextualSerializer {
        @Override
        public JsonSerializer<?> createContextual(final SerializerProvider provider, final BeanProperty property)
                throws JsonMappingException {
            return property == null || property.getAnnotation(JsonFormat.class) == null
                    ? this
                    : ZonedDateTimeSerializer.INSTANCE.createContextual(provider, property);
        }

        @Override
        public void serialize(final ZonedDateTime time, final JsonGenerator out, final SerializerProvider provider)
                throws IOException {
            out.writeString(textOf(time));
        }
    }

    private static final class ZonedKey extends JsonSerializer<ZonedDateTime> {
        @Override
        public void serialize(final ZonedDateTime time, final JsonGenerator out, final SerializerProvider provider)
                throws IOException {
            out.writeFieldName(textOf(time));
        }
    }

    /** Otherwise {@code isPaid()} would stand in for the component {@code paid}. */
    private static final class ComponentsOnly extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public VisibilityChecker<?> findAutoDetectVisibility(
                final AnnotatedClass type, final VisibilityChecker<?> usual) {
            return type.getRawType().isRecord()
                    ? usual.withGetterVisibility(Visibility.NONE)
                            .withIsGetterVisibility(Visibility.NONE)
                            .withFieldVisibility(Visibility.ANY)
                    : usual;
        }
    }

    private static String textOf(final ZonedDateTime time) {
        return DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time) + "[" + time.getZone() + "]";
    }
}
