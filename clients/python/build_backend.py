"""The build hooks of PEP 517 and 660. With them, pip needs no network, and writes nothing into this directory.

Otherwise pip would download setuptools, which writes into the source directory. An unpacked tarball may be read-only,
on a machine that cannot reach a registry.
"""

import base64
import email
import hashlib
import io
import tarfile
import zipfile
from pathlib import Path

SOURCES = [*sorted(Path("src").rglob("*.py")), Path("src/locker/py.typed")]
# Pip keeps an installed package whose version has not changed, so that of a checkout names its sources.
DIGEST = hashlib.sha256(b"".join(path.read_bytes() for path in SOURCES)).hexdigest()[:12]
METADATA = Path("PKG-INFO").read_bytes().replace(b"+checkout", f"+h{DIGEST}".encode())
STEM = f"locker_client-{email.message_from_bytes(METADATA)['Version']}"
WHEEL = b"Wheel-Version: 1.0\nGenerator: locker\nRoot-Is-Purelib: true\nTag: py3-none-any\n"


def build_wheel(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return _write_wheel(wheel_directory, {path.relative_to("src").as_posix(): path.read_bytes() for path in SOURCES})


def build_editable(wheel_directory: str, config_settings: object = None, metadata_directory: object = None) -> str:
    return _write_wheel(wheel_directory, {"locker_client.pth": bytes(Path("src").resolve()) + b"\n"})


def _write_wheel(wheel_directory: str, files: dict[str, bytes]) -> str:
    files[f"{STEM}.dist-info/METADATA"] = METADATA
    files[f"{STEM}.dist-info/WHEEL"] = WHEEL
    name = f"{STEM}-py3-none-any.whl"
    record = ""
    with zipfile.ZipFile(Path(wheel_directory, name), "w") as wheel:
        for path, content in files.items():
            wheel.writestr(path, content)
            digest = base64.urlsafe_b64encode(hashlib.sha256(content).digest()).decode().rstrip("=")
            record += f"{path},sha256={digest},{len(content)}\n"
        wheel.writestr(f"{STEM}.dist-info/RECORD", f"{record}{STEM}.dist-info/RECORD,,\n")
    return name


def build_sdist(sdist_directory: str, config_settings: object = None) -> str:
    name = f"{STEM}.tar.gz"
    with tarfile.open(Path(sdist_directory, name), "w:gz") as archive:
        metadata = tarfile.TarInfo(f"{STEM}/PKG-INFO")
        metadata.size = len(METADATA)
        archive.addfile(metadata, io.BytesIO(METADATA))
        for path in ["README.md", "build_backend.py", "pyproject.toml", *map(Path.as_posix, SOURCES)]:
            archive.add(path, f"{STEM}/{path}")
    return name
