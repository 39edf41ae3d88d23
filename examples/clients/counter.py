"""A Starlette application whose workers share a counter. A request that disconnects leaves the lock's queue.

LOCKER_URLS=http://127.0.0.1:7421 uvicorn --workers 2 counter:app
"""

import asyncio
import os
from pathlib import Path

from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.routing import Route

import locker

client = locker.Client(os.environ["LOCKER_URLS"])
journal = Path("counter.txt")


async def read_counter() -> int:
    await asyncio.sleep(0.002)  # stands for a database
    return len(journal.read_text().splitlines()) if journal.exists() else 0


async def write_counter(value: int, token: int) -> None:
    await asyncio.sleep(0.002)
    with journal.open("a") as file:
        file.write(f"{value} {token}\n")


# region asyncio
async def increment() -> int:
    async with client.lock("counter", wait=60, purpose="increment") as hold:
        value = await read_counter() + 1
        await write_counter(value, hold.token)
        return value


# endregion


async def await_disconnect(request: Request) -> None:
    while (await request.receive())["type"] != "http.disconnect":
        pass


async def handle(request: Request) -> PlainTextResponse:
    work, gone = asyncio.create_task(increment()), asyncio.create_task(await_disconnect(request))
    await asyncio.wait([work, gone], return_when=asyncio.FIRST_COMPLETED)
    gone.cancel()
    if work.cancel():
        return PlainTextResponse("The client has disconnected.", 503)
    return PlainTextResponse(f"counter={work.result()}")


app = Starlette(routes=[Route("/", handle, methods=["POST"])])
