"""Exits and forks, each in a process of its own."""

from __future__ import annotations

import signal
import subprocess
import sys
import textwrap
from urllib.error import HTTPError

from support import LONG, PATIENCE, URLS, LockTestCase, ask

HEAD = f"""
import atexit, contextlib, gc, multiprocessing, os, sys, threading, locker
client = locker.Client(sys.argv[1], failover_timeout={PATIENCE})
lock = client.lock(sys.argv[2], {PATIENCE}, {LONG})
"""


class ProcessTest(LockTestCase):
    def start(self, program: str) -> subprocess.Popen[str]:
        # A host name needs a lookup for each new connection, also at exit.
        urls = URLS.replace("127.0.0.1:", "localhost:")
        command = [sys.executable, "-u", "-W", "ignore::DeprecationWarning", "-c", HEAD + textwrap.dedent(program)]
        process = subprocess.Popen(
            [*command, urls, self.name],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            text=True,
        )
        self.addCleanup(process.kill)
        return process

    def output(self, program: str) -> str:
        """Runs a program, which must exit and leave the lock free."""
        output = self.start(program).communicate(timeout=PATIENCE)[0]
        self.assertTrue(self.is_free(), output)
        return output

    def test_the_exit_releases_what_is_still_held(self) -> None:
        program = """
            class Owner:
                def __del__(self):
                    if lock.locked():
                        lock.release()
            owner = Owner()
            atexit.register(lambda: lock.hold.check())
            lock.acquire()
        """
        self.assertEqual(self.output(program), "")

    def test_an_error_beside_an_open_generator_ends_the_process(self) -> None:
        program = """
            def rows():
                with lock:
                    yield 0
            source = rows()
            1 / next(source)
        """
        self.assertRegex(self.output(program), "ZeroDivisionError: division by zero\n$")

    def test_the_exit_withdraws_the_wait_of_a_daemon_thread(self) -> None:
        with self.lock:
            process = self.start("threading.Thread(target=lock.acquire, daemon=True).start(); sys.stdin.read()")
            self.await_waiters(1)
            self.assertEqual(process.communicate(timeout=PATIENCE)[0], "")
        self.assertTrue(self.is_free())

    def test_the_exit_leaves_the_lock_of_a_running_daemon_thread_to_its_lease(self) -> None:
        program = """
            entered = threading.Event()
            @lock
            def work():
                entered.set()
                threading.Event().wait()
            threading.Thread(target=work, daemon=True).start()
            entered.wait()
        """
        self.assertEqual(self.start(program).communicate(timeout=PATIENCE)[0], "")
        self.assertFalse(self.is_free())

    def test_a_daemon_thread_whose_block_ends_during_the_exit_prints_nothing(self) -> None:
        program = """
            entered = threading.Event()
            def work():
                with lock as hold:
                    entered.set()
                    hold.lost.wait()
                    {}
            threading.Thread(target=work, daemon=True).start()
            entered.wait()
        """
        for last_step in "pass", "hold.check()":
            self.assertEqual(self.start(program.format(last_step)).communicate(timeout=PATIENCE)[0], "")
            self.name += "/next"  # a stalled thread leaves its lock to the lease

    def test_the_exit_releases_the_lock_of_a_thread_that_has_ended(self) -> None:
        self.assertEqual(self.output("threading.Thread(target=lock.acquire).start()"), "")

    def test_a_forked_job_leaves_no_session_to_expire(self) -> None:
        program = """
            if os.fork() == 0:
                with lock:
                    print("held")
                    sys.stdin.read()
                os._exit(0)
            os.wait()
        """
        process = self.start(program)
        assert process.stdout
        process.stdout.readline()
        session = self.ask_server()["holders"][0]["session"]
        process.communicate(timeout=PATIENCE)
        with self.assertRaisesRegex(HTTPError, "410") as ended:
            ask(f"/v1/sessions/{session}")
        ended.exception.close()

    def test_an_interrupted_wait_leaves_the_queue(self) -> None:
        program = """
            import signal
            signal.signal(signal.SIGINT, signal.default_int_handler)
            with contextlib.suppress(KeyboardInterrupt):
                lock.acquire()
            sys.stdin.read()
        """
        with self.lock:
            process = self.start(program)
            self.await_waiters(1)
            process.send_signal(signal.SIGINT)
            self.await_waiters(0)
            self.assertEqual(process.communicate(timeout=PATIENCE)[0], "")

    def test_a_forked_child_does_no_harm_however_it_ends(self) -> None:
        program = """
            def release():
                with contextlib.suppress(locker.LostError):
                    lock.release()
                    print("released")
                os._exit(0)
            def own():
                with client.lock(sys.argv[2] + "/child", 60):
                    print("own")
            with lock as hold:
                for ending in (sys.exit, hold.check, release, client.close, gc.collect, own):
                    if os.fork() == 0:
                        sys.excepthook = lambda kind, error, _: print(kind.__name__, "parent" in str(error))
                        assert hold.lost.is_set()
                        ending()
                        break
                    os.wait()
                    assert lock.locked()
        """
        self.assertEqual(self.output(program).splitlines(), 3 * ["LostError True"] + ["own", "LostError True"])

    def test_a_child_of_multiprocessing_releases_its_own_lock(self) -> None:
        program = """
            with lock:
                child = multiprocessing.get_context("fork").Process(target=lock.acquire)
                child.start()
            child.join()
            print(child.exitcode)
        """
        self.assertEqual(self.output(program), "0\n")
