/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.DeserializationProblemHandler;
import com.fasterxml.jackson.databind.deser.std.DelegatingDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedField;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.time.Duration;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Lets a mapper read what was stored under settings of Jackson that the application no longer has. */
final class OtherSettings {
    private static final Map<Class<?>, LongFunction<?>> FROM_MILLISECONDS = Map.of(
            Instant.class,
            Instant::ofEpochMilli,
            Duration.class,
            Duration::ofMillis,
            OffsetDateTime.class,
            millis -> Instant.ofEpochMilli(millis).atOffset(ZoneOffset.UTC),
            ZonedDateTime.class,
            millis -> Instant.ofEpochMilli(millis).atZone(ZoneOffset.UTC));

    private OtherSettings() {}

    /** A copy that reads times in milliseconds, which Jackson would take for seconds without an error. */
    static ObjectMapper withMilliseconds(final ObjectMapper mapper) {
        return mapper.copy()
                .registerModule(new SimpleModule("totemic-milliseconds").setDeserializerModifier(new Times(mapper)));
    }

    /** A copy that also reads other spellings of properties and of enum constants. */
    static ObjectMapper withSpellings(final ObjectMapper mapper) {
        return mapper.copy().addHandler(new EnumSpellings()).registerModule(new SimpleModule("totemic-spellings") {
            private static final long serialVersionUID = 1L;

            @Override
            public void setupModule(final SetupContext context) {
                context.appendAnnotationIntrospector(new PropertySpellings());
            }
        });
    }

    private static final class PropertySpellings extends NopAnnotationIntrospector {
        private static final long serialVersionUID = 1L;

        @Override
        public List<PropertyName> findPropertyAliases(final Annotated member) {
            final String name = nameOf(member);
            if (name.isEmpty()) {
                return List.of();
            }
            final String snake = new PropertyNamingStrategies.SnakeCaseStrategy().translate(name);
            final String kebab = new PropertyNamingStrategies.KebabCaseStrategy().translate(name);
            return Stream.of(
                            name,
                            snake,
                            snake.toUpperCase(Locale.ROOT),
                            kebab,
                            kebab.replace('-', '.'),
                            name.toLowerCase(Locale.ROOT),
                            Character.toUpperCase(name.charAt(0)) + name.substring(1))
                    .distinct()
                    .map(PropertyName::construct)
                    .toList();
        }

        private static String nameOf(final Annotated member) {
            if (member instanceof AnnotatedParameter parameter && parameter.getMember() instanceof Executable creator) {
                return creator.getParameters()[parameter.getIndex()].getName();
            }
            if (member instanceof AnnotatedMethod) {
                final String rest = member.getName().replaceFirst("^(set|get)(?=\\p{Lu})", "");
                return Character.toLowerCase(rest.charAt(0)) + rest.substring(1);
            }
            return member instanceof AnnotatedField ? member.getName() : "";
        }
    }

    private static final class EnumSpellings extends DeserializationProblemHandler {
        @Override
        public Object handleWeirdStringValue(
                final DeserializationContext context, final Class<?> type, final String text, final String failure) {
            return constantOf(type, text, false);
        }

        @Override
        public Object handleWeirdKey(
                final DeserializationContext context, final Class<?> type, final String text, final String failure) {
            return constantOf(type, text, true);
        }

        /** Only if exactly one constant is spelt so. */
        @SuppressWarnings("EnumOrdinal") // it is what was written
        private static Object constantOf(final Class<?> type, final String text, final boolean mayBeIndex) {
            final List<?> matches = !type.isEnum()
                    ? List.of()
                    : Arrays.stream(type.getEnumConstants())
                            .map(constant -> (Enum<?>) constant)
                            .filter(constant -> text.equals(constant.name())
                                    || text.equals(constant.toString())
                                    || text.equals(constant.name().toLowerCase(Locale.ROOT))
                                    || (mayBeIndex && text.equals(Integer.toString(constant.ordinal()))))
                            .toList();
            return matches.size() == 1 ? matches.get(0) : NOT_HANDLED;
        }
    }

    /** Jackson's own serializers write seconds with a fraction, so a whole number of theirs means milliseconds. */
    private static final class Times extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1L;

        private final ObjectMapper mapper;

        private Times(final ObjectMapper mapper) {
            this.mapper = mapper;
        }

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                final DeserializationConfig config, final BeanDescription bean, final JsonDeserializer<?> usual) {
            final Class<?> type = bean.getBeanClass();
            try {
                return FROM_MILLISECONDS.containsKey(type)
                                && isJacksons(usual)
                                && config.getDefaultPropertyFormat(type).equals(JsonFormat.Value.empty())
                                && isJacksons(
                                        mapper.getSerializerProviderInstance().findValueSerializer(type))
                        ? new Milliseconds(usual)
                        : usual;
            } catch (final JsonMappingException neverWritten) {
                return usual;
            }
        }

        private static boolean isJacksons(final Object converter) {
            final String name = converter.getClass().getName();
            return name.startsWith(JavaTimeModule.class.getPackageName()) || name.startsWith(Mappers.class.getName());
        }
    }

    private static final class Milliseconds extends DelegatingDeserializer {
        private static final long serialVersionUID = 1L;

        private Milliseconds(final JsonDeserializer<?> usual) {
            super(usual);
        }

        @Override
        protected JsonDeserializer<?> newDelegatingInstance(final JsonDeserializer<?> usual) {
            return new Milliseconds(usual);
        }

        @Override
        public JsonDeserializer<?> createContextual(final DeserializationContext context, final BeanProperty property)
                throws JsonMappingException {
            final Milliseconds contextual = (Milliseconds) super.createContextual(context, property);
            final boolean hasOwnForm = property != null
                    && (property.getAnnotation(JsonFormat.class) != null
                            || property.getAnnotation(JsonSerialize.class) != null);
            return hasOwnForm ? contextual.getDelegatee() : contextual;
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
            return in.hasToken(JsonToken.VALUE_NUMBER_INT)
                    ? FROM_MILLISECONDS.get(handledType()).apply(in.getLongValue())
                    : super.deserialize(in, context);
        }
    }
}
