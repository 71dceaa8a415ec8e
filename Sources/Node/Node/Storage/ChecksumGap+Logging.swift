import Logging
import SQLiteSupport

extension ChecksumGap {
    /// Logs that page checksums are unavailable, because damage that exists at this moment will never be detected.
    func log(to logger: Logger) {
        switch self {
        case .missing:
            logger.notice("the database has no page checksums yet; computing them")
        case .dropped:
            logger.warning(
                "dropped the page checksums and will compute them again, because another program wrote the database or its header has changed"
            )
        case .noSpace:
            logger.warning(
                "the disk is too full for page checksums; pages are not verified until the node is restarted"
            )
        }
    }
}
