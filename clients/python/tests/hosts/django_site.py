"""A Django site, whose database refuses queries while an event loop runs on its thread."""

from typing import Any

from counter import increment
from django.conf import settings
from django.core.wsgi import get_wsgi_application
from django.db import connection
from django.http import HttpResponse
from django.urls import re_path

DATABASE = {"ENGINE": "django.db.backends.sqlite3", "NAME": ":memory:"}
settings.configure(
    ROOT_URLCONF=__name__, ALLOWED_HOSTS=["*"], DEBUG_PROPAGATE_EXCEPTIONS=True, DATABASES={"default": DATABASE}
)


def handle(request: Any) -> Any:
    value = increment(request.path == "/slow")
    connection.inc_thread_sharing()  # after --preload, Django has one connection for all greenlets
    with connection.cursor() as cursor:
        cursor.execute("select %s", [value])
        return HttpResponse(f"counter={cursor.fetchone()[0]}")


urlpatterns = [re_path("", handle)]
app = get_wsgi_application()
