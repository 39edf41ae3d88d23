"""Uses a lock of the package for Python as a decorator and by hand: python3 locks.py http://127.0.0.1:7421"""

import sys

import locker

client = locker.Client(sys.argv[1:])

stock = client.lock("stock", wait=10)


@stock
def restock() -> None:
    print("Restocking with token", stock.hold.token)


restock()

stock.acquire()  # wrong: after 10 seconds it returns False, and the program goes on
stock.release()

# region right
if stock.acquire():
    try:
        print("Counting with token", stock.hold.token)
    finally:
        stock.release()
# endregion
