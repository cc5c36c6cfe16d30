/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.ipc.core.tool;

import io.totemic.ipc.core.ClientError;
import io.totemic.protocol.ReloadResult;
import java.util.List;

/** What {@code corosync-cfgtool} prints after an action, and its exit status. */
public final class CfgOutcome {

    private CfgOutcome() {}

    /** The answer to a request for an action with this result. */
    public static ToolAnswer of(final CfgRequest action, final ClientError result) {
        if (result == ClientError.OK) {
            return ToolAnswer.of(action.announcement());
        }
        if (action instanceof CfgRequest.Kill) {
            return failed(action, "Could not kill node (error = CS_ERR_" + result + ")", 1);
        }
        if (action instanceof CfgRequest.ShutDown) {
            return failed(action, "Could not shutdown (error = " + result.number() + ")", 0);
        }
        final String wanted =
                action instanceof CfgRequest.Reload ? "reload configuration" : "reopen corosync logging files";
        return failed(action, "Could not " + wanted + ". Error CS_ERR_" + result, result.number());
    }

    /** The answer to a request for a reload: a failure is followed by its reasons, one a line. */
    public static ToolAnswer ofReload(final ReloadResult result) {
        final CfgRequest action = new CfgRequest.Reload();
        if (result instanceof ReloadResult.Made) {
            return ToolAnswer.of(action.announcement() + "Done\n");
        }
        final ToolAnswer failed = of(action, errorOf(result));
        final List<String> reasons = result instanceof ReloadResult.Refused refused
                ? refused.reasons()
                : List.of(((ReloadResult.TryAgain) result).why());
        return new ToolAnswer(failed.output(), failed.errors() + String.join("\n", reasons) + "\n", failed.status());
    }

    /** The error that stands for a result of a reload. */
    public static ClientError errorOf(final ReloadResult result) {
        if (result instanceof ReloadResult.Made) {
            return ClientError.OK;
        }
        return result instanceof ReloadResult.TryAgain ? ClientError.TRY_AGAIN : ClientError.INVALID_PARAM;
    }

    private static ToolAnswer failed(final CfgRequest action, final String failure, final int status) {
        return new ToolAnswer(action.announcement(), failure + "\n", status);
    }
}
