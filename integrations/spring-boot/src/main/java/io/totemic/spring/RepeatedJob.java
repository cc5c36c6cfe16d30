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
 * Runs a method of a bean on one instance of the application whenever it is due. A run that fails is tried again, and
 * one that was missed is made up for. The method has no parameter, or a {@code Job<String>}.
 *
 * <pre>
 * &#64;RepeatedJob(cron = "0 0 2 * * *", zone = "Europe/Berlin")
 * void report() { ... }
 * </pre>
 *
 * <p>While no running instance declares the job, it is suspended. It is removed when a run has waited for a week. All
 * texts may contain placeholders and expressions.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface RepeatedJob {

    /** Six fields as for {@code @Scheduled}, or five as in a crontab. A dash turns the job off. */
    String cron() default "";

    /** The time zone of {@link #cron}; by default UTC, whatever the zones of the instances are. */
    String zone() default "";

    /** A fixed rate instead of {@link #cron}, such as {@code 10s} or {@code PT1H}. */
    String every() default "";

    /** The id of the job; by default the simple name of the class, a dot, and the name of the method. */
    String id() default "";
}
