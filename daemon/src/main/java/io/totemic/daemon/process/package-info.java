/** What all commands share: exit statuses, signals, and the start of another JVM. */
package io.totemic.daemon.process;
