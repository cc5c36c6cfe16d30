/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.spring;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.springframework.aot.hint.annotation.Reflective;

/**
 * Has a method of a bean called with the events of a topic, one at a time, on each instance. Its one parameter is the
 * value of the event, a {@code TopicEvent.Published} of that type, or a {@code TopicEvent} to hear of gaps too. If it
 * throws anything but a {@code DoNotRetryException}, it gets the same event again.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface TopicSubscriber {

    /** The name of the topic. May contain placeholders and expressions. */
    String value();

    /** Only events whose keys begin with this. May contain placeholders and expressions. */
    String prefix() default "";

    /** Whether to begin with the oldest event that the topic retains, and not with the next one. */
    boolean fromOldest() default false;
}
