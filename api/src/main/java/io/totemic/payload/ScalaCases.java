/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationConfig;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.cfg.SerializerFactoryConfig;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBuilder;
import com.fasterxml.jackson.databind.deser.BeanDeserializerFactory;
import com.fasterxml.jackson.databind.deser.BeanDeserializerModifier;
import com.fasterxml.jackson.databind.deser.ResolvableDeserializer;
import com.fasterxml.jackson.databind.deser.SettableBeanProperty;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.impl.PropertyValueBuffer;
import com.fasterxml.jackson.databind.introspect.AnnotatedConstructor;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.BeanSerializerFactory;
import com.fasterxml.jackson.databind.ser.BeanSerializerModifier;
import com.fasterxml.jackson.databind.ser.Serializers;
import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Writes and reads the cases of Scala's sealed types where Jackson does not. A case of an enum without parameters is a
 * string, as in Jackson's module for Scala 3. Any other case is a pair, as {@link SealedTypes} writes it. The bytes are
 * the same with Jackson's modules for Scala 2.13 and for Scala 3.
 */
final class ScalaCases {
    private static final String MODULE_PACKAGE = "com.fasterxml.jackson.module.scala.";

    private ScalaCases() {}

    /** Changes the mapper, whose default typing is {@code types}. */
    static void addTo(final ObjectMapper mapper, final SealedTypes types) {
        mapper.registerModule(new SimpleModule("totemic-scala")
                .setSerializerModifier(new Writers(types))
                .setDeserializerModifier(new Readers(types)));
        if (mapper.getSerializerFactory() instanceof BeanSerializerFactory factory
                && lastFirst(factory.getFactoryConfig().serializers()).stream().anyMatch(ScalaCases::isForEnums)) {
            mapper.setSerializerFactory(factory.withConfig(keepingParameters(factory.getFactoryConfig())));
        }
    }

    /** Whether this part of a mapper is from the module for Scala 3, which takes each case of an enum for a name. */
    static boolean isForEnums(final Object part) {
        return isOfModule(part, "ser.EnumSerializerResolver$") || isOfModule(part, "deser.EnumDeserializer");
    }

    private static boolean isOfModule(final Object part, final String name) {
        return part.getClass().getName().equals(MODULE_PACKAGE + name);
    }

    /** Jackson cannot remove a part of a module, so all parts are added anew. Each goes before the earlier ones. */
    private static SerializerFactoryConfig keepingParameters(final SerializerFactoryConfig usual) {
        SerializerFactoryConfig config = new SerializerFactoryConfig();
        for (final Serializers each : lastFirst(usual.serializers())) {
            config = config.withAdditionalSerializers(isForEnums(each) ? new OnlyWithoutParameters(each) : each);
        }
        for (final Serializers each : lastFirst(usual.keySerializers())) {
            config = config.withAdditionalKeySerializers(each);
        }
        for (final BeanSerializerModifier each : lastFirst(usual.serializerModifiers())) {
            config = config.withSerializerModifier(each);
        }
        return config;
    }

    private static <T> List<T> lastFirst(final Iterable<T> parts) {
        final List<T> reversed = new ArrayList<>();
        parts.forEach(part -> reversed.add(0, part));
        return reversed;
    }

    private static boolean hasParameters(final Class<?> type) {
        return ScalaClasses.isCaseOfEnum(type) && !ScalaClasses.isSingletonOfEnum(type);
    }

    /** False for an enum whose form the application has chosen. */
    private static boolean isLeftToUs(final SealedTypes types, final JavaType anEnum) {
        return !anEnum.getRawClass().isAnnotationPresent(JsonTypeInfo.class) && types.useForType(anEnum);
    }

    private static Object valueOf(final Field constant) {
        try {
            constant.setAccessible(true);
            return constant.get(null);
        } catch (final IllegalAccessException e) {
            throw new IllegalStateException("the field was made accessible", e);
        }
    }

    private static final class OnlyWithoutParameters extends Serializers.Base {
        private final Serializers usual;

        private OnlyWithoutParameters(final Serializers usual) {
            this.usual = usual;
        }

        @Override
        public JsonSerializer<?> findSerializer(
                final SerializationConfig config, final JavaType type, final BeanDescription bean) {
            return hasParameters(type.getRawClass()) ? null : usual.findSerializer(config, type, bean);
        }
    }

    private static final class Writers extends BeanSerializerModifier {
        private static final long serialVersionUID = 1L;

        private final SealedTypes types;

        private Writers(final SealedTypes types) {
            this.types = types;
        }

        @Override
        public JsonSerializer<?> modifySerializer(
                final SerializationConfig config, final BeanDescription bean, final JsonSerializer<?> usual) {
            return ScalaClasses.isSingletonOfEnum(bean.getBeanClass())
                            && isLeftToUs(types, bean.getType().getSuperClass())
                    ? new AsName()
                    : usual;
        }
    }

    private static final class AsName extends JsonSerializer<Object> {
        @Override
        public void serialize(final Object value, final JsonGenerator out, final SerializerProvider provider)
                throws IOException {
            out.writeString(value.toString());
        }

        @Override
        public void serializeWithType(
                final Object value,
                final JsonGenerator out,
                final SerializerProvider provider,
                final TypeSerializer pairs)
                throws IOException {
            serialize(value, out, provider);
        }
    }

    private static final class Readers extends BeanDeserializerModifier {
        private static final long serialVersionUID = 1L;

        private final SealedTypes types;

        private Readers(final SealedTypes types) {
            this.types = types;
        }

