import Testing

@testable import AgentCore

/// Pins the bytes of what a store's agent keeps in its database.
struct AgentBytesTests {
    @Test func `the agent's records keep their bytes`() throws {
        try Pins.with("agent-records") { pins in
            for (kind, form, record) in Sample.agentRows {
                try pins.check(form.isEmpty ? "\(kind)" : "\(kind) \(form)", record) {
                    $0.encoded()
                } read: {
                    try AgentRecord(kind, $0)
                }
            }
        }
    }

    @Test func `the answers to tills keep their bytes`() throws {
        try Pins.with("till-answers") { pins in
            for (name, answer) in Sample.tillAnswers {
                try pins.check(
                    name,
                    answer,
                    write: { $0.encoded() },
                    read: { try AnsweredTill($0) }
                )
            }
        }
    }
}
