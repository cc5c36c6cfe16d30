/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.daemon.examination.Finding.Weight;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import java.util.List;

/** Takes what an examination finds. {@link Weight} says what each kind means. */
@FunctionalInterface
public interface Findings {

    void add(Finding finding);

    default void fine(final String topic, final String finding) {
        add(new Finding(Weight.FINE, topic, List.of(finding), "", ExitStatus.OK));
    }

    default void note(final String topic, final String finding) {
        add(new Finding(Weight.NOTE, topic, List.of(finding), "", ExitStatus.OK));
    }

    default void warning(final String topic, final String finding, final String remedy) {
        add(new Finding(Weight.WARNING, topic, List.of(finding), remedy, ExitStatus.OK));
    }

    default void obstacle(final String topic, final String finding, final String remedy) {
        add(new Finding(Weight.OBSTACLE, topic, List.of(finding), remedy, ExitStatus.OK));
    }

    /** A start prints only the failure, so that must tell enough. The doctor adds {@code remedy}. */
    default void refusal(final String topic, final StartFailure failure, final String remedy) {
        add(new Finding(Weight.REFUSAL, topic, failure.getMessage().lines().toList(), remedy, failure.exitStatus()));
    }
}
