/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.agent.isolated;

import io.totemic.simulation.seams.Seams;
import java.lang.reflect.Method;
import java.util.List;
import org.objectweb.asm.Type;

/**
 * A method that calls a seam.
 *
 * @param signature the beginning of the name and descriptor of the method
 * @param slots the local variables that are passed to the seam; 0 is {@code this}
 */
record Hook(String owner, String signature, Place place, String seam, Type type, List<Integer> slots) {

    /** Where in the method the seam is called. */
    enum Place {
        ENTRY,
        EXIT,
        /** Wherever the method returns an object, with that object. */
        RETURNED,
        /** Wherever the method has read the field {@code result}, with its value. */
        RESULT
    }

    static final String SEAMS = "io/totemic/simulation/seams/Seams";

    /** The methods of {@code owner} whose name and descriptor begin like this call the seam first. */
    static Hook entry(final String owner, final String signature, final String seam, final Integer... slots) {
        return new Hook(owner, signature, Place.ENTRY, seam, typeOf(seam, slots.length), List.of(slots));
    }

    static Hook exit(final String owner, final String signature, final String seam, final Integer... slots) {
        return new Hook(owner, signature, Place.EXIT, seam, typeOf(seam, slots.length), List.of(slots));
    }

    static Hook returned(final String owner, final String signature, final String seam) {
        return new Hook(owner, signature, Place.RETURNED, seam, typeOf(seam, 1), List.of());
    }

    static Hook look(final String owner, final String signature) {
        return new Hook(owner, signature, Place.RESULT, "look", typeOf("look", 1), List.of());
    }

    private static Type typeOf(final String seam, final int parameters) {
        for (final Method method : Seams.class.getMethods()) {
            if (method.getName().equals(seam) && method.getParameterCount() == parameters) {
                return Type.getType(method);
            }
        }
        throw new IllegalStateException("there is no seam " + seam);
    }
}
