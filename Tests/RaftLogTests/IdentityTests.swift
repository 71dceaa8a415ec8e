import Raft
import RaftLog
import Testing

@Suite struct `A data directory` {
    @Test
    func `opening another cluster's data directory fails with an error that names both clusters`()
        throws
    {
        let fixture = LogFixture()
        try fixture.open().close()
        let other = LogIdentity.Cluster(high: 1, low: 2)
        let error = #expect(throws: LogError.self) { try fixture.open(cluster: other) }
        #expect(
            error
                == .wrongCluster(
                    directory: "/data",
                    found: LogFixture.cluster,
                    expected: other
                )
        )
        let text = error.map { "\($0)" } ?? ""
        #expect(text.contains("0123456789abcdef1122334455667788"))
        #expect(text.contains("00000000000000010000000000000002"))
    }

    @Test func `opening another node's data directory fails with an error that names both nodes`()
        throws
    {
        let fixture = LogFixture()
        try fixture.open().close()
        let error = #expect(throws: LogError.self) { try fixture.open(node: "n2") }
        #expect(error == .wrongNode(directory: "/data", found: "n1", expected: "n2"))
        // The failed attempt has released the lock.
        try fixture.open().close()
    }

    @Test func `rule 19: a wiped data directory gets a new incarnation`() throws {
        #expect(try LogFixture().open(incarnation: 1).identity.incarnation == 1)
        #expect(try LogFixture().open(incarnation: 2).identity.incarnation == 2)
    }

    @Test func `a data directory's identity can be read without opening its log`() throws {
        let fixture = LogFixture()
        #expect(
            try LogStorage.identity(fileSystem: fixture.disk, directory: LogFixture.directory)
                == nil
        )
        let log = try fixture.open(incarnation: 12)
        #expect(
            try LogStorage.identity(fileSystem: fixture.disk, directory: LogFixture.directory)
                == LogIdentity(cluster: LogFixture.cluster, node: "n1", incarnation: 12)
        )
        try log.close()
    }

    @Test func `a data directory cannot be opened a second time until it is closed`() throws {
        let fixture = LogFixture()
        let first = try fixture.open()
        let error = #expect(throws: LogError.self) { try fixture.open() }
        #expect(error == .locked(directory: "/data"))
        try first.close()
        let second = try fixture.open()
        #expect(second.failure == nil)
    }

    @Test func `a data directory is unlocked when its open log is deallocated`() throws {
        let fixture = LogFixture()
        _ = try fixture.open()
        #expect(try fixture.open().failure == nil)
    }
}
