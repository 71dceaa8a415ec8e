import Bytes
import Raft
import Testing

/// Encoded values decode unchanged, and malformed bytes cause an error and never a trap.
struct CodecTests {
    static let configuration =
        Configuration(
            voters: ["n1", "n2"],
            outgoing: ["n2", "n3"],
            learners: ["n4"],
            learnersNext: ["n3"]
        )
        ?? .empty

    static let envelopes: [Envelope] = {
        let last = LogPosition(index: 77, term: 9)
        let entries = [
            Entry(term: 8, index: 78, kind: .command, payload: Array("sale".utf8)),
            Entry(term: 9, index: 79, kind: .configuration, payload: configuration.encoded),
            Entry(term: 9, index: 80, kind: EntryKind(rawValue: 200), payload: [1, 2, 3]),
            Entry(term: 9, index: 81, kind: .noop, payload: []),
        ]
        let logged = LoggedConfiguration(index: 77, configuration: configuration)
        let messages: [Message] = [
            .preVoteRequest(PreVoteRequest(last: last)),
            .preVoteReply(PreVoteReply(isGranted: true)),
            .voteRequest(VoteRequest(last: last, isForced: true)),
            .voteReply(VoteReply(isGranted: false)),
            .append(Append(previous: last, commit: 70, entries: entries)),
            .append(Append(previous: .zero, commit: 0, entries: [])),
            .appendReply(.accepted(match: 81, freeBytes: 1 << 20, applied: 80)),
            .appendReply(.rejected(previous: 80, hint: last)),
            .heartbeat(Heartbeat(commit: 7, sequence: 3)),
            .heartbeatReply(HeartbeatReply(sequence: 3, applied: 2)),
            .timeoutNow(TimeoutNow(last: last)),
            .snapshot(SnapshotOffer(last: last, configuration: logged)),
            .snapshotReply(SnapshotReply(match: 77, isInstalled: true)),
        ]
        return messages.map { Envelope(from: "node-1", to: "node-2", term: 9, message: $0) }
    }()

    private func encoded(_ envelope: Envelope) -> [UInt8] {
        var bytes: [UInt8] = []
        envelope.encode(into: &bytes)
        return bytes
    }

    @Test(arguments: envelopes)
    func `every kind of Raft message survives encoding and decoding`(envelope: Envelope) throws {
        let bytes = encoded(envelope)
        #expect(try Envelope(decoding: bytes.span.bytes) == envelope)
    }

