/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.daemon.examination;

import io.totemic.config.WrittenKeys;
import io.totemic.daemon.host.TrustedPath;
import io.totemic.daemon.process.ExitStatus;
import io.totemic.daemon.process.StartFailure;
import io.totemic.ipc.CorosyncClients;
import java.util.Map;
import java.util.Optional;

/**
 * Whether a node serves programs that use Corosync's client libraries.
 *
 * @param wanted the setting: yes, no or auto
 */
public record ClientExamination(String wanted) {
    private static final String KEY = "totemic.corosync_clients";

    /** For a file with these keys. */
    public static ClientExamination of(final Map<String, WrittenKeys.Value> keys) {
        return new ClientExamination(keys.containsKey(KEY) ? keys.get(KEY).text() : "auto");
    }

    /** Whether a service is there for these programs, and so must not run without them. */
    public boolean isDutyOfService() {
        return wanted.equals("yes") || (!wanted.equals("no") && TrustedPath.isRoot());
    }

    /** Why they are not served; empty if they can be. */
    public Optional<String> hindrance() {
        if (wanted.equals("no")) {
            return Optional.of(KEY + " is no");
        }
        return CorosyncClients.missing()
                .or(() -> wanted.equals("yes") || CorosyncClients.isPrivileged()
                        ? Optional.empty()
                        : Optional.of("the node does not run as root, and " + KEY + " is not yes"));
    }

    /** Ends the start of a service. */
    public static StartFailure failure(final String hindrance) {
        return new StartFailure(
                ExitStatus.FATAL,
                "The service cannot serve Corosync's clients: " + hindrance + ". To run without them, set " + KEY
                        + " to no");
    }
}
