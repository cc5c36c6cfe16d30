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
 * Makes a method of a bean the handler of a work queue. Its one parameter is the value of the job, or a {@code Job} of
 * that type. Returning acknowledges the job, and the method may take as long as it needs.
 *
 * <pre>
 * &#64;JobListener("mails")
 * void send(Mail mail) { smtp.send(mail); }
 * </pre>
 *
 * <p>The properties below {@code totemic.queues.mails} set its slots and its retries.
 */
@Documented
@Reflective
@Retention(RetentionPolicy.RUNTIME)
@Target({ElementType.METHOD, ElementType.ANNOTATION_TYPE})
public @interface JobListener {

    /** The name of the queue. May contain placeholders and expressions. */
    String value();
}
