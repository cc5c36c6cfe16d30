/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonMappingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.MapperConfig;
import com.fasterxml.jackson.databind.deser.AbstractDeserializer;
import com.fasterxml.jackson.databind.deser.BeanDeserializer;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.PolymorphicTypeValidator;
import com.fasterxml.jackson.databind.jsontype.TypeIdResolver;
import com.fasterxml.jackson.databind.jsontype.impl.LaissezFaireSubTypeValidator;
import com.fasterxml.jackson.databind.jsontype.impl.TypeIdResolverBase;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/**
 * Writes a value whose declared type is sealed as a pair: the simple name of its class, and its content. A name is only
 * looked up among the permitted classes, so no message can have another class loaded. Scala does not list
 * the permitted classes, so {@link ScalaNames} finds those.
 */
final class SealedTypes extends ObjectMapper.DefaultTypeResolverBuilder {
    private static final long serialVersionUID = 1L;

    private final ObjectMapper plain;

    private SealedTypes(final ObjectMapper plain) {
        super(ObjectMapper.DefaultTyping.NON_FINAL, LaissezFaireSubTypeValidator.instance);
        this.plain = plain;
    }

    /** For the sealed types that {@code plain} cannot read. Those with {@code @JsonTypeInfo} never get here. */
    static SealedTypes beside(final ObjectMapper plain) {
        final SealedTypes types = new SealedTypes(plain);
        types.init(JsonTypeInfo.Id.CUSTOM, null).inclusion(JsonTypeInfo.As.WRAPPER_ARRAY);
        return types;
    }

    @Override
    public boolean useForType(final JavaType type) {
        final boolean isScala = ScalaClasses.isAbstract(type.getRawClass());
        if (!isScala && !type.getRawClass().isSealed()) {
            return false;
        }
        try {
            final JsonDeserializer<?> usual = ((DefaultDeserializationContext) plain.getDeserializationContext())
                    .createDummyInstance(plain.getDeserializationConfig())
                    .findNonContextualValueDeserializer(type);
            return usual instanceof AbstractDeserializer
                    || (isScala && (ScalaCases.isForEnums(usual) || hasOnlyFalseCreators(type, usual)));
        } catch (final JsonMappingException unreadable) {
            return true;
        }
    }

    /**
     * Jackson takes the constructor of an abstract class of Scala for a creator, and also the {@code valueOf} of an
     * enum. Neither reads what it writes, unless the application has annotated the type.
     */
    private boolean hasOnlyFalseCreators(final JavaType type, final JsonDeserializer<?> usual) {
        if (!(usual instanceof BeanDeserializer bean) || !bean.getValueType().isAbstract()) {
            return false;
        }
        final BeanDescription described = plain.getSerializationConfig().introspect(type);
        return (ScalaClasses.isEnum(type.getRawClass())
                        || bean.getValueInstantiator().getWithArgsCreator() instanceof AnnotatedConstructor)
                && described.findJsonValueAccessor() == null
                && described.getFactoryMethods().stream().noneMatch(each -> each.hasAnnotation(JsonCreator.class));
    }

    @Override
    protected TypeIdResolver idResolver(
            final MapperConfig<?> config,
            final JavaType base,
            final PolymorphicTypeValidator validator,
            final Collection<NamedType> subtypes,
            final boolean forWriting,
            final boolean forReading) {
        return base.getRawClass().isSealed() ? new Names(base) : new ScalaNames(base);
    }

    @SuppressWarnings("serial") // mappers are not serialized
    private static final class Names extends TypeIdResolverBase {
        private final JavaType base;
        private final Map<String, Class<?>> classes = new HashMap<>();

        private Names(final JavaType base) {
            this.base = base;
            add(base.getRawClass());
        }

        private void add(final Class<?> type) {
            if (type.isEnum() || !Modifier.isAbstract(type.getModifiers())) {
                final Class<?> other = classes.put(nameOf(type), type);
                if (other != null && !other.equals(type)) {
                    throw new IllegalArgumentException(type.getName() + " and " + other.getName()
                            + " have one name: give one of them another by @JsonTypeName");
                }
            }
            if (type.isSealed() && !type.isEnum()) {
                Arrays.stream(type.getPermittedSubclasses()).forEach(this::add);
            }
        }

        private static String nameOf(final Class<?> type) {
            final JsonTypeName given = type.getAnnotation(JsonTypeName.class);
            return given == null ? type.getSimpleName() : given.value();
        }

        @Override
        public String idFromValue(final Object value) {
            return nameOf(value instanceof Enum<?> constant ? constant.getDeclaringClass() : value.getClass());
        }

        @Override
        public String idFromValueAndType(final Object value, final Class<?> type) {
            return idFromValue(value);
        }

        @Override
        public JavaType typeFromId(final DatabindContext context, final String name) {
            return classes.containsKey(name) ? context.constructSpecializedType(base, classes.get(name)) : null;
        }

        @Override
        public JsonTypeInfo.Id getMechanism() {
            return JsonTypeInfo.Id.CUSTOM;
        }
    }
}
