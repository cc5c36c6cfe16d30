# Copyright 2026 the Totemic authors.
# SPDX-License-Identifier: Apache-2.0
"""Runs the jobs of a queue."""

from __future__ import annotations

import contextlib
import inspect
import itertools
import math
import threading
import time
from dataclasses import dataclass, field
from typing import Any, Callable

from ._base import CALL_MAX, LOG, OVERDUE, PAUSE, Json, NoThreadError, now, start_thread
from ._claims import JobClaim
from ._errors import NotDoneError, RejectJobError, is_passing
from ._session import Enrolment
from ._states import State
from ._values import from_wire

# A consumer waits so long for more jobs, before it leaves the waiting to the heartbeats.
_RESTS_AFTER_MS = 250
# A queue keeps less of an error. The text of an exception can be longer than a node accepts a request.
_ERROR_MAX = 1000
NOT_RUN = "a handler must do its work before it returns: for a coroutine, use lambda job: asyncio.run(handle(job))"


@dataclass(eq=False)
class Job:
    """One attempt at a job. Its `token` sorts after those of all earlier attempts."""

    id: str
    value: Any
    attempt: int
    token: str
    _enrolment: Enrolment = field(repr=False)
    _claim: JobClaim = field(repr=False)

    @property
    def is_lost(self) -> bool:
        """Whether another consumer may get the job, so that the handler should stop."""
        return self._claim.is_taken or self._enrolment.is_over()


@dataclass(frozen=True)
class _JobTerm:
    job: Job

    @property
    def is_lost(self) -> bool:
        return self.job.is_lost

    def check_for_write(self) -> None:
        if self.is_lost:
            raise NotDoneError(
                f"job {self.job.id!r} may have gone to another consumer, so nothing was written: let its handler end",
                "REFUSED",
            )


