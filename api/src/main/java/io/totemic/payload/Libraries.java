/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

/** The libraries that a node always has, and that a client may lack. */
final class Libraries {
    static final boolean HAS_SCALA = has("scala.jdk.javaapi.CollectionConverters");
    static final boolean HAS_PEKKO = has("org.apache.pekko.actor.typed.ActorRef")
            && has("org.apache.pekko.serialization.jackson.PekkoJacksonModule");

    private Libraries() {}

    private static boolean has(final String className) {
        try {
            Class.forName(className, false, Libraries.class.getClassLoader());
            return true;
        } catch (final ClassNotFoundException | LinkageError absent) {
            return false;
        }
    }
}