        @Override
        public BeanDeserializerBuilder updateBuilder(
                final DeserializationConfig config, final BeanDescription bean, final BeanDeserializerBuilder builder) {
            if (hasParameters(bean.getBeanClass())) {
                builder.setValueInstantiator(new ByHandle(builder.getValueInstantiator()));
            }
            return builder;
        }

        @Override
        public JsonDeserializer<?> modifyDeserializer(
                final DeserializationConfig config, final BeanDescription bean, final JsonDeserializer<?> usual) {
            final Class<?> type = bean.getBeanClass();
            if (ScalaClasses.isEnum(type) && isLeftToUs(types, bean.getType())) {
                return new OfEnum(type);
            }
            if (isForEnums(usual) && hasParameters(type)) {
                return new OfParameters(bean.getType());
            }
            return isOfModule(usual, "deser.ScalaObjectDeserializer") ? new OfObject(type, usual) : usual;
        }
    }

    private static final class OfEnum extends JsonDeserializer<Object> {
        private final Class<?> type;
        private final Map<String, Object> singletons = new HashMap<>();

        private OfEnum(final Class<?> type) {
            this.type = type;
            for (final Field field : ScalaClasses.beside(type, type.getName() + "$")
                    .map(Class::getDeclaredFields)
                    .orElse(new Field[0])) {
                if (Modifier.isStatic(field.getModifiers()) && type.isAssignableFrom(field.getType())) {
                    final Object value = valueOf(field);
                    if (value != null && ScalaClasses.isSingletonOfEnum(value.getClass())) {
                        add(value);
                    }
                }
            }
        }

        @SuppressWarnings("ReferenceEquality") // the companion may have a second field for the same case
        private void add(final Object singleton) {
            final Object other = singletons.put(singleton.toString(), singleton);
            if (other != null && other != singleton) {
                throw new IllegalArgumentException(
                        "two cases of " + type.getName() + " have one name: let toString tell them apart");
            }
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
            if (!in.hasToken(JsonToken.VALUE_STRING)) {
                return context.handleUnexpectedToken(type, in);
            }
            final Object singleton = singletons.get(in.getText());
            return singleton != null ? singleton : context.handleWeirdStringValue(type, in.getText(), "no such case");
        }

        @Override
        public Object deserializeWithType(
                final JsonParser in, final DeserializationContext context, final TypeDeserializer pairs)
                throws IOException {
            return in.isExpectedStartArrayToken()
                    ? pairs.deserializeTypedFromArray(in, context)
                    : deserialize(in, context);
        }

        @Override
        public boolean isCachable() {
            return true;
        }
    }

    /** Scala may mark the class of a case as an enum, whose constructors reflection refuses to call. */
    private static final class ByHandle extends ValueInstantiator.Delegating {
        private static final long serialVersionUID = 1L;

        private ByHandle(final ValueInstantiator usual) {
            super(usual);
        }

        @Override
        public Object createUsingDefault(final DeserializationContext context) throws IOException {
            return getDefaultCreator() instanceof AnnotatedConstructor constructor
                    ? call(constructor, new Object[0], context)
                    : super.createUsingDefault(context);
        }

        @Override
        public Object createFromObjectWith(
                final DeserializationContext context,
                final SettableBeanProperty[] properties,
                final PropertyValueBuffer values)
                throws IOException {
            return getWithArgsCreator() instanceof AnnotatedConstructor constructor
                    ? call(constructor, values.getParameters(properties), context)
                    : super.createFromObjectWith(context, properties, values);
        }

        private Object call(
                final AnnotatedConstructor constructor, final Object[] arguments, final DeserializationContext context)
                throws IOException {
            try {
                constructor.fixAccess(true);
                return MethodHandles.lookup()
                        .unreflectConstructor(constructor.getAnnotated())
                        .asFixedArity()
                        .invokeWithArguments(arguments);
            } catch (final Error e) {
                throw e;
            } catch (final Throwable e) {
                throw context.instantiationException(getValueClass(), e);
            }
        }
    }

    /** Reads a case of an enum like any case class. */
    private static final class OfParameters extends JsonDeserializer<Object> {
        private final JavaType type;

        /** Made at its first use, because a case may contain itself. */
        private volatile JsonDeserializer<?> asBean;

        private OfParameters(final JavaType type) {
            this.type = type;
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
            if (asBean == null) {
                final JsonDeserializer<?> made = ((BeanDeserializerFactory) context.getFactory())
                        .buildBeanDeserializer(
                                context, type, context.getConfig().introspect(type));
                if (made instanceof ResolvableDeserializer unresolved) {
                    unresolved.resolve(context);
                }
                asBean = context.handleSecondaryContextualization(made, null, type);
            }
            return asBean.deserialize(in, context);
        }
    }

    /** The module's own reader skips to the next end of any object, and never returns if there is none. */
    private static final class OfObject extends JsonDeserializer<Object> {
        private final Class<?> type;
        private final JsonDeserializer<?> usual;

        private OfObject(final Class<?> type, final JsonDeserializer<?> usual) {
            this.type = type;
            this.usual = usual;
        }

        @Override
        public Object deserialize(final JsonParser in, final DeserializationContext context) throws IOException {
            // With @JsonTypeInfo, Jackson has already read the beginning of the object.
            if (in.isExpectedStartObjectToken()) {
                in.nextToken();
            }
            while (in.hasToken(JsonToken.FIELD_NAME)) {
                in.nextToken();
                in.skipChildren().nextToken();
            }
            return in.hasToken(JsonToken.END_OBJECT)
                    ? usual.deserialize(in, context)
                    : context.handleUnexpectedToken(type, in);
        }

        @Override
        public Object deserializeWithType(
                final JsonParser in, final DeserializationContext context, final TypeDeserializer types)
                throws IOException {
            return types.deserializeTypedFromAny(in, context);
        }
    }
}
