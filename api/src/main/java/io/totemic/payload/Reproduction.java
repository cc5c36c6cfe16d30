/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import static com.fasterxml.jackson.databind.SerializationFeature.WRAP_ROOT_VALUE;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_CHAR_ARRAYS_AS_JSON_ARRAYS;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_DATES_AS_TIMESTAMPS;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_DATES_WITH_CONTEXT_TIME_ZONE;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_DATES_WITH_ZONE_ID;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_DATE_KEYS_AS_TIMESTAMPS;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_ENUMS_USING_INDEX;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_ENUMS_USING_TO_STRING;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_ENUM_KEYS_USING_INDEX;
import static com.fasterxml.jackson.databind.SerializationFeature.WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.io.NumberOutput;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectWriter;
import io.totemic.payload.Written.Kind;
import io.totemic.payload.Written.Name;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Proves that reading a stored key has lost nothing: the key that was read must reproduce every name and value of the
 * stored one. Otherwise two stored keys could be read as one, for example after a release has dropped a field.
 *
 * <p>The settings that wrote the stored key are unknown. So the key is written in a few variants, which together have
 * each form of a date, a constant or a number, and each stored value must be in one of them. Source:
 * {@code docs/decisions/0097-other-spellings-of-keys.md}.
 */
final class Reproduction {
    /** They differ only in how they write single values, so their properties and elements have the same places. */
    private static final List<UnaryOperator<ObjectWriter>> VARIANTS = List.of(
            writer -> writer,
            writer -> asNumbers(writer)
                    .with(WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS)
                    .with(WRITE_ENUMS_USING_INDEX, WRITE_ENUM_KEYS_USING_INDEX, WRITE_CHAR_ARRAYS_AS_JSON_ARRAYS),
            writer -> asNumbers(writer).without(WRITE_DATE_TIMESTAMPS_AS_NANOSECONDS),
            writer -> asText(writer).with(WRITE_ENUMS_USING_TO_STRING, WRITE_DATES_WITH_ZONE_ID),
            writer -> asText(writer)
                    .without(WRITE_ENUMS_USING_TO_STRING, WRITE_DATES_WITH_ZONE_ID, WRITE_DATES_WITH_CONTEXT_TIME_ZONE),
            writer -> writer.with(JsonGenerator.Feature.WRITE_BIGDECIMAL_AS_PLAIN));

    private static final Pattern SEPARATORS = Pattern.compile("[_.-]");

    /** Before Java 19, some doubles were printed with 16 to 18 digits where fewer suffice, and floats with 8 or 9. */
    private static final Pattern LONG_DOUBLE = Pattern.compile("-?\\d\\.\\d{15,17}E-?\\d{1,3}");

    private static final Pattern LONG_FLOAT = Pattern.compile("-?\\d\\.\\d{7,8}E-?\\d{1,2}");

    private Reproduction() {}

    private static ObjectWriter asNumbers(final ObjectWriter writer) {
        return writer.with(WRITE_DATES_AS_TIMESTAMPS, WRITE_DATE_KEYS_AS_TIMESTAMPS, WRITE_DURATIONS_AS_TIMESTAMPS);
    }

    private static ObjectWriter asText(final ObjectWriter writer) {
        return writer.without(WRITE_DATES_AS_TIMESTAMPS, WRITE_DATE_KEYS_AS_TIMESTAMPS, WRITE_DURATIONS_AS_TIMESTAMPS)
                .without(WRITE_ENUMS_USING_INDEX, WRITE_ENUM_KEYS_USING_INDEX, WRITE_CHAR_ARRAYS_AS_JSON_ARRAYS);
    }

