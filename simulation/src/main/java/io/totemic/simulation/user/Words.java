/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.user;

import io.totemic.map.data.Bytes;
import io.totemic.payload.PayloadJson;
import io.totemic.protocol.Shown;
import io.totemic.replicated.Place;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** The user's keys, values and commands as a timeline shows them: short, and the same in each run of a seed. */
final class Words {

    private static final int LENGTH_MAX = 120;

    /** A line does not keep a longer value in memory. */
    private static final int KEPT_BYTES_MAX = 2_048;

    private static final Pattern PLACE = Pattern.compile(
            "\\{\"life\":(\\d{1,18}),\"index\":(\\d{1,18})}|\\{\"index\":(\\d{1,18}),\"life\":(\\d{1,18})}");

    /** What {@code Object.toString} and lambdas add. */
    private static final Pattern IDENTITY = Pattern.compile("(?<=[\\w;])@\\p{XDigit}{5,8}\\b(?!\\.)|/0x\\p{XDigit}+");

    private static final Pattern PLAIN_ID = Pattern.compile("[\\w:/.-]+");

    private Words() {}

    static String text(final String text) {
        return Shown.literal(shortened(text));
    }

    /** The id of a job, in quotes only if it needs them. */
    static String id(final String id) {
        return PLAIN_ID.matcher(id).matches() ? id : text(id);
    }

    /** Decodes nothing until the text is wanted. */
    static Supplier<String> later(final Bytes value) {
        final int length = value.length();
        return length > KEPT_BYTES_MAX ? () -> length + " bytes" : () -> of(value);
    }

    /** JSON if Totemic has encoded the value, and else text or hexadecimal digits. */
    static String of(final Bytes value) {
        return PayloadJson.toText(value.content(), false)
                .map(Words::withPlaces)
                .map(Words::shortened)
                .orElseGet(() -> {
                    final String text = new String(value.content(), StandardCharsets.UTF_8);
                    return Shown.isText(text) && text.indexOf(0xFFFD) < 0
                            ? text(text)
                            : shortened("0x" + HexFormat.of().formatHex(value.content()));
                });
    }

    /** A stored offset or token reads like the event or grant that it is from. */
    private static String withPlaces(final String json) {
        return PLACE.matcher(json).replaceAll(place -> {
            final boolean isLifeFirst = place.group(1) != null;
            return new Place(
                            Long.parseLong(place.group(isLifeFirst ? 1 : 4)),
                            Long.parseLong(place.group(isLifeFirst ? 2 : 3)))
                    .toString();
        });
    }

    /** A command or result of the user's state machine. */
    static String ofObject(final Object value) {
        try {
            return shortened(IDENTITY.matcher(String.valueOf(value)).replaceAll(""));
        } catch (final RuntimeException | StackOverflowError ofToString) {
            return value.getClass().getName();
        }
    }

    private static String shortened(final String text) {
        return text.length() <= LENGTH_MAX ? text : Shown.beginning(text, LENGTH_MAX) + "...";
    }
}
