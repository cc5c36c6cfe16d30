/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

/**
 * The objects with which typed JSON carries what JavaScript would change, or could not tell from a string. Source:
 * {@code docs/decisions/0135-values-in-other-languages.md}.
 */
final class Marks {
    /** Begins each mark. A field of the application that begins with it gets a second one. */
    static final String SIGN = "$";

    static final String INTEGER = "$integer";
    static final String DECIMAL = "$decimal";
    static final String DOUBLE = "$double";
    static final String BYTES = "$bytes";
    static final String UUID = "$uuid";

    /** Jackson stores a UUID as so many bytes, with nothing that would tell it from an array. */
    static final int UUID_BYTES = 16;

    /** Tells an array of that length from a UUID. Jackson reads past it. Source: RFC 8949, section 3.4.5.2. */
    static final int TAG_OF_BYTES = 22;

    private Marks() {}
}
