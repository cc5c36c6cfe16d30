/*
 * Copyright 2026 the Totemic authors.
 * SPDX-License-Identifier: Apache-2.0
 */
package io.totemic.cpg;

import io.totemic.protocol.group.MemberListener;

/**
 * A listener that receives a large message in parts as they arrive, so that its node does not have to hold the whole.
 * Each part is an event with a {@linkplain io.totemic.protocol.group.Payload#part part as its payload}. The message
 * counts as delivered with its last part. A first part replaces what has arrived of the sender's previous message.
 */
@FunctionalInterface
public interface PartListener extends MemberListener {}
