"""Clients that ask for too much, beside one that only wants its answers.

    greedy.py PORT PID

Thousands that are idle, some that never read, random bytes, huge lengths, half requests. The calm one gets every answer, and the memory
of the process with this PID stays bounded.
"""
import random
import resource
import socket
import sys
import time

IDLE = 3000
UNREAD = 64 << 20  # bytes that one client would send without reading
MEMORY = 700 << 20


def connect(port: int) -> socket.socket:
    return socket.create_connection(("127.0.0.1", port), timeout=20)


def ask(calm: socket.socket, number: int) -> None:
    word = b"calm %d" % number
    calm.sendall(b"*2\r\n$4\r\nECHO\r\n$%d\r\n%s\r\n" % (len(word), word))
    wanted = b"$%d\r\n%s\r\n" % (len(word), word)
    got = b""
    while len(got) < len(wanted):
        more = calm.recv(4096)
        if not more:
            sys.exit("the calm client has lost its connection")
        got += more
    if got != wanted:
        sys.exit(f"the calm client got {got!r}, not {wanted!r}")


def read_late(port: int) -> None:
    """A large answer, which waits in the gateway until its reader takes it."""
    client = connect(port)
    word = b"x" * (16 << 20)
    client.sendall(b"*2\r\n$4\r\nECHO\r\n$%d\r\n%s\r\n" % (len(word), word))
    time.sleep(0.5)
    left = len(b"$%d\r\n%s\r\n" % (len(word), word))
    while left > 0:
        more = client.recv(1 << 20)
        if not more:
            sys.exit("who reads late has lost the connection")
        left -= len(more)
    ask(client, 0)


def send_unread(port: int, request: bytes) -> socket.socket:
    """As much as the other side takes."""
    client = connect(port)
    client.setblocking(False)
    sent = 0
    many = request * (65536 // len(request))
    for _ in range(20000):
        try:
            sent += client.send(many)
        except BlockingIOError:
            break
        if sent > UNREAD:
            break
    return client


def memory_of(process: int) -> int:
    with open(f"/proc/{process}/status", encoding="ascii") as status:
        for line in status:
            if line.startswith("VmRSS:"):
                return int(line.split()[1]) * 1024
    return 0


def main() -> None:
    port, process = int(sys.argv[1]), int(sys.argv[2])
    soft, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (min(hard, max(soft, 2 * IDLE)), hard))
    dice = random.Random(7)
    read_late(port)
    calm = connect(port)
    held = []
    for number in range(IDLE):
        held.append(connect(port))
        if number % 100 == 0:
            ask(calm, number)
    for number in range(4):
        held.append(send_unread(port, b"PING\r\n"))
        held.append(send_unread(port, b"COMMAND\r\n"))
        ask(calm, number)
    broken = [b"*2000000000\r\n", b"*2\r\n$536870912\r\n", b"*1\r\n$-5\r\n", b"*3\r\n$3\r\nSET\r\n$1\r\n", b"\x00" * 70000, b"SLOTSCOPE SAY " + b"x" * 9000]
    for number in range(300):
        client = connect(port)
        client.sendall(broken[number] if number < len(broken) else dice.randbytes(dice.randrange(1, 3000)))
        if number % 2 == 0:
            held.append(client)
        else:
            client.close()
        ask(calm, number)
    memory = memory_of(process)
    if memory > MEMORY:
        sys.exit(f"the process has {memory >> 20} MB")
    for client in held:
        client.close()
    ask(calm, 0)
    print(f"{len(held)} greedy clients, {memory >> 20} MB")


main()
