/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.simulation.junit;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.TestTemplate;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * Runs a test of a simulated cluster once for each seed, each time with a new instance of the test class. The method
 * and any {@code @BeforeEach} method may have a parameter of type {@code SimulatedCluster}.
 *
 * <p>After each run the property checkers examine it. The first seed that fails ends the test. Its message says how
 * to replay it, and names the fewest faults with which the test still fails. The first seed is run twice, and both runs
 * must be identical. If the system property {@code totemic.seed} is set, only that seed is run.
 *
 * <p>A {@code @Timeout} that uses a separate thread makes the test fail.
 */
@Documented
@Target(ElementType.METHOD)
@Retention(RetentionPolicy.RUNTIME)
@TestTemplate
@Execution(ExecutionMode.SAME_THREAD)
@ExtendWith(SimulatedTestExtension.class)
public @interface SimulatedTest {

    /** Number of configured nodes, 1 to 64. */
    int nodes() default 3;

    /** Number of seeds to run. */
    int seeds() default 10;

    /** The first seed. */
    long from() default 1;

    /**
     * Keys of the {@code totem} section of corosync.conf, as {@code "token: 500"}. Keys of its {@code quorum} section
     * have the prefix {@code quorum.}, and {@code "votes.2: 3"} sets the votes of node 2. Other keys have the value in
     * the resource {@code totemic-simulation.properties}, or else the default of an embedded node.
     */
    String[] totem() default {};

    /**
     * Whether each node has its own actor system, in which {@code Totemic.get} finds it. This costs some milliseconds
     * for each start of a node.
     */
    boolean systemPerNode() default false;
}
