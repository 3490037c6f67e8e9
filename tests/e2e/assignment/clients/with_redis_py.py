"""The real redis-py with its default settings, behind the line protocol of the assignment."""

import importlib
import os
import sys

cluster = importlib.import_module("redis.cluster")
addresses = (node.split(":") for node in os.environ["SLOTSCOPE_NODES"].split(","))
client = cluster.RedisCluster(startup_nodes=[cluster.ClusterNode(host, int(port)) for host, port in addresses], decode_responses=True)
for line in sys.stdin.buffer:
    try:
        reply = client.execute_command(*line.decode().split())
        values = reply if isinstance(reply, list) else ["OK" if reply is True else reply]
        print(*("nil" if value is None else value for value in values), flush=True)
    except Exception as error:
        print("ERROR", *str(error).split(), flush=True)
