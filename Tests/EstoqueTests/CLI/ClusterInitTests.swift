import ArgumentParser
import Foundation
import TestSupport
import Testing

@testable import CLI
@testable import ProcessSupport
@testable import Server

@Suite struct ClusterInitTests {
    private static let nodes = ["n1=10.0.0.1", "n2=DB2.example", "n3=fd00::3"]

    @Test(arguments: [
        ("n1", "must be ID=HOST"),
        ("n1=10.0.0.1:7001", "without a port"),
        ("n1=10.0.0.256", "IP address or host name"),
        ("n1=0.0.0.0", "IP address or host name"),
        ("n1=*.example", "IP address or host name"),
        ("../n1=10.0.0.1", "a node needs a name"),
        ("authority=10.0.0.1", "a node needs a name"),
        ("n1=a n1=b", "n1 is named twice"),
        ("n1=db n2=DB", "db is named twice"),
        ("ana=10.0.0.1", "--admin 'ana'"),
        ("a=a b=b c=c d=d e=e f=f", "one to five nodes"),
    ])
    func `cluster init refuses bad arguments and says why`(arguments: String, words: String) {
        let error = #expect(throws: ValidationError.self) {
            try ClusterPlan(nodes: arguments.split(separator: " ").map(String.init), admin: "ana")
        }
        #expect(error?.message.contains(words) == true, "\(error?.message ?? "")")
    }

    @Test(arguments: [("n1", "10.0.0.1:7011"), ("n2", "0.0.0.0:7011"), ("n3", "[fd00::3]:7011")])
    func `the settings that cluster init writes for a server pass check-config`(
        node: String,
        rpc: String
    ) async throws {
        let directory = try TemporaryDirectory()
        try ClusterPlan(nodes: Self.nodes, admin: "ana").write(to: directory.path("shops"))
        let folder = directory.path("shops/\(node)")
        let options = try NodeOptions.parse([
            "--config", "\(folder)/node.json", "--certificates", "\(folder)/certificates",
        ])
        let summary = try options.resolve().summary
        #expect(summary.contains("rpc address   \(rpc)\n"), "\(summary)")
        #expect(summary.contains("n1=10.0.0.1:7001,n2=db2.example:7001,n3=[fd00::3]:7001"))
    }

    @Test
    func
        `cluster init writes distinct private keys that only their owner can read, and overwrites nothing`()
        throws
    {
        let directory = try TemporaryDirectory()
        let (root, manager) = (directory.path("shops"), FileManager.default)
        let plan = try ClusterPlan(nodes: Self.nodes, admin: "ana")
        try plan.write(to: root)
        func keys() throws -> [String: String] {
            let files = try manager.subpathsOfDirectory(atPath: root).compactMap { name in
                (try? String(contentsOfFile: "\(root)/\(name)", encoding: .utf8)).map { (name, $0) }
            }
            return Dictionary(uniqueKeysWithValues: files.filter { $0.1.contains("PRIVATE KEY") })
        }
        func mode(_ name: String) throws -> Int? {
            try manager.attributesOfItem(atPath: "\(root)/\(name)")[.posixPermissions] as? Int
        }
        let before = try keys()
        // Eight keys: the authority, the admin, and a node and a backup client for each of three servers.
        #expect(before.count == 8 && Set(before.values).count == 8)
        #expect(try mode(".") == 0o700)
        for name in before.keys { #expect(try mode(name) == 0o600) }

        #expect(throws: CommandFailure.self) { try plan.write(to: root) }
        #expect(try keys() == before)
    }
}
