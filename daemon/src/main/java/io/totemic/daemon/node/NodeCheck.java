/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.node;

import io.totemic.daemon.examination.Examination;
import io.totemic.daemon.examination.Finding;
import io.totemic.daemon.examination.Findings;
import io.totemic.daemon.examination.PathExamination;
import io.totemic.daemon.examination.Report;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.protocol.Shown;
import java.io.PrintWriter;
import java.util.Optional;

/** Says what this start would find, without starting or writing anything. */
record NodeCheck(NodeStart start) {

    /**
     * Prints remarks and the result to {@code out}, and refusals to {@code err}. Returns the exit status that a start
     * would have.
     */
    int run(final PrintWriter out, final PrintWriter err) {
        final Report report = new Report();
        final Findings findings = finding -> add(finding, report);
        final Optional<Examination.Node> node = start.examination().inAdvance(start.nodeId(), findings);
        start.examineTrace(findings);
        report.remarks().forEach(remark -> out.println(Shown.text(remark.sentence())));
        out.flush();
        try {
            report.requireNoRefusal();
        } catch (final StartFailure refused) {
            err.println(refused.getMessage());
            err.flush();
            return refused.exitStatus();
        }
        out.println(start.configFile() + ": can be started as node "
                + node.orElseThrow().self() + " of "
                + node.orElseThrow().edition().config().nodeList().nodes().size());
        out.flush();
        return ExitStatus.OK;
    }

    /** Any other user may be checking a file that root will start. */
    private static void add(final Finding finding, final Report report) {
        if (finding.weight() == Finding.Weight.REFUSAL
                && PathExamination.TOPICS.contains(finding.topic())
                && !TrustedPath.isRoot()) {
            report.note(
                    finding.topic(),
                    "If this user starts the node, " + finding.lines().getFirst());
        } else {
            report.add(finding);
        }
    }
}
