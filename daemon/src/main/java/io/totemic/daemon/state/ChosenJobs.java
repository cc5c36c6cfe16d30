/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.state;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.shell.EntryCommand;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The arguments that name jobs of a queue, and the requests that change them. */
final class ChosenJobs {

    @Parameters(index = "0", paramLabel = "QUEUE")
    private String queue;

    @Parameters(index = "1..*", paramLabel = "ID")
    private List<String> ids = new ArrayList<>();

    @Option(names = "--all-dead", description = "All dead jobs, in place of ids.")
    private boolean isAllDead;

    /** Returns the exit status. A job that is absent does not stop the others. */
    int change(final NodeClient node, final String route, final Consumer<String> onDone, final PrintWriter err)
            throws IOException {
        if (ids.isEmpty() != isAllDead) {
            err.println("totemic data: give either the ids of jobs or --all-dead");
            return ExitStatus.USAGE;
        }
        final String query = "queue=" + DataCommand.encode(queue);
        if (isAllDead) {
            node.forEach(
                    "dead-jobs",
                    "&" + query,
                    page -> page.forEach(job -> ids.add(job.path("id").asText())));
        }
        int status = ExitStatus.OK;
        for (final String id : ids) {
            try {
                node.send("POST", route + "?" + query + "&id=" + DataCommand.encode(id))
                        .close();
                onDone.accept(id);
            } catch (final NodeClient.Failure failure) {
                err.println("totemic data: job " + id + ": " + failure.getMessage());
                if (failure.status != HttpURLConnection.HTTP_CONFLICT) {
                    final boolean isUnknown = failure.status == NodeClient.Failure.UNANSWERED
                            || failure.status == HttpURLConnection.HTTP_GATEWAY_TIMEOUT;
                    return isUnknown ? EntryCommand.UNKNOWN : ExitStatus.FAILED;
                }
                status = EntryCommand.ABSENT;
            }
        }
        return status;
    }

    /** Removes as many jobs as wait at the beginning, so that it ends beside busy producers too. Returns how many. */
    static long purge(final NodeClient node, final String queue) throws IOException {
        long removed = 0;
        long wanted = Long.MAX_VALUE;
        while (removed < wanted) {
            try (InputStream body = node.send("POST", "purge-queue?queue=" + DataCommand.encode(queue))) {
                final JsonNode answer = new ObjectMapper().readTree(body);
                removed += answer.path("removed").asLong();
                wanted = Math.min(wanted, removed + answer.path("left").asLong());
            }
        }
        return removed;
    }
}
