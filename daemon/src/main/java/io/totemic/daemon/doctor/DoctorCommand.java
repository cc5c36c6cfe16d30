/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.doctor;

import io.totemic.daemon.examination.Examination;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.node.NodeStart;
import io.totemic.management.ManagementSettings;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Checks whether this host can run Totemic in the place of Corosync, while either of them runs or none. */
@Command(
        name = "doctor",
        mixinStandardHelpOptions = true,
        description = "Check this host before it switches from Corosync or gets a new file; changes nothing.",
        exitCodeListHeading = "%nExit status:%n",
        exitCodeList = {"0:no obstacle was found", "1:there are obstacles"})
public final class DoctorCommand implements Callable<Integer> {
    @CommandLine.Spec
    private CommandLine.Model.CommandSpec specification;

    @Option(
            names = {"--config", "-c"},
            paramLabel = "FILE",
            defaultValue = "/etc/corosync/corosync.conf",
            description = "Configuration file; ${DEFAULT-VALUE} by default.")
    private Path configFile;

    @Option(
            names = "--node-id",
            paramLabel = "N",
            description = "Id of this node in the nodelist; by default, the one with an address of this host.")
    private Long nodeId;

    @Option(
            names = "--http",
            paramLabel = "HOST:PORT",
            defaultValue = NodeStart.DEFAULT_HTTP,
            description = "Address that the HTTP server will have; ${DEFAULT-VALUE} by default.")
    private String http;

    @Option(
            names = "--no-service",
            description = "The node will run without --service, as it usually does in a container.")
    private boolean isPlain;

    @Override
    public Integer call() throws InterruptedException {
        final ManagementSettings server;
        try {
            server = ManagementSettings.parse(http);
        } catch (final IllegalArgumentException mistake) {
            throw new CommandLine.ParameterException(specification.commandLine(), mistake.getMessage());
        }
        final Diagnosis diagnosis = new Diagnosis(specification.commandLine().getOut());
        if (!TrustedPath.isRoot()) {
            diagnosis.warning("user", "only root sees what the service will see", "run this command as root");
        }
        final Path root = Path.of("/");
        final StartTrial trial = new StartTrial(diagnosis, configFile, new HostProcesses(root));
        new Examination(configFile, server.access(), !isPlain)
                .inAdvance(nodeId, diagnosis)
                .ifPresent(trial::examine);
        trial.examineHttp(server);
        final NeighbourExamination neighbours = new NeighbourExamination(diagnosis, root);
        neighbours.examineServiceOptions();
        neighbours.examineNeighbours();
        new ResourceExamination(diagnosis, root).examine();
        return diagnosis.conclude();
    }
}
