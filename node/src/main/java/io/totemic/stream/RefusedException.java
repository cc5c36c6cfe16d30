/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.stream;

import io.totemic.protocol.group.NotSentException;
import io.totemic.protocol.group.SendResult;

/** A message of a stream was refused. */
public final class RefusedException extends NotSentException {

    private static final long serialVersionUID = 1L;

    /** With the group and the result of the multicast. */
    public RefusedException(final String group, final SendResult result) {
        super("group " + group + " refused a message: " + result, result);
    }
}
