"""Calls at a steady rate on one channel; see `run`."""
import os
import sys
import time
import uuid
from concurrent.futures import ThreadPoolExecutor

import grpc

from estoque.v1 import commands_pb2, ledger_pb2_grpc, reads_pb2, reads_pb2_grpc

node, sku, calls, rate, callers = *sys.argv[1:3], *map(int, sys.argv[3:])
channel = grpc.insecure_channel(node)
ledger, stock = ledger_pb2_grpc.LedgerServiceStub(channel), reads_pb2_grpc.StockServiceStub(channel)
start = time.monotonic()


def ask(call):
    try:
        if call % 5 == 0:
            line = {"sku": sku, "location_id": "shop", "quantity": 1}
            ledger.Sell(commands_pb2.SellRequest(request_id=str(uuid.uuid4()), actor=sku, lines=[line]), timeout=10)
        else:
            stock.GetStockLevel(reads_pb2.GetStockLevelRequest(sku=sku, location_id="shop"), timeout=10)
        return "read" if call % 5 else "sold"
    except grpc.RpcError as error:
        return f"{error.code().name} {error.details()}"


def caller(first):
    for call in range(first, calls, callers):
        time.sleep(max(0, start + (call - first) / rate - time.monotonic()))
        os.write(1, f"{ask(call)}\n".encode())


with ThreadPoolExecutor(callers) as pool:
    list(pool.map(caller, range(callers)))
print(f"took {time.monotonic() - start:.0f} s")
