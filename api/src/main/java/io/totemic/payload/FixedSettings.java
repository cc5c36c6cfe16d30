/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import com.fasterxml.jackson.databind.introspect.VisibilityChecker;
import com.fasterxml.jackson.databind.util.StdDateFormat;
import com.fasterxml.jackson.dataformat.cbor.CBORFactory;
import com.fasterxml.jackson.datatype.jdk8.Jdk8Module;
import com.fasterxml.jackson.datatype.jsr310.JavaTimeModule;
import com.fasterxml.jackson.module.paramnames.ParameterNamesModule;
import io.totemic.annotation.InternalApi;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import org.apache.pekko.serialization.jackson.PekkoJacksonModule$;

/**
 * The settings of Jackson with which keys are written. They are Pekko's defaults, by which stored keys were written, so
 * they must never change. Source: {@code docs/decisions/0090-bytes-of-keys.md}.
 */
@InternalApi
public final class FixedSettings {
    /** The name of Jackson's module for Scala, which Pekko registers by default. */
    public static final String SCALA_MODULE = "com.fasterxml.jackson.module.scala.DefaultScalaModule";

    /** All others are off, whatever the defaults of a later Jackson are. */
    private static final Set<SerializationFeature> FEATURES = EnumSet.of(
            SerializationFeature.FAIL_ON_SELF_REFERENCES,
            SerializationFeature.WRAP_EXCEPTIONS,
            SerializationFeature.FAIL_ON_UNWRAPPED_TYPE_IDENTIFIERS,
            SerializationFeature.FLUSH_AFTER_WRITE_VALUE,
            SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE,
            SerializationFeature.valueOf("WRITE_NULL_MAP_VALUES"),
            SerializationFeature.valueOf("WRITE_EMPTY_JSON_ARRAYS"),
            SerializationFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS,
            SerializationFeature.EAGER_SERIALIZER_FETCH);

    private FixedSettings() {}

    /** Jackson's module for Scala. Empty if it is absent, or refuses the version of Jackson that is present. */
    public static Optional<Module> scalaModule() {
        try {
            final Module module = Class.forName(SCALA_MODULE)
                    .asSubclass(Module.class)
                    .getConstructor()
                    .newInstance();
            new ObjectMapper().registerModule(module);
            return Optional.of(module);
        } catch (final Exception | LinkageError unusable) { // Scala throws checked exceptions without declaring them
            return Optional.empty();
        }
    }

    /** A mapper that has nothing of the application. */
    static ObjectMapper mapper(final Format format) {
        final ObjectMapper mapper = new ObjectMapper(format == Format.CBOR ? new CBORFactory() : new JsonFactory())
                .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        if (Libraries.HAS_PEKKO) {
            // The array keeps the verifier from loading the class of the module.
            mapper.registerModules(new Module[] {PekkoJacksonModule$.MODULE$});
        }
        mapper.registerModules(
                new ParameterNamesModule(JsonCreator.Mode.PROPERTIES), new Jdk8Module(), new JavaTimeModule());
        scalaModule().ifPresent(mapper::registerModule);
        return imposedOn(mapper);
    }

    /** A copy with the modules of the given mapper, but none of its settings for writing. */
    @SuppressWarnings("deprecation") // a builder cannot be made from an existing mapper
    static ObjectMapper imposedOn(final ObjectMapper configured) {
        final ObjectMapper mapper = configured.copy();
        for (final SerializationFeature feature : SerializationFeature.values()) {
            mapper.configure(feature, FEATURES.contains(feature));
        }
        for (final MapperFeature feature : MapperFeature.values()) {
            mapper.configure(feature, feature.enabledByDefault());
        }
        for (final EnumFeature feature : EnumFeature.values()) {
            mapper.configure(feature, feature.enabledByDefault());
        }
        for (final JsonGenerator.Feature feature : JsonGenerator.Feature.values()) {
            mapper.configure(feature, feature.enabledByDefault());
        }
        return mapper.setVisibility(VisibilityChecker.Std.defaultInstance())
                .setVisibility(PropertyAccessor.FIELD, Visibility.ANY)
                .setPropertyNamingStrategy(null)
                .setDefaultPropertyInclusion(JsonInclude.Value.empty())
                .setDateFormat(new StdDateFormat())
                .setLocale(Locale.US)
                .disable(SerializationFeature.WRITE_DATES_AS_TIMESTAMPS);
    }

    /** The formats of Pekko's two Jackson serializers. */
    enum Format {
        CBOR,
        JSON
    }
}
