import Raft

/// The links between scripted nodes, each a FIFO queue, with nodes identified by index.
struct ScriptNetwork {
    /// A directed link.
    struct Link: Hashable {
        let from: Int
        let to: Int
    }

    private let count: Int
    private var queues: [[ScriptPacket]]
    private var isCut: [Bool]
    /// For each link, how often each message was sent, including those that were lost.
    private var sent: [[MessageView: Int]]

    init(count: Int) {
        self.count = count
        queues = Array(repeating: [], count: count * count)
        isCut = Array(repeating: false, count: count * count)
        sent = Array(repeating: [:], count: count * count)
    }

    /// All links, ordered by sender and then by receiver.
    var links: [Link] {
        (0..<count).flatMap { from in
            (0..<count).filter { $0 != from }.map { Link(from: from, to: $0) }
        }
    }

    var isQuiet: Bool { queues.allSatisfy(\.isEmpty) }

    func queue(_ link: Link) -> [ScriptPacket] { queues[slot(link)] }

    mutating func send(_ packet: ScriptPacket, over link: Link) {
        sent[slot(link)][MessageView(packet.envelope), default: 0] += 1
        guard !isCut[slot(link)] else { return }
        queues[slot(link)].append(packet)
    }

    func sentCount(over link: Link, _ pattern: ScriptMessagePattern) -> Int {
        sent[slot(link)].reduce(0) { $0 + (pattern.matches($1.key) ? $1.value : 0) }
    }

    /// Removes and returns up to `limit` messages from the front of a link's queue.
    mutating func take(_ limit: Int, from link: Link) -> [ScriptPacket] {
        let taken = Array(queues[slot(link)].prefix(limit))
        queues[slot(link)].removeFirst(taken.count)
        return taken
    }

    /// Lets `body` reorder, duplicate or drop the queued messages of a link.
    mutating func rearrange(_ link: Link, _ body: (inout [ScriptPacket]) -> Void) {
        body(&queues[slot(link)])
    }

    /// Drops all messages in flight to a node.
    mutating func lose(to node: Int) {
        for from in 0..<count { queues[from * count + node] = [] }
    }

    mutating func setCut(_ link: Link, _ value: Bool) { isCut[slot(link)] = value }

    private func slot(_ link: Link) -> Int { link.from * count + link.to }
}
