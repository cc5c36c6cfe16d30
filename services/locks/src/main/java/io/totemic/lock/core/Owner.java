/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.lock.core;

import io.totemic.protocol.group.GroupMember;

/**
 * An actor that holds a lock or waits for it.
 *
 * @param replica the replica on its node
 * @param requestNumber number of its request, counted from the start of that replica
 */
public record Owner(GroupMember replica, long requestNumber) {}
