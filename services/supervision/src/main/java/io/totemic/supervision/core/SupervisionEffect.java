/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.supervision.core;

/** What {@link Supervision} requests. */
public sealed interface SupervisionEffect {

    /** Start the command. */
    record Start() implements SupervisionEffect {}

    /** Send SIGTERM to all processes of the command. */
    record Warn() implements SupervisionEffect {}

    /** Send SIGKILL to all processes of the command. */
    record Kill() implements SupervisionEffect {}

    /** Run the probe. */
    record Probe() implements SupervisionEffect {}

    /** Ask the node for its quorum. */
    record AskNode() implements SupervisionEffect {}

    /** Tell the operator. */
    record Log(String line) implements SupervisionEffect {}

    /** End with this status, which is that of the command; 0 if a signal has ended the supervisor. */
    record End(int status) implements SupervisionEffect {}

    /** End, because the command has failed and may not be restarted. */
    record GiveUp() implements SupervisionEffect {}
}
