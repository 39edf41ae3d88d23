"""Which hold a call means, when threads, tasks and generators share a lock object."""

from __future__ import annotations

import contextlib
import inspect
import itertools
import os
from types import FrameType
from typing import NamedTuple

from ._claim import Claim
from ._threads import current_task, current_thread

_PROTOCOL = ("__enter__", "__exit__", "__aenter__", "__aexit__")
_numbers = itertools.count()


class Call:
    """Who calls a lock, and from where. It refers to no frame, which would keep the caller's objects alive.

    Attributes:
        sites: The instruction of each scope that may have the `with` statement, innermost first. A scope is a frame or
            an exit stack. There are several if context managers of the program pass the call on.
    """

    def __init__(self, frame: FrameType | None, whole_stack: bool = False) -> None:
        self.number = next(_numbers)
        self.caller = current_task() or current_thread()
        self.generator = _scope(frame) if frame and _is_generator(frame) else None
        self.sites: dict[object, object] = {}
        while frame:
            self.sites[_scope(frame)] = frame.f_code, frame.f_lasti
            frame = frame.f_back if whole_stack or _passes_on(frame) else None

    def is_in_generator_of(self, other: Call) -> bool:
        return self.generator is not None and self.generator == other.generator

    def is_within(self, block: Call) -> bool:
        """A thread that has entered a generator's block may since have turned to other work."""
        if not block.generator:
            return self.caller is block.caller
        return any(self.sites.get(scope, instruction) != instruction for scope, instruction in block.sites.items())


def _is_generator(frame: FrameType) -> bool:
    return bool(frame.f_code.co_flags & (inspect.CO_GENERATOR | inspect.CO_ASYNC_GENERATOR))


def _passes_on(frame: FrameType) -> bool:
    """Returns whether a frame is part of a context manager other than an exit stack."""
    if _is_generator(frame):
        return frame.f_back is not None and frame.f_back.f_code.co_name in _PROTOCOL
    return frame.f_code.co_name in _PROTOCOL and isinstance(_scope(frame), tuple)


def _scope(frame: FrameType) -> object:
    # An exit stack is known by its callbacks, because `pop_all` moves them to another one.
    stack = frame.f_locals.get("self") if frame.f_globals is vars(contextlib) else None
    callbacks = getattr(stack, "_exit_callbacks", None)
    return (id(frame), frame.f_code) if callbacks is None else id(callbacks)


class Entry(NamedTuple):
    began: Call
    is_block: bool


class Ending(NamedTuple):
    """The claims to release, and those of them that may be the caller's."""

    claims: list[Claim]
    suspects: list[Claim]


class Entries:
    """The holds of one lock object, oldest first. It has no mutex, which would be unsafe in forks and finalizers.

    A block may end on another thread than it began, so it is known by the scope of its `with` statement. An exit whose
    block is not known is only counted, until all blocks have ended.
    """

    def __init__(self, name: str) -> None:
        self._name = name
        self._entries: dict[Claim, Entry] = {}
        self._unknown_exits: dict[Call, None] = {}
        self._released_early: dict[object, int] = {}  # by scope, the number of a block that has called `release`

    def __bool__(self) -> bool:
        return bool(self._entries)

    def add(self, claim: Claim, call: Call, is_block: bool) -> None:
        self._entries[claim] = Entry(call, is_block)

    def discard(self, claim: Claim) -> None:
        self._entries.pop(claim, None)

    def find(self, call: Call) -> Claim:
        """Returns the caller's latest claim, or else the oldest."""
        return self._choose(call, self._own())

    def release(self, call: Call) -> Ending:
        """Like `find`, but removes the claim, and never chooses that of another's block."""
        while True:
            entries = {
                key: each for key, each in self._own().items() if not each.is_block or call.is_within(each.began)
            }
            claim = self._choose(call, entries)
            if entry := self._entries.pop(claim, None):  # or else another thread has just taken it
                if entry.is_block:
                    self._released_early.update(dict.fromkeys(entry.began.sites, entry.began.number))
                return Ending([claim, *self._take_ended_blocks()], [claim])

    def exit(self, call: Call) -> Ending:
        """Removes the claim of the block that ends."""
        if claim := self._find_block(call):
            self.discard(claim)
            return Ending([claim, *self._take_ended_blocks()], [claim])
        released = [scope for scope in call.sites if self._released_early.pop(scope, None) is not None]
        entries = self._own().values()
        if any(not entry.is_block and entry.began.caller is call.caller for entry in entries):
            return self.release(call)  # `acquire` has begun the block, or has resumed it
        if released:
            raise self._not_acquired()
        if not any(entry.is_block for entry in entries):
            return self.release(call)
        self._unknown_exits[call] = None
        ended = self._take_ended_blocks()
        return Ending(ended, ended)

    def _find_block(self, call: Call) -> Claim | None:
        """Ignores the blocks around one that has called `release`, because that one ends first."""
        entries = self._entries.copy()
        for scope, instruction in call.sites.items():
            released = self._released_early.get(scope, -1)
            for claim, (began, is_block) in reversed(entries.items()):
                # The loop of a thread pool makes all calls from one instruction, and a block has two.
                if is_block and began.number > released and began.sites.get(scope, instruction) != instruction:
                    return claim
        return None

    def _take_ended_blocks(self) -> list[Claim]:
        """Removes the claims of all blocks, if there are as many unknown exits."""
        ended: list[Claim] = []
        while exits := self._unknown_exits.copy():
            blocks = [claim for claim, entry in self._own().items() if entry.is_block]
            if len(exits) < len(blocks):
                break
            if exits.keys() <= self._unknown_exits.copy().keys():  # or else another thread has just used them up
                for call in exits:
                    self._unknown_exits.pop(call, None)
                ended += [claim for claim in blocks if self._entries.pop(claim, None)]
        return ended

    def _own(self) -> dict[Claim, Entry]:
        """Returns this process's entries, or else those that it has inherited."""
        entries, pid = self._entries.copy(), os.getpid()
        return {claim: entry for claim, entry in entries.items() if claim.worker.pid == pid} or entries

    def _choose(self, call: Call, entries: dict[Claim, Entry]) -> Claim:
        if not entries:
            raise self._not_acquired()
        own = [claim for claim, entry in entries.items() if call.is_in_generator_of(entry.began)]
        own = own or [claim for claim, entry in entries.items() if entry.began.caller is call.caller]
        return own[-1] if own else next(iter(entries))

    def _not_acquired(self) -> RuntimeError:
        return RuntimeError(f"The lock was not acquired through this object, except in other blocks. name={self._name}")