class Consumer:
    """Takes jobs until it is closed. A claim lasts for as long as the session does."""

    def __init__(self, queue: State, handler: Callable[[Job], object], slots: int, policy: Json) -> None:
        self._queue = queue
        self._attachment = queue._attachment
        self._handler = handler
        self._fields: Json = {"queue": queue.name, "slots": slots, "redelivery": policy}
        # The handlers of lost jobs keep their slots here, although the cluster has freed them.
        self._slots = threading.Semaphore(slots)
        self._handlers: set[threading.Thread] = set()
        self._is_closed = False
        self._enrolment = self._enrol()
        try:
            start_thread("consumer", self._run)
        except NoThreadError as refused:
            self._drop(self._enrolment)
            raise NotDoneError(str(refused)) from None

    def close(self, timeout: float = 30) -> None:
        """Takes no more jobs, and waits up to `timeout` seconds for the running ones. The rest are lost."""
        if self._attachment.is_inherited():
            return
        deadline = now() + timeout
        with self._attachment.changed:
            self._is_closed = True
            enrolment = self._enrolment
            enrolment.fields["slots"] = 0
        if threading.current_thread() in self._handlers:
            # The job of this handler must end first.
            self._attachment.start_soon("close", lambda: self.close(timeout))
            return
        if not enrolment.is_over():
            with contextlib.suppress(NotDoneError):
                self._attachment.ask("consume", enrolment.fields, min(deadline, now() + CALL_MAX), enrolment.session)
        with self._attachment.changed:
            self._attachment.changed.wait_for(lambda: not self._handlers, max(0, deadline - now()))
        self._drop(enrolment)

    def __enter__(self) -> Consumer:
        return self

    def __exit__(self, *error: object) -> None:
        self.close()

    def _enrol(self) -> Enrolment:
        deadline = self._queue._deadline()
        session, attached = self._attachment.attach(self._queue._path, self._queue._may_create(), deadline)
        self._queue._on_exists()
        number = next(self._attachment.numbers)
        enrolment = Enrolment(session, self._queue._path, {**self._fields, "consumer": number})
        with self._attachment.changed:
            if session.states.get(enrolment.state) is attached:
                session.consumers[number] = enrolment
        try:
            self._attachment.ask("consume", enrolment.fields, deadline, session)
        except NotDoneError:
            self._drop(enrolment)
            raise
        return enrolment

    def _drop(self, enrolment: Enrolment) -> None:
        with self._attachment.changed:
            enrolment.session.consumers.pop(enrolment.fields["consumer"], None)
        # If this fails, the node removes the consumer because it no longer asks for jobs.
        with contextlib.suppress(NotDoneError):
            fields = {"consumer": enrolment.fields["consumer"]}
            self._attachment.ask("stop-consumer", fields, now() + CALL_MAX, enrolment.session)

    def _run(self) -> None:
        while True:
            self._take(self._enrolment)
            self._drop(self._enrolment)
            time.sleep(OVERDUE)
            if self._is_closed or self._attachment.is_closed:
                return
            try:
                self._enrolment = self._enrol()
            except NotDoneError as failure:
                LOG.warning("A consumer of queue %s is waiting: %s", self._queue.name, failure)
            if self._is_closed:
                self._drop(self._enrolment)

    def _take(self, enrolment: Enrolment) -> None:
        for place in self._attachment.places(math.inf, enrolment.session):
            while not enrolment.is_over():
                with self._attachment.changed:
                    enrolment.is_due = False
                fields = {"session": place.id, "consumer": enrolment.fields["consumer"], "after": enrolment.after}
                answer = place.post("take-jobs", {**fields, "waitMs": _RESTS_AFTER_MS})
                with self._attachment.changed:
                    if place is not self._attachment.place or is_passing(answer):
                        break
                    if answer["answer"] != "jobs":
                        return
                    enrolment.is_due |= answer["last"] != enrolment.after
                    self._on_news(enrolment, answer)
                    while not enrolment.is_due and not enrolment.is_over() and place is self._attachment.place:
                        self._attachment.changed.wait(OVERDUE)
                    if place is not self._attachment.place:
                        break
            else:
                return

    def _on_news(self, enrolment: Enrolment, news: Json) -> None:
        enrolment.after = news["last"]
        jobs = {}
        for each in news["jobs"]:
            claim = enrolment.jobs[each["number"]] = JobClaim(each["id"], each["token"])
            jobs[each["number"]] = Job(claim.id, each["value"], each["attempt"], claim.token, enrolment, claim)
        for number in news["lost"]:
            if number in enrolment.jobs:
                enrolment.jobs[number].is_taken = True
        # A move lists all these jobs, also while one of them waits for its thread.
        for number, job in jobs.items():
            self._begin(job, number)

    def _begin(self, job: Job, number: int) -> None:
        for attempt in itertools.count():
            try:
                self._handlers.add(start_thread("job", lambda: self._work(job, number)))
                return
            except NoThreadError as refused:
                if attempt == 0:
                    LOG.warning("Job %s of queue %s is waiting: %s", job.id, self._queue.name, refused)
            self._attachment.changed.wait(PAUSE)
            if job._enrolment.is_over():
                return

    def _work(self, job: Job, number: int) -> None:
        enrolment = job._enrolment
        # The thread that has begun this one may not have noted it as a handler yet.
        with self._attachment.changed:
            ending: Json = {"ending": "FAILED", "error": "the handler has ended its thread"}
        try:
            with self._slots:
                ending = {"ending": "RETURNED"} if job.is_lost or self._is_closed else self._handle(job)
        finally:
            self._end(enrolment, number, ending)

    def _end(self, enrolment: Enrolment, number: int, ending: Json) -> None:
        """A move may list the job while its end is confirmed. The next node must then hear of the end too."""
        fields = {**ending, "consumer": enrolment.fields["consumer"], "number": number}
        while True:
            epoch = enrolment.session.epoch
            try:
                if not enrolment.is_over():
                    self._attachment.ask("end-job", fields, self._queue._deadline(), enrolment.session)
            except NotDoneError as failure:
                LOG.warning(
                    "Job %s of queue %s may run again: %s", enrolment.jobs[number].id, self._queue.name, failure
                )
                self._drop(enrolment)
            with self._attachment.changed:
                if enrolment.is_over() or enrolment.session.epoch == epoch:
                    del enrolment.jobs[number]
                    self._handlers.discard(threading.current_thread())
                    self._attachment.changed.notify_all()
                    return

    def _handle(self, job: Job) -> Json:
        jobs = self._queue._context.jobs
        try:
            jobs[threading.current_thread()] = _JobTerm(job)
            # Here, so that a value that Python cannot read fails only its own job.
            job.value = from_wire(job.value)
            result = self._handler(job)
            if inspect.iscoroutine(result) or inspect.isgenerator(result) or inspect.isasyncgen(result):
                raise TypeError(NOT_RUN)
        except BaseException as failure:
            LOG.exception("Job %s of queue %s has failed", job.id, self._queue.name)
            error = type(failure).__name__
            with contextlib.suppress(Exception):
                error = repr(failure)[:_ERROR_MAX].encode(errors="replace").decode()
            return {"ending": "REJECTED" if isinstance(failure, RejectJobError) else "FAILED", "error": error}
        finally:
            jobs.pop(threading.current_thread(), None)
        return {"ending": "DONE"}
