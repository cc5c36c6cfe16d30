/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol;

import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A set of capabilities: those that a node supports, or those that all members of a ring support. Numbers without a
 * {@link Capability} in this build are preserved, because they belong to later builds.
 *
 * @param bits bit n is set if capability number n is in the set
 */
public record Capabilities(long bits) {

    /** Highest number of a capability. */
    public static final int NUMBER_MAX = Long.SIZE - 1;

    private static final String NO_NUMBERS = "none";

    /** The empty set, which is also assumed for a build that does not announce its capabilities. */
    public static final Capabilities NONE = new Capabilities(0);

    /** All numbers, those that are not assigned yet included. */
    public static final Capabilities ALL = new Capabilities(-1);

    /** The capabilities of this build. */
    public static final Capabilities OWN = ofThisBuild();

    private static Capabilities ofThisBuild() {
        Capabilities all = NONE;
        for (final Capability each : Capability.values()) {
            all = all.plus(each.number());
        }
        return all;
    }

    /**
     * Parses the output of {@link #toString}.
     *
     * @throws IllegalArgumentException if {@code text} has another format; the message states the expected one
     */
    public static Capabilities parse(final String text) {
        Capabilities parsed = NONE;
        if (!text.equals(NO_NUMBERS)) {
            for (final String number : text.split(",", -1)) {
                try {
                    parsed = parsed.plus(Integer.parseInt(number));
                } catch (final NumberFormatException noNumber) {
                    throw new IllegalArgumentException(
                            "capabilities are '" + text + "', must be numbers separated by commas, or none", noNumber);
                }
            }
        }
        return parsed;
    }

    /**
     * This set and capability {@code number}.
     *
     * @throws IllegalArgumentException if {@code number} is not 0 to {@link #NUMBER_MAX}
     */
    public Capabilities plus(final int number) {
        if (number < 0 || number > NUMBER_MAX) {
            throw new IllegalArgumentException("capability is " + number + ", must be 0.." + NUMBER_MAX);
        }
        return new Capabilities(bits | 1L << number);
    }

    /** The intersection. */
    public Capabilities and(final Capabilities others) {
        return new Capabilities(bits & others.bits);
    }

    /** The difference. */
    public Capabilities minus(final Capabilities others) {
        return new Capabilities(bits & ~others.bits);
    }

    /** Whether {@code capability} is in this set. */
    public boolean has(final Capability capability) {
        return (bits >>> capability.number() & 1) != 0;
    }

    /** Whether {@code others} is a subset of this set. */
    public boolean hasAll(final Capabilities others) {
        return others.minus(this).isEmpty();
    }

    public boolean isEmpty() {
        return bits == 0;
    }

    /** The capability numbers in ascending order. */
    public IntStream numbers() {
        return IntStream.rangeClosed(0, NUMBER_MAX).filter(number -> (bits >>> number & 1) != 0);
    }

    /** The capability numbers in ascending order, separated by commas; {@code none} for the empty set. */
    @Override
    public String toString() {
        return isEmpty() ? NO_NUMBERS : numbers().mapToObj(String::valueOf).collect(Collectors.joining(","));
    }

    /** The level of a ring that has these. */
    public Level level() {
        return has(Capability.RELEASE_0_7) ? Level.V0_7 : Level.V0_6;
    }
}
