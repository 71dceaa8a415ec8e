"""Calls of gRPC that are written by hand and sent by curl."""
import os
import re
import subprocess
import uuid


def varint(number):
    return bytes([number]) if number < 128 else bytes([number & 127 | 128]) + varint(number >> 7)


def field(number, value):
    value = value.encode() if isinstance(value, str) else value
    return varint(number << 3 | 2) + varint(len(value)) + value


def head(actor="bench"):
    return field(1, str(uuid.uuid4())) + field(2, actor)


def send(address, path, message):
    """Gives the call's status."""
    done = subprocess.run(
        ["curl", "--silent", "--http2-prior-knowledge", "--max-time", "60", "--header", "content-type: application/grpc",
         "--header", "te: trailers", "--data-binary", "@-", "--dump-header", "-", "--output", os.devnull,
         f"http://{address}/estoque.v1.{path}"],
        input=b"\0" + len(message).to_bytes(4, "big") + message, capture_output=True, check=True)
    return int(re.search(rb"grpc-status: (\d+)", done.stdout)[1])
