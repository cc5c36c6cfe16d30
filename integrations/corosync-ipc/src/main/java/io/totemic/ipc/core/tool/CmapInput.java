/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.cmap.core.CmapType;
import io.totemic.cmap.core.CmapValue;
import java.util.HexFormat;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value that {@code corosync-cmapctl} sets. Like {@code sscanf} in C, it ignores what follows a number.
 *
 * @param value null if it is not valid for its type, or if there is a {@code mistake}
 * @param mistake what is wrong with the type or the number; empty if nothing is
 */
public record CmapInput(CmapValue value, String mistake) {

    private static final Map<String, CmapType> INTEGERS = Stream.of(CmapType.values())
            .filter(CmapType::isInteger)
            .collect(Collectors.toMap(CmapLine::nameOf, type -> type));

    /** The value of {@code type} in {@code text}. */
    public static CmapInput of(final String type, final String text) {
        if (INTEGERS.containsKey(type)) {
            return integer(type, text);
        }
        return switch (type) {
            case "flt", "dbl" -> real(type, text);
            case "str" -> new CmapInput(CmapValue.string(text), "");
            case ToolProtocol.HEXADECIMAL -> binary(text);
            default -> mistake("Unknown type " + type);
        };
    }

    private static CmapInput integer(final String type, final String text) {
        final String digits = Numbers.integerIn(text);
        if (digits.isEmpty()) {
            return mistake(text + " is not valid " + type + " type value");
        }
        final CmapType wanted = INTEGERS.get(type);
        if (wanted == CmapType.U64) {
            return new CmapInput(CmapValue.u64(unsigned(digits)), "");
        }
        final long number = signed(digits);
        final CmapValue value = CmapValue.integer(wanted, number);
        return value.integer() == number
                ? new CmapInput(value, "")
                : mistake(text + " is not valid " + type + " integer");
    }

    /** The number, or the limit if it is too large, as in C. */
    private static long signed(final String digits) {
        try {
            return Long.parseLong(digits);
        } catch (final NumberFormatException tooLarge) {
            return digits.startsWith("-") ? Long.MIN_VALUE : Long.MAX_VALUE;
        }
    }

    /** The same for 64 bits without a sign, where C negates the number after a minus sign. */
    private static long unsigned(final String digits) {
        final boolean isNegative = digits.startsWith("-");
        try {
            final long number = Long.parseUnsignedLong(isNegative ? digits.substring(1) : digits);
            return isNegative ? -number : number;
        } catch (final NumberFormatException tooLarge) {
            return -1;
        }
    }

    private static CmapInput real(final String type, final String text) {
        final String number = Numbers.realIn(text);
        if (number.isEmpty()) {
            return mistake(text + " is not valid " + type + " type value");
        }
        return new CmapInput(
                type.equals("flt")
                        ? CmapValue.real(Float.parseFloat(number))
                        : CmapValue.real(Double.parseDouble(number)),
                "");
    }

    private static CmapInput binary(final String text) {
        try {
            return new CmapInput(CmapValue.of(CmapType.BINARY, HexFormat.of().parseHex(text)), "");
        } catch (final IllegalArgumentException noDigits) {
            return mistake(text + " is not valid " + ToolProtocol.HEXADECIMAL + " type value");
        }
    }

    private static CmapInput mistake(final String mistake) {
        return new CmapInput(null, mistake + "\n");
    }
}
