"""The failures that a client reports."""


class LockerError(Exception):
    """The base of all failures. It is raised itself if the client is closed, or its URLs, proxy or trust are wrong."""


class BusyError(LockerError):
    """Others held the lock for the whole wait. The block has not run."""


class LostError(LockerError):
    """The hold has ended, and another client may have the lock."""


class UnavailableError(LockerError):
    """No node has served in time, or the server's tokens have decreased. The block has not run, so a retry is safe."""


class RefusedError(LockerError):
    """The server has refused a request. `code` is the HTTP API's type of problem, such as "unauthenticated"."""

    def __init__(self, message: str, code: str = "") -> None:
        super().__init__(message)
        self.code = code


def busy_error(name: str) -> BusyError:
    return BusyError(f"The lock is held by others. name={name}")


def is_claim_gone(error: BaseException) -> bool:
    """Returns whether the server has said that a hold, or a place in the queue, no longer exists."""
    return isinstance(error, RefusedError) and error.code in ("broken", "not-held", "session-ended")
