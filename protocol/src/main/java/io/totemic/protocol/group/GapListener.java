/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.protocol.group;

import io.totemic.annotation.InternalApi;

/**
 * A listener that is told where a transitional configuration skips a missing frame. The mark is an empty message from
 * its own member, which therefore must send no empty messages. Other listeners see no such mark.
 */
@InternalApi
@FunctionalInterface
public interface GapListener extends MemberListener {}
