"""Wrappers that keep a context open during the whole body of a function, of whichever kind."""

from __future__ import annotations

import functools
import inspect
from collections.abc import AsyncGenerator, Awaitable, Callable, Generator
from contextlib import AbstractAsyncContextManager, AbstractContextManager
from types import MethodType
from typing import Any, Protocol, TypeVar, cast

from ._threads import current_task

Function = Callable[..., Any]
F = TypeVar("F", bound=Function)


class _Context(Protocol):
    def __enter__(self) -> object: ...

    def __exit__(self, kind: type[BaseException] | None, *rest: object) -> None: ...

    def __aenter__(self) -> Awaitable[object]: ...

    def __aexit__(self, kind: type[BaseException] | None, *rest: object) -> Awaitable[None]: ...


def passes_for_async(method: F) -> F:
    """Lets `inspect`, and so `unittest.mock`, take a method that returns a coroutine for an `async def`."""

    @functools.wraps(method)
    async def model(self: object, *args: object) -> Any:
        return await method(self, *args)

    class Proxy:
        __call__ = staticmethod(method)

        def __getattribute__(self, name: str) -> Any:
            return getattr(model, name)

        def __get__(self, instance: object, owner: type | None = None) -> Function:
            return self if instance is None else MethodType(self, instance)

    return cast(F, Proxy())


class Decorator:
    """Enters a lock for each call: with `with`, or with `async with` for the kinds of `async def`."""

    def __init__(self, lock: _Context) -> None:
        self._lock = lock

    def wrap(self, function: Function) -> Function:
        if not callable(function):
            raise TypeError(f"A lock can decorate only a function. type={type(function).__name__}")
        wrap = self._wrapper_for(function) or self._wrapper_for(type(function).__call__) or self._plain
        return functools.wraps(function)(wrap(function))

    def _wrapper_for(self, function: Function) -> Callable[[Function], Function] | None:
        if inspect.iscoroutinefunction(function):
            return self._coroutine
        if inspect.isasyncgenfunction(function):
            return self._async_generator
        return self._generator if inspect.isgeneratorfunction(function) else None

    def _plain(self, function: Function) -> Function:
        """Another decorator may hide the kind of the function, so the result can be a body that has yet to run."""
        hidden = self._wrapper_for(inspect.unwrap(function))

        def call(*args: Any, **kwargs: Any) -> Any:
            if hidden == self._coroutine and current_task():
                return self._coroutine(function)(*args, **kwargs)
            with self._lock:
                result = function(*args, **kwargs)
            if inspect.iscoroutine(result):
                return self._coroutine(lambda: result)()
            if hidden and (inspect.isgenerator(result) or inspect.isasyncgen(result)):
                return hidden(lambda: result)()
            if hidden and isinstance(result, (AbstractContextManager, AbstractAsyncContextManager)):
                raise TypeError("The lock would not cover the context manager; put the lock's decorator below its own.")
            return result

        return call

    def _coroutine(self, function: Function) -> Function:
        async def call(*args: Any, **kwargs: Any) -> Any:
            async with self._lock:
                result = function(*args, **kwargs)
                return await result if inspect.isawaitable(result) else result

        return call

    def _generator(self, function: Function) -> Function:
        def call(*args: Any, **kwargs: Any) -> Generator[Any, Any, Any]:
            with self._lock:
                return (yield from function(*args, **kwargs))

        return call

    def _async_generator(self, function: Function) -> Function:
        async def call(*args: Any, **kwargs: Any) -> AsyncGenerator[Any, Any]:
            async with self._lock:
                source = function(*args, **kwargs)
                step = source.asend(None)
                while True:
                    try:
                        item = await step
                    except StopAsyncIteration:
                        return
                    try:
                        step = source.asend((yield item))
                    except GeneratorExit:
                        await source.aclose()
                        raise
                    except BaseException as error:
                        step = source.athrow(error)

        return call
