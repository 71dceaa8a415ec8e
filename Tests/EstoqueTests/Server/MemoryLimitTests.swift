import Testing

@testable import Server

struct MemoryLimitTests {
    @Test(arguments: [
        ("", "memory.max", "500\n", 1_000),
        ("0::/\n", "memory.max", "500\n", 500),
        ("0::/a/b\n", "a/b/memory.max", "max\n", 1_000),
        ("0::/a/b\n", "a/b/memory.high", "400\n", 400),
        ("0::/a/b\n", "a/memory.max", "300\n", 300),
        ("0::/a/b\n", "c/memory.max", "300\n", 1_000),
        ("2:cpu:/\n1:memory:/hidden\n0::/\n", "memory/memory.limit_in_bytes", "200\n", 200),
        ("1:memory:/\n", "memory/memory.limit_in_bytes", "18446744073709551615\n", 1_000),
    ])
    func `the memory limit is the smallest of the machine's memory and the cgroup limits`(
        groups: String,
        file: String,
        limit: String,
        expected: Int
    ) {
        let files = ["/proc/self/cgroup": groups, "/sys/fs/cgroup/\(file)": limit]
        #expect(MemoryLimit.bytes(ofMachine: 1_000) { files[$0] } == expected)
    }
}
