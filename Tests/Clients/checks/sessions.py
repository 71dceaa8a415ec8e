"""Sessions: many commands a message, answers in any order, many streams at once."""
import asyncio
import queue
import re
import time

import grpc

from checks.asking import batch, failing, level, line, make, new_id, stocked
from checks.cluster import CHANNEL_OPTIONS
from checks.harness import check
from estoque.v1 import commands_pb2, ledger_pb2_grpc

Code = grpc.StatusCode
LEADER_CHANGED = ("OUTCOME_UNKNOWN", "NOT_LEADER")


def tagged(tag, kind, /, **fields):
    name = {"Sell": "sell", "Receive": "receive", "Reserve": "reserve", "UpsertItem": "upsert_item"}[kind]
    command = commands_pb2.Command(**{name: make(kind, **fields)})
    return commands_pb2.TaggedCommand(tag=tag, command=command)


def session(node, messages, timeout=30):
    """Sends the messages, ends the requests and gives all answers by tag."""
    requests = [commands_pb2.SessionRequest(commands=commands) for commands in messages]
    answers = {}
    for response in node.ledger.Session(iter(requests), timeout=timeout):
        for answer in response.answers:
            assert answer.tag not in answers, "answered twice"
            answers[answer.tag] = answer
    return answers


@check
def a_session_answers_every_command_by_its_tag(cluster):
    for node in cluster.nodes:
        sku, location = stocked(node, 500)
        tags = [7 * i + 2**63 for i in range(600)]
        messages = [[tagged(tag, "Sell", lines=[line(sku, location, 1)]) for tag in tags[i:i + 40]]
                    for i in range(0, 600, 40)]
        answers = session(node, messages)
        assert sorted(answers) == tags
        done = [a for a in answers.values() if a.WhichOneof("result") == "answer"]
        refusals = [a.refusal for a in answers.values() if a.WhichOneof("result") == "refusal"]
        assert (len(done), len(refusals)) == (500, 100), (len(done), len(refusals))
        assert {r.problem.reason for r in refusals} == {"INSUFFICIENT_STOCK"}
        assert level(node, sku, location).on_hand == 0


@check
def a_long_message_is_done_in_its_order_and_before_the_next(cluster):
    for node in (cluster.leader(), cluster.followers()[0]):
        sku = new_id()
        attributes = {f"note-{number}": "x" * 1_000 for number in range(10)}
        commands = [tagged(tag, "UpsertItem", sku=sku, title=f"Tea {tag}", state=1, attributes=attributes)
                    for tag in range(1, 62)]
        answers = session(node, [commands[:-1], commands[-1:]])
        assert [answers[tag].answer.version for tag in range(1, 62)] == list(range(1, 62)), answers


@check
def a_bad_command_in_a_session_harms_no_other(cluster):
    node = cluster.nodes[1]
    sku, location = stocked(node, 5)
    good = tagged(1, "Sell", lines=[line(sku, location, 1)])
    again = commands_pb2.TaggedCommand(tag=4, command=good.command)
    other = commands_pb2.TaggedCommand(tag=5, command=commands_pb2.Command(sell=make(
        "Sell", request_id=good.command.sell.request_id, lines=[line(sku, location, 2)])))
    answers = session(node, [
        [good, tagged(2, "Sell", lines=[line(sku, "a b", 1)]), commands_pb2.TaggedCommand(tag=3)],
        [again, other]])
    assert answers[1].answer.levels.levels[0].on_hand == 4
    assert answers[2].problem.field_violations[0].field == "lines[0].location_id", answers[2]
    assert answers[3].problem.field_violations[0].field == "command", answers[3]
    assert answers[4].answer.replayed and answers[4].answer.position == answers[1].answer.position
    assert answers[5].refusal.problem.reason == "IDEMPOTENCY_KEY_REUSED", answers[5]


@check
def a_session_is_a_conversation(cluster):
    node = cluster.nodes[2]
    sku, location = stocked(node, 100)
    waiting = queue.Queue()
    stream = node.ledger.Session(iter(waiting.get, None), timeout=30)
    for tag in range(20):
        waiting.put(commands_pb2.SessionRequest(
            commands=[tagged(tag, "Sell", lines=[line(sku, location, 1)])]))
        answer, = next(stream).answers
        assert answer.tag == tag and answer.answer.levels.levels[0].on_hand == 99 - tag, answer
    waiting.put(None)
    assert list(stream) == [] and stream.code() == Code.OK


