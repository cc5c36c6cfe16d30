/** {@code totemic doctor}: finds what would keep a node from running on this host. */
package io.totemic.daemon.doctor;
