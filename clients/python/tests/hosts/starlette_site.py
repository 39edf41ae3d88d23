"""A Starlette site, which takes the lock on its event loop."""

import asyncio
import sqlite3
from contextlib import closing

from counter import lock, update
from starlette.applications import Starlette
from starlette.requests import Request
from starlette.responses import PlainTextResponse
from starlette.routing import Route


def query(value: int) -> object:
    with closing(sqlite3.connect(":memory:")) as database:
        return database.execute("select ?", [value]).fetchone()[0]


async def handle(request: Request) -> PlainTextResponse:
    async with lock as hold:
        value = await asyncio.to_thread(update, hold.token, request.url.path == "/slow")
    return PlainTextResponse(f"counter={await asyncio.to_thread(query, value)}")


app = Starlette(routes=[Route("/{path:path}", handle, methods=["POST"])])