    @Test(arguments: envelopes)
    func `a message with missing or extra bytes fails to decode`(envelope: Envelope) {
        let bytes = encoded(envelope)
        for count in 0..<bytes.count {
            let cut = Array(bytes.prefix(count))
            #expect(throws: CodecError.self) { try Envelope(decoding: cut.span.bytes) }
        }
        #expect(throws: CodecError.trailingBytes(at: bytes.count)) {
            try Envelope(decoding: (bytes + [0]).span.bytes)
        }
    }

    /// A message with a flipped byte may still decode, but only to the message that those exact bytes encode.
    @Test(arguments: envelopes)
    func `a message with a flipped byte fails to decode or re-encodes to the same bytes`(
        envelope: Envelope
    ) {
        let bytes = encoded(envelope)
        for slot in bytes.indices {
            for flip: UInt8 in [0x01, 0x10, 0x80, 0xFF] {
                var changed = bytes
                changed[slot] ^= flip
                guard let decoded = try? Envelope(decoding: changed.span.bytes) else { continue }
                #expect(encoded(decoded) == changed)
            }
        }
    }

    /// Each input starts like a valid message, because entirely random bytes would fail at the version or the names.
    @Test func `decoding random bytes never traps`() {
        var random = SplitMix64(seed: 1)
        var decodedCount = 0
        for round in 0..<5_000 {
            var bytes = encoded(Self.envelopes[round % Self.envelopes.count])
            let validCount = 1 + Int(random.next() % UInt64(bytes.count - 1))
            for slot in validCount..<bytes.count {
                bytes[slot] = UInt8(truncatingIfNeeded: random.next())
            }
            if round % 4 == 0 { bytes[1] = UInt8(random.next() % 13) }
            guard let decoded = try? Envelope(decoding: bytes.span.bytes) else { continue }
            decodedCount += 1
            #expect(encoded(decoded) == bytes)
        }
        #expect(decodedCount > 0)
    }

    @Test func `an entry survives encoding and decoding at any offset in a buffer`() throws {
        let entries = [
            Entry(term: 1, index: 1, kind: .noop, payload: []),
            Entry(term: 3, index: 2, kind: EntryKind(rawValue: 99), payload: [9, 8, 7]),
        ]
        var bytes: [UInt8] = [0xAA]
        for entry in entries { entry.encode(into: &bytes) }
        #expect(bytes.count == 1 + entries.reduce(0) { $0 + 21 + $1.payload.count })
        var cursor = ByteCursor(offset: 1)
        for entry in entries {
            #expect(try Entry(decoding: bytes.span.bytes, at: &cursor) == entry)
        }
        try cursor.expectEnd(bytes.span.bytes)
    }

    @Test func `decoding checks declared lengths against the limits before allocating`() {
        var limits = CodecLimits()
        limits.payloadBytesMax = 10
        var bytes: [UInt8] = []
        Entry(term: 1, index: 1, kind: .command, payload: [UInt8](repeating: 1, count: 11))
            .encode(into: &bytes)
        #expect(throws: CodecError.limitExceeded(.payloadBytes, found: 11)) {
            var cursor = ByteCursor()
            _ = try Entry(decoding: bytes.span.bytes, at: &cursor, limits: limits)
        }

        // The message declares four billion entries, but contains none.
        let empty = Append(previous: .zero, commit: 0, entries: [])
        var message = encoded(Envelope(from: "a", to: "b", term: 1, message: .append(empty)))
        message.replaceSubrange((message.count - 4)..., with: [0xFF, 0xFF, 0xFF, 0xFF])
        #expect(throws: CodecError.limitExceeded(.appendEntries, found: 0xFFFF_FFFF)) {
            try Envelope(decoding: message.span.bytes)
        }
        message.replaceSubrange((message.count - 4)..., with: [0xFF, 0xFF, 0, 0])
        #expect(throws: CodecError.truncated(at: message.count)) {
            try Envelope(decoding: message.span.bytes)
        }
    }

    @Test func `decoding rejects an index so large that it could overflow`() {
        var bytes = encoded(
            Envelope(
                from: "a",
                to: "b",
                term: 1,
                message: .snapshotReply(SnapshotReply(match: 1, isInstalled: true))
            )
        )
        bytes[bytes.count - 2] = 0xFF
        #expect(throws: CodecError.numberTooLarge(0xFF00_0000_0000_0001)) {
            try Envelope(decoding: bytes.span.bytes)
        }
    }

    @Test func `a configuration decodes only from its canonical encoding`() throws {
        let bytes = Self.configuration.encoded
        #expect(try Configuration(payload: bytes) == Self.configuration)
        // The first list is n1, n2, so swapping the names leaves it unsorted.
        var swapped = bytes
        swapped.swapAt(5, 8)
        #expect(throws: CodecError.badConfiguration(at: 1)) {
            try Configuration(payload: swapped)
        }
        // A node can't be both a voter and a learner.
        let twice = Configuration(voters: ["n1"], learners: ["n1"])
        #expect(twice == nil)
        #expect(throws: CodecError.trailingBytes(at: bytes.count)) {
            try Configuration(payload: bytes + [0])
        }
    }

    @Test func `a configuration at feature version 0 is written in the older encoding`() throws {
        let bytes = Self.configuration.encoded
        #expect(bytes.first == 2)
        let raised = Configuration(voters: ["n1"], level: 1)
        let first = Configuration(voters: ["n1"])
        let higher = try #require(raised?.encoded)
        #expect(higher == [3, 1] + (first?.encoded.dropFirst() ?? []))
        #expect(try Configuration(payload: higher) == raised)
        #expect(throws: CodecError.badConfiguration(at: 0)) {
            try Configuration(payload: [3, 0] + higher.dropFirst(2))
        }
    }

    @Test(arguments: [("", false), ("n1", true), ("n 1", false), ("é", false), ("a\n", false)])
    func `a node name must be nonempty printable ASCII without spaces`(name: String, isValid: Bool)
    {
        #expect((NodeID(name) != nil) == isValid)
    }

    @Test func `a node's name has at most 64 characters`() {
        #expect(NodeID(String(repeating: "n", count: 64)) != nil)
        #expect(NodeID(String(repeating: "n", count: 65)) == nil)
    }
}
