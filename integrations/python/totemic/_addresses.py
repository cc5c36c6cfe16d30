# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""The addresses of a server's name."""

from __future__ import annotations

import ipaddress
import random
import socket
import threading

from ._base import NoThreadError, now, start_thread

# A name server that is down answers nothing for many seconds.
_FRESH_WITHIN = 0.2
_FIRST_WITHIN = 30.0


def is_loopback(host: str) -> bool:
    try:
        return ipaddress.ip_address(host).is_loopback
    except ValueError:
        return host == "localhost"


def is_strict(host: str) -> bool:
    """Whether TLS may name this host to the server. Java ends a handshake with a name such as shop_keeper."""
    return ":" in host or not any("_" in label or label.strip("-") != label for label in host.split("."))


class Addresses:
    """Looks a name up on a thread of its own. The last answer stays in use, because nodes seldom move."""

    def __init__(self, host: str) -> None:
        self.known: list[str] = []
        self._host = host
        self._changed = threading.Condition()
        self._is_looking = False
        self._asked = 0.0
        self._failure = ""
        self._turn = random.randrange(1 << 16)
        # The name server may be down just when the client has to move here.
        self._refresh()

    def in_turn(self) -> list[str]:
        """All addresses, each time beginning with another one. Raises OSError if none is known."""
        with self._changed:
            self._refresh()
            limit = _FRESH_WITHIN if self.known else _FIRST_WITHIN
            self._changed.wait_for(lambda: not self._is_looking, self._asked + limit - now())
            if not self.known:
                raise OSError(self.problem())
            self._turn += 1
            first = self._turn % len(self.known)
            return self.known[first:] + self.known[:first]

    def problem(self) -> str:
        """Why no address is known."""
        return f"its name cannot be resolved: {self._failure or 'the name server has not answered yet'}"

    def _refresh(self) -> None:
        with self._changed:
            if self._is_looking:
                return
            try:
                start_thread("names", self._look_up)
                self._is_looking, self._asked = True, now()
            except NoThreadError as refused:
                self._failure = str(refused)

    def _look_up(self) -> None:
        found, failure = [], ""
        try:
            found = sorted({str(each[4][0]) for each in socket.getaddrinfo(self._host, None, type=socket.SOCK_STREAM)})
        except (OSError, UnicodeError) as unknown:
            failure = str(unknown)
        with self._changed:
            self.known, self._failure, self._is_looking = found or self.known, failure, False
            self._changed.notify_all()
