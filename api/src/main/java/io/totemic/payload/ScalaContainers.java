/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.payload;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import scala.jdk.javaapi.CollectionConverters;

/**
 * Opens the containers of Scala for {@link Likeness}. Their own {@code equals} takes {@code 5L} for {@code 5}, and
 * Scala compiles a type argument such as {@code Long} to {@code Object}, so Jackson cannot know it. Needs Scala.
 */
final class ScalaContainers {

    static final String REMEDY = " (Scala erases primitive type arguments: use java.lang.Long and the like there, or"
            + " name the class with @JsonDeserialize and its contentAs or keyAs)";

    private ScalaContainers() {}

    /** The content as a collection or a map of Java; null if the value is no container. */
    static Object contentOf(final Object value) {
        if (value instanceof scala.collection.Map<?, ?> map) {
            return CollectionConverters.asJava(map);
        }
        if (value instanceof scala.collection.Set<?> set) {
            return CollectionConverters.asJava(set);
        }
        if (value instanceof scala.collection.Iterable<?> iterable) {
            return CollectionConverters.asJavaCollection(iterable);
        }
        if (value instanceof scala.Product product && value.getClass().getName().startsWith("scala.")) {
            // An option, a tuple or an either. The prefix tells Left from Right.
            final List<Object> parts = new ArrayList<>(List.of(product.productPrefix()));
            IntStream.range(0, product.productArity()).forEach(index -> parts.add(product.productElement(index)));
            return parts;
        }
        return null;
    }
}
