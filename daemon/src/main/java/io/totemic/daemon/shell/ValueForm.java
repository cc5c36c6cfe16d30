/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.shell;

import io.totemic.payload.PayloadJson;
import io.totemic.payload.PlainPayloads;
import java.io.IOException;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.Stream;

/** How the values of a map are stored, so that a script writes one that the readers of the map can decode. */
enum ValueForm {
    STRING("strings"),
    LONG("whole numbers"),
    INTEGER("whole numbers of 32 bits"),
    BOOLEAN("true or false"),
    NUMBER("numbers"),
    OBJECT("JSON objects"),
    LIST("JSON arrays"),
    UUID("UUIDs"),
    JSON_STRING("enum constants or times"),
    BYTES("bytes");

    private final String description;

    ValueForm(final String description) {
        this.description = description;
    }

    static ValueForm of(final byte[] payload) {
        final Object primitive = PlainPayloads.toPrimitive(payload).orElse(null);
        if (primitive instanceof String) {
            return STRING;
        } else if (primitive instanceof Number) {
            return primitive instanceof Long ? LONG : INTEGER;
        } else if (primitive instanceof Boolean) {
            return BOOLEAN;
        } else if (PayloadJson.toUuid(payload).isPresent()) {
            return UUID;
        } else if (!PayloadJson.isJson(payload)) {
            return BYTES;
        }
        return switch (Values.toJson(payload, false).charAt(0)) {
            case '{' -> OBJECT;
            case '[' -> LIST;
            case '"' -> JSON_STRING;
            case 't', 'f' -> BOOLEAN;
            default -> NUMBER;
        };
    }

    /** The form that these values share. A string if they share none, or if there are no values. */
    static ValueForm commonTo(final Stream<byte[]> payloads) {
        final Set<ValueForm> forms = EnumSet.noneOf(ValueForm.class);
        payloads.map(ValueForm::of).forEach(forms::add);
        // A script that writes JSON into a map of longs leaves numbers of another form.
        final boolean areNumbers = EnumSet.of(LONG, INTEGER, NUMBER).containsAll(forms);
        return forms.size() == 1 || (areNumbers && !forms.isEmpty())
                ? forms.iterator().next()
                : STRING;
    }

    /** Throws {@link IllegalArgumentException} if the text is no value of this form. */
    byte[] payloadOf(final String text) throws IOException {
        try {
            final byte[] payload = switch (this) {
                case STRING, BYTES -> PlainPayloads.ofPrimitive(text);
                case LONG -> PlainPayloads.ofPrimitive(Long.parseLong(text.strip()));
                case INTEGER -> PlainPayloads.ofPrimitive(Integer.parseInt(text.strip()));
                case BOOLEAN, NUMBER, OBJECT, LIST -> Values.ofJson(text, false);
                case UUID -> Values.ofJson("{\"$uuid\":" + quoted(text.strip()) + "}", true);
                case JSON_STRING -> Values.ofJson(quoted(text.strip()), false);
            };
            if (of(payload) == this) {
                return this == BOOLEAN ? PlainPayloads.ofPrimitive(Boolean.valueOf(text.strip())) : payload;
            }
        } catch (final IllegalArgumentException noSuchValue) {
            throw misfit(noSuchValue);
        }
        throw misfit(null);
    }

    private static String quoted(final String text) {
        return Values.toJson(PlainPayloads.ofPrimitive(text), false);
    }

    private IllegalArgumentException misfit(final Exception cause) {
        return new IllegalArgumentException(
                "the value does not fit the map. Judging by one entry, that holds " + description
                        + ", so its readers could not decode it."
                        + " If the map is to hold several types, say which one this is with --string or --json",
                cause);
    }
}
