/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.cmap.core.CmapChange;
import io.totemic.cmap.core.CmapTracker;
import io.totemic.cmap.core.CmapType;
import io.totemic.cmap.core.CmapValue;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Map;

/** The lines in which {@code corosync-cmapctl} prints keys and their changes. */
public final class CmapLine {

    private static final String BINARY = "bin)";

    private CmapLine() {}

    /** The line of a change. */
    public static String of(final CmapChange change, final CmapFormat format) {
        final String event = switch (change.event()) {
            case CmapTracker.ADD -> "create";
            case CmapTracker.DELETE -> "delete";
            default -> "modify";
        };
        final CmapValue value = change.value() == null ? change.oldValue() : change.value();
        if (format.isJson()) {
            final Map<String, Object> fields = JsonText.fields("event", event);
            fields.putAll(fields(change.key(), value));
            return JsonText.of(fields) + "\n";
        }
        return event + "> " + of(change.key(), value, format);
    }

    /** The line of a key. */
    static String of(final String key, final CmapValue value, final CmapFormat format) {
        final String text = value.type() != CmapType.BINARY
                ? text(value)
                // The parenthesis is part of what Corosync prints for binary values with -q.
                : BINARY + (format.isBinary() ? " = " + PrintableText.of(value.bytes()) : "");
        if (format.isQuiet()) {
            return text + "\n";
        }
        return key + " (" + (value.type() == CmapType.BINARY ? "" : nameOf(value.type()) + ") = ") + text + "\n";
    }

    /** The key as an object in JSON, with a number where the value is one. */
    static Map<String, Object> fields(final String key, final CmapValue value) {
        return JsonText.fields("key", key, "type", nameOf(value.type()), "value", jsonValue(value));
    }

    private static Object jsonValue(final CmapValue value) {
        return switch (value.type()) {
            case BINARY -> HexFormat.of().formatHex(value.bytes());
            case STRING -> value.text();
            // Texts such as nan are no numbers in JSON.
            case FLOAT, DOUBLE -> Double.isFinite(number(value)) ? number(value) : text(value);
            default -> new JsonText.Digits(value.text());
        };
    }

    static String nameOf(final CmapType type) {
        return switch (type) {
            case FLOAT -> "flt";
            case DOUBLE -> "dbl";
            case STRING -> "str";
            case BINARY -> "bin";
            default -> type.name().toLowerCase(Locale.ROOT);
        };
    }

    /** The value as C prints it. */
    private static String text(final CmapValue value) {
        if (value.type() != CmapType.FLOAT && value.type() != CmapType.DOUBLE) {
            return value.text();
        }
        final double number = number(value);
        if (Double.isInfinite(number)) {
            return number < 0 ? "-inf" : "inf";
        }
        return Double.isNaN(number) ? "nan" : String.format(Locale.ROOT, "%f", number);
    }

    private static double number(final CmapValue value) {
        return value.type() == CmapType.FLOAT ? Float.parseFloat(value.text()) : Double.parseDouble(value.text());
    }
}
