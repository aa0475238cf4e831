"""Loaded before a bot, this ends the process when it tries to reach another host than 127.0.0.1."""

import os
import sys


def refuse_other_hosts(event, args):
    if event == "socket.getaddrinfo":
        host = args[0]
    elif event == "socket.connect":
        host = args[1][0]
    else:
        return
    if host != "127.0.0.1":
        print(f"the bot tried to connect to {host}", file=sys.stderr, flush=True)
        os._exit(3)


sys.addaudithook(refuse_other_hosts)
