import HTTPCommon
import Ledger
import NIOCore
import Synchronization

/// Caches encoded replies about items by request target, because all visitors of a shop request the same pages.
///
/// Entries are never invalidated. Instead, ``ReadService`` checks on each hit whether the entry's items have changed.
final class ReplyCache: Sendable {
    final class Page: Sendable {
        let target: String
        let request: ReadRequest
        /// The log position that the reply reflects.
        let position: Position
        let reply: Reply

        init(target: String, request: ReadRequest, position: Position, reply: Reply) {
            (self.target, self.request) = (target, request)
            (self.position, self.reply) = (position, reply)
        }

        /// The entry's approximate memory use, including its request and its compressed body.
        fileprivate var bytes: Int { 512 + 3 * target.utf8.count + reply.body.capacity * 5 / 4 }
    }

    private struct Content {
        var pages: [String: Page] = [:]
        /// The targets of all pages, oldest first.
        var order = CircularBuffer<String>()
        var bytes = 0
        /// The hashes of recently requested targets, each in the slot that its low bits select.
        var recent = [Int](repeating: 0, count: 16_384)
    }

    private let content = Mutex(Content())
    private let bytesMax: Int

    init(bytesMax: Int) { self.bytesMax = bytesMax }

    var bytes: Int { content.withLock { $0.bytes } }

    subscript(target: String) -> Page? {
        let page = content.withLock { $0.pages[target] }
        // Swift's strings treat the Kelvin sign as equal to K, so compare the byte lengths too.
        return page?.target.utf8.count == target.utf8.count ? page : nil
    }

    /// Notes a request, and returns whether its target was requested recently.
    ///
    /// Most lists of items are requested only once, and caching those would evict the popular pages.
    func isRepeated(_ target: String) -> Bool {
        let hash = target.hashValue
        return content.withLock { content in
            let slot = hash & (content.recent.count - 1)
            defer { content.recent[slot] = hash }
            return content.recent[slot] == hash
        }
    }

    /// Stores a page, and evicts the oldest ones if the cache is full.
    func cache(_ page: Page) {
        content.withLock { content in
            let before = content.pages.updateValue(page, forKey: page.target)
            if before == nil { content.order.append(page.target) }
            content.bytes += page.bytes - (before?.bytes ?? 0)
            while content.bytes > bytesMax, let oldest = content.order.popFirst() {
                content.bytes -= content.pages.removeValue(forKey: oldest)?.bytes ?? 0
            }
        }
    }
}
