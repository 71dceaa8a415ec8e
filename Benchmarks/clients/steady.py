"""Calls at a steady rate on one channel; see `run`."""
import sys
import time
import uuid

import grpc

from estoque.v1 import commands_pb2, ledger_pb2_grpc, reads_pb2, reads_pb2_grpc

node, sku, calls, rate = *sys.argv[1:3], *map(int, sys.argv[3:])
channel = grpc.insecure_channel(node)
ledger, stock = ledger_pb2_grpc.LedgerServiceStub(channel), reads_pb2_grpc.StockServiceStub(channel)
start = time.monotonic()
for call in range(calls):
    time.sleep(max(0, start + call / rate - time.monotonic()))
    try:
        if call % 5 == 0:
            line = {"sku": sku, "location_id": "shop", "quantity": 1}
            ledger.Sell(commands_pb2.SellRequest(request_id=str(uuid.uuid4()), actor=sku, lines=[line]), timeout=10)
        else:
            stock.GetStockLevel(reads_pb2.GetStockLevelRequest(sku=sku, location_id="shop"), timeout=10)
        print("read" if call % 5 else "sold")
    except grpc.RpcError as error:
        print(error.code().name, error.details())
print(f"took {time.monotonic() - start:.0f} s")
