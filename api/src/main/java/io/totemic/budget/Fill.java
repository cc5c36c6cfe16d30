/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.budget;

import io.totemic.annotation.InternalApi;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** When something with a limit counts as nearly full, and how that is said. */
@InternalApi
public final class Fill {

    /** The name of the setting. */
    public static final String SETTING = "totemic.replicas.budget";

    private static final long KIBIBYTE = 1024;
    private static final long MEBIBYTE = 1024 * KIBIBYTE;
    private static final int WARNING_PERCENT = 80;

    /** Lower than the warning, so that a size that hovers there does not fill the log. */
    private static final int ALL_CLEAR_PERCENT = 70;

    private Fill() {}

    /** Whether operators are warned. */
    public static boolean isNearlyFull(final long bytes, final long limitBytes) {
        return limitBytes > 0 && 100 * bytes >= WARNING_PERCENT * limitBytes;
    }

    public static boolean hasRoomAgain(final long bytes, final long limitBytes) {
        return 100 * bytes < ALL_CLEAR_PERCENT * limitBytes;
    }

    /** Such as "51.5 of 64 MiB". */
    public static String of(final long bytes, final long limitBytes) {
        return inUnit(bytes, unitOf(limitBytes)) + " of " + of(limitBytes);
    }

    /** Such as "64 MiB". */
    public static String of(final long bytes) {
        return inUnit(bytes, unitOf(bytes)) + (unitOf(bytes) == MEBIBYTE ? " MiB" : " KiB");
    }

    private static long unitOf(final long bytes) {
        return bytes < MEBIBYTE ? KIBIBYTE : MEBIBYTE;
    }

    private static String inUnit(final long bytes, final long unit) {
        return BigDecimal.valueOf(bytes)
                .divide(BigDecimal.valueOf(unit), 1, RoundingMode.HALF_UP)
                .stripTrailingZeros()
                .toPlainString();
    }
}