    /** Whether this mapper, with some settings, writes all of {@code stored} for the key. */
    static boolean succeeds(final Written stored, final Object key, final ObjectMapper mapper, final JavaType type) {
        final ObjectWriter writer =
                Mappers.writerOf(mapper, type).without(WRAP_ROOT_VALUE, WRITE_SINGLE_ELEM_ARRAYS_UNWRAPPED);
        final boolean mayBeWrapped = stored.kind() == Kind.OBJECT
                && stored.children().size() == 1
                && stored.children()
                        .get(0)
                        .name()
                        .text()
                        .equals(mapper.getSerializationConfig()
                                .findRootName(type)
                                .getSimpleName());
        final List<Written> variants = new ArrayList<>();
        for (final UnaryOperator<ObjectWriter> variant : VARIANTS) {
            try {
                variants.add(Written.of(variant.apply(writer), key));
            } catch (final IOException | RuntimeException neverStoredSo) {
                continue;
            }
            if (isIn(stored, variants)
                    || (mayBeWrapped && isIn(stored.children().get(0), variants))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isIn(final Written stored, final List<Written> variants) {
        final List<Written> single =
                only(variants, each -> each.isArray() && each.children().size() == 1);
        if (!single.isEmpty() && isIn(stored, childrenAt(single, 0))) {
            return true;
        }
        final int size = stored.children().size();
        if (stored.isArray()) {
            final List<Written> arrays =
                    only(variants, each -> each.isArray() && each.children().size() == size);
            return !arrays.isEmpty() && hasElements(stored, arrays);
        }
        if (stored.kind() == Kind.OBJECT) {
            final List<Written> objects = only(variants, each -> each.kind() == Kind.OBJECT);
            return !objects.isEmpty() && hasProperties(stored, objects);
        }
        return variants.stream().anyMatch(each -> isSameScalar(stored, each));
    }

    private static boolean hasElements(final Written stored, final List<Written> arrays) {
        final List<Written> elements = stored.children();
        return arrays.get(0).kind() == Kind.SET
                ? Matching.isComplete(elements, placesOf(arrays), Reproduction::isIn)
                : IntStream.range(0, elements.size()).allMatch(i -> isIn(elements.get(i), childrenAt(arrays, i)));
    }

    /** A declared property may be missing in the stored key, because settings leave out nulls and defaults. */
    private static boolean hasProperties(final Written stored, final List<Written> objects) {
        final List<List<Written>> places = placesOf(objects);
        // Exact names first, so that another spelling does not take their place.
        final List<Written> renamed = pairOff(
                stored.children(),
                places,
                (property, place) -> place.stream()
                                .anyMatch(each -> each.name()
                                        .text()
                                        .equals(property.name().text()))
                        && isIn(property, place));
        return pairOff(
                                renamed,
                                places,
                                (property, place) ->
                                        place.stream().anyMatch(each -> isOtherSpelling(property.name(), each.name()))
                                                && isIn(property, place))
                        .isEmpty()
                && places.stream().allMatch(place -> place.get(0).name().isDeclared());
    }

    /** Removes a fitting place for each stored value, and returns the values that have found none. */
    private static List<Written> pairOff(
            final List<Written> stored,
            final List<List<Written>> places,
            final BiPredicate<Written, List<Written>> fits) {
        final List<Written> left = new ArrayList<>();
        for (final Written value : stored) {
            IntStream.range(0, places.size())
                    .filter(i -> fits.test(value, places.get(i)))
                    .findFirst()
                    .ifPresentOrElse(places::remove, () -> left.add(value));
        }
        return left;
    }

    /** For each property or element, its variants. */
    private static List<List<Written>> placesOf(final List<Written> containers) {
        final int size = containers.get(0).children().size();
        final List<Written> alike = only(containers, each -> each.children().size() == size);
        return new ArrayList<>(
                IntStream.range(0, size).mapToObj(i -> childrenAt(alike, i)).toList());
    }

    private static List<Written> childrenAt(final List<Written> containers, final int index) {
        return containers.stream().map(each -> each.children().get(index)).toList();
    }

    private static List<Written> only(final List<Written> variants, final Predicate<Written> test) {
        return variants.stream().filter(test).toList();
    }

    private static boolean isOtherSpelling(final Name stored, final Name written) {
        return written.isDeclared()
                ? lettersOf(stored).equals(lettersOf(written))
                : hasFormerDigits(stored.text(), written.text());
    }

    private static String lettersOf(final Name name) {
        return SEPARATORS.matcher(name.text()).replaceAll("").toLowerCase(Locale.ROOT);
    }

    private static boolean isSameScalar(final Written stored, final Written written) {
        final boolean isText = stored.kind() == Kind.TEXT;
        final boolean hasSameText = stored.text().equals(written.text());
        return switch (written.kind()) {
            case OBJECT, LIST, SET -> false;
            case TEXT, BYTES, LITERAL -> hasSameText && stored.kind() == written.kind();
            case CONSTANT ->
                isText && (hasSameText || stored.text().equals(written.text().toLowerCase(Locale.ROOT)));
            case NUMBER -> hasSameText && (isText || stored.kind() == Kind.NUMBER);
            case PRINTED_NUMBER ->
                (isText || stored.kind() == Kind.PRINTED_NUMBER)
                        && (hasSameText || hasFormerDigits(stored.text(), written.text()));
        };
    }

    private static boolean hasFormerDigits(final String stored, final String written) {
        return (LONG_DOUBLE.matcher(stored).matches()
                        && written.equals(NumberOutput.toString(Double.parseDouble(stored), true)))
                || (LONG_FLOAT.matcher(stored).matches()
                        && written.equals(NumberOutput.toString(Float.parseFloat(stored), true)));
    }
}
