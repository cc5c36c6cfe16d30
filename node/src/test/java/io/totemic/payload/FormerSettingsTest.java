/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonInclude.Include;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.PropertyNamingStrategies;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.cfg.EnumFeature;
import io.totemic.payload.FixedSettings.Format;
import io.totemic.payload.KeySamples.Kind;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.pekko.actor.typed.ActorSystem;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Whatever settings have written a stored key, it is a spelling of its key as long as it is read as that key. */
@Tag("full")
final class FormerSettingsTest {
    private static final long SEED = 1;
    private static final int MIXTURES = 15;
    private static final int KEYS = 2;

    /** The mappers of an earlier build, for unbound classes and for Pekko's two serializers. */
    private record Former(String settings, List<ObjectMapper> unbound, ObjectMapper cbor, ObjectMapper json) {
        static Former with(final List<Setting> settings) {
            final ObjectMapper cbor = FixedSettings.mapper(Format.CBOR);
            final ObjectMapper json = FixedSettings.mapper(Format.JSON);
            settings.forEach(setting -> List.of(cbor, json).forEach(setting.change));
            final Mappers mappers = Mappers.of(cbor);
            return new Former(
                    settings.stream().map(Setting::name).toList().toString(),
                    List.of(NormalForms.sortingOnly(mappers.values()), mappers.plain()),
                    cbor,
                    json);
        }
    }

    private record Setting(String name, Consumer<ObjectMapper> change) {}

    private final SoftAssertions softly = new SoftAssertions();
    private int spellings;

    @SuppressWarnings("deprecation") // as Pekko sets them
    private static List<Setting> settings() {
        final List<Setting> all = new ArrayList<>();
        for (final SerializationFeature each : SerializationFeature.values()) {
            all.add(new Setting(each.name(), mapper -> mapper.configure(each, !mapper.isEnabled(each))));
        }
        for (final MapperFeature each : MapperFeature.values()) {
            // Without annotations, a class is another one.
            if (each != MapperFeature.USE_ANNOTATIONS) {
                all.add(new Setting(each.name(), mapper -> mapper.configure(each, !mapper.isEnabled(each))));
            }
        }
        for (final JsonGenerator.Feature each : JsonGenerator.Feature.values()) {
            all.add(new Setting(each.name(), mapper -> mapper.configure(each, !mapper.isEnabled(each))));
        }
        all.add(new Setting("lower case", mapper -> mapper.configure(EnumFeature.WRITE_ENUMS_TO_LOWERCASE, true)));
        List.of(Include.NON_NULL, Include.NON_EMPTY, Include.NON_DEFAULT)
                .forEach(each -> all.add(new Setting(each.name(), mapper -> mapper.setDefaultPropertyInclusion(each))));
        List.of(PropertyNamingStrategies.SNAKE_CASE, PropertyNamingStrategies.UPPER_CAMEL_CASE)
                .forEach(each -> all.add(new Setting(
                        each.getClass().getSimpleName(), mapper -> mapper.setPropertyNamingStrategy(each))));
        return all;
    }

    @Test
    void shouldRespellWhatEachSettingAndMixturesOfThemHaveWritten() {
        final List<Setting> settings = settings();
        final List<Former> formers = new ArrayList<>();
        settings.forEach(setting -> formers.add(Former.with(List.of(setting))));
        final Random random = new Random(SEED);
        IntStream.range(0, MIXTURES)
                .forEach(i -> formers.add(Former.with(
                        settings.stream().filter(each -> random.nextInt(5) == 0).toList())));

        final ActorSystem<Void> system = PrintKeys.system("");
        try {
            KeySamples.kinds().forEach(kind -> check(system, kind, formers));
        } finally {
            system.terminate();
        }

        softly.assertAll();
        assertThat(spellings).isGreaterThan(300);
    }

    private <T> void check(final ActorSystem<?> system, final Kind<T> kind, final List<Former> formers) {
        final SerializedPayloads<T> codec = new SerializedPayloads<>(system, kind.type());
        for (int seed = 0; seed < KEYS; seed++) {
            final T key = kind.key(seed);
            final byte[] canonical = codec.encodeKey(key);
            final Set<ByteBuffer> seen = new HashSet<>(Set.of(ByteBuffer.wrap(canonical)));
            for (final Former former : formers) {
                for (final ObjectMapper unbound : former.unbound) {
                    final byte[] stored;
                    try {
                        stored = write(former, unbound, kind, key, canonical);
                        if (!seen.add(ByteBuffer.wrap(stored))
                                || !Arrays.equals(codec.encodeKey(codec.decode(stored)), canonical)) {
                            continue;
                        }
                    } catch (final IOException | RuntimeException neverStoredOrRead) {
                        continue;
                    }
                    spellings++;
                    softly.assertThatCode(
                                    () -> assertThat(codec.respell(stored)).isEqualTo(canonical))
                            .as("%s %d with %s", kind.name(), seed, former.settings)
                            .doesNotThrowAnyException();
                }
            }
        }
    }

    private static <T> byte[] write(
            final Former former, final ObjectMapper unbound, final Kind<T> kind, final T key, final byte[] canonical)
            throws IOException {
        if (canonical[0] != Envelope.KIND) {
            final byte[] cbor =
                    unbound.writerFor(unbound.constructType(kind.type().type())).writeValueAsBytes(key);
            return ByteBuffer.allocate(1 + cbor.length)
                    .put(canonical[0])
                    .put(cbor)
                    .array();
        }
        if (!(key instanceof KeySamples.AsCbor || key instanceof KeySamples.AsJson)) {
            return canonical;
        }
        final Envelope own = Envelope.read(ByteBuffer.wrap(canonical, 1, canonical.length - 1));
        final ObjectMapper mapper = key instanceof KeySamples.AsCbor ? former.cbor : former.json;
        return new Envelope(own.serializer(), own.manifest(), mapper.writeValueAsBytes(key)).toPayload();
    }
}