@check
def a_session_ends_with_the_reason_why(cluster):
    node = cluster.nodes[0]
    raw = node.channel.stream_stream("/estoque.v1.LedgerService/Session")
    failure = failing(lambda: list(raw(iter([b"\x0a\x7fx"]), timeout=5)))
    assert (failure.code, failure.reason) == (Code.INVALID_ARGUMENT, "MALFORMED"), failure
    too_many = commands_pb2.SessionRequest(commands=[commands_pb2.TaggedCommand(tag=1)] * 16_385)
    failure = failing(lambda: list(node.ledger.Session(iter([too_many]), timeout=10)))
    assert (failure.code, failure.fields) == (Code.INVALID_ARGUMENT, ["commands"]), failure
    assert list(node.ledger.Session(iter([]), timeout=5)) == []
    waiting = queue.Queue()
    begun = time.monotonic()
    failure = failing(lambda: list(node.ledger.Session(iter(waiting.get, None), timeout=0.3)))
    waiting.put(None)
    assert failure.code == Code.DEADLINE_EXCEEDED and time.monotonic() - begun < 3, failure


@check
def a_session_that_is_cancelled_leaves_whole_commands(cluster):
    node = cluster.nodes[1]
    sku, location = stocked(node, 10_000)
    commands = [tagged(tag, "Sell", lines=[line(sku, location, 1)]) for tag in range(500)]
    for _ in range(20):
        waiting = queue.Queue()
        stream = node.ledger.Session(iter(waiting.get, None), timeout=30)
        waiting.put(commands_pb2.SessionRequest(commands=commands))
        stream.cancel()
        waiting.put(None)
    answers = session(node, [commands])
    assert all(a.WhichOneof("result") == "answer" for a in answers.values())
    assert level(node, sku, location).on_hand == 9500


async def many_sessions(node, count, at_once, make_command):
    """Opens `count` sessions of six commands, `at_once` of them side by side; gives the commands that met a change of leader."""
    gate = asyncio.Semaphore(at_once)
    options = CHANNEL_OPTIONS + [("grpc.use_local_subchannel_pool", 1)]
    async with grpc.aio.insecure_channel(f"127.0.0.1:{node.rpc_port}", options=options) as channel:
        stub = ledger_pb2_grpc.LedgerServiceStub(channel)

        async def one():
            async with gate:
                stream = stub.Session(timeout=60)
                # A tag is the client's own affair: it may use one again.
                messages = [[make_command(tag) for tag in range(3)] for _ in range(2)]
                for commands in messages:
                    await stream.write(commands_pb2.SessionRequest(commands=commands))
                await stream.done_writing()
                answers = [answer async for response in stream for answer in response.answers]
            assert sorted(a.tag for a in answers) == [0, 0, 1, 1, 2, 2], answers
            unanswered = [a for a in answers if a.WhichOneof("result") != "answer"]
            assert all(a.problem.reason in LEADER_CHANGED for a in unanswered), unanswered
            return [commands[tag].command for tag in {a.tag for a in unanswered} for commands in messages]

        return [command for again in await asyncio.gather(*(one() for _ in range(count))) for command in again]


def sell_in_many_sessions(node, sku, location):
    """Each sale counts once; gives how many were asked for again, which only the loss of a leader excuses."""
    before = level(node, sku, location).on_hand
    logged = len(node.log)

    def make_command(tag):
        return tagged(tag, "Sell", lines=[line(sku, location, 1)])

    again = asyncio.run(many_sessions(node, 2000, 500, make_command))
    if again:
        assert re.search("leader (lost|found)", node.log[logged:]), f"{len(again)} to ask again, under one leader"
        assert all(a.WhichOneof("result") == "answer" for a in batch(node, again))
    assert level(node, sku, location).on_hand == before - 2000 * 6
    return len(again)


@check
def five_hundred_sessions_side_by_side_and_two_thousand_in_all(cluster):
    node = cluster.followers()[0]
    assert sell_in_many_sessions(node, *stocked(node, 100_000)) == 0, "the leader was lost, though nothing was done to it"


@check
def idle_sessions_cost_the_others_nothing(cluster):
    node = cluster.leader()
    sku, location = stocked(node, 1000)

    async def idle():
        async with grpc.aio.insecure_channel(
                f"127.0.0.1:{node.rpc_port}",
                options=[("grpc.use_local_subchannel_pool", 1)]) as channel:
            stub = ledger_pb2_grpc.LedgerServiceStub(channel)
            streams = [stub.Session(timeout=60) for _ in range(500)]
            for stream in streams:
                await stream.write(commands_pb2.SessionRequest())
            commands = [tagged(tag, "Sell", lines=[line(sku, location, 1)]) for tag in range(100)]
            loop = asyncio.get_running_loop()
            answers = await loop.run_in_executor(None, lambda: session(node, [commands]))
            for stream in streams:
                stream.cancel()
            return len(answers)

    assert asyncio.run(idle()) == 100
    assert level(node, sku, location).on_hand == 900
