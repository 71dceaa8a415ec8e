import HTTPCommon
import Ledger
import NIOCore
import Synchronization

/// Caches encoded replies about items by request target, because all visitors of a shop request the same pages.
///
/// Entries are never invalidated. Instead, ``ReadService`` checks on each hit whether the entry's items have changed.
final class ReplyCache: Sendable {
    struct Page: Sendable {
        let target: String
        let request: ReadRequest
        /// The log position that the reply reflects.
        let position: Position
        let reply: Reply
    }

    private let content = Mutex((pages: [String: Page](), bytes: 0))
    private let bytesMax: Int

    init(bytesMax: Int) { self.bytesMax = bytesMax }

    var bytes: Int { content.withLock { $0.bytes } }

    subscript(target: String) -> Page? {
        let page = content.withLock { $0.pages[target] }
        // Swift's strings treat the Kelvin sign as equal to K, so compare the byte lengths too.
        return page?.target.utf8.count == target.utf8.count ? page : nil
    }

    /// Stores a page, first emptying the cache if it is full; popular pages come back quickly.
    func cache(_ page: Page) {
        content.withLock { content in
            if content.bytes + page.bytes > bytesMax { content = ([:], 0) }
            let before = content.pages.updateValue(page, forKey: page.target)
            content.bytes += page.bytes - (before?.bytes ?? 0)
        }
    }
}

extension ReplyCache.Page {
    /// The entry's approximate memory use, including its request and its compressed body.
    fileprivate var bytes: Int { 512 + 3 * target.utf8.count + 2 * reply.body.capacity }
}
