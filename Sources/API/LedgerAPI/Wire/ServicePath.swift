/// The paths of the services' methods.
///
/// Each method that isn't a command has a generated constant here.
package enum ServicePath {
    static func ledger(_ method: String) -> String { "/estoque.v1.LedgerService/\(method)" }
    static func book(_ method: String) -> String { "/estoque.v1.BookService/\(method)" }
    static func order(_ method: String) -> String { "/estoque.v1.OrderService/\(method)" }
    static func store(_ method: String) -> String { "/estoque.v1.StoreService/\(method)" }
    static func access(_ method: String) -> String { "/estoque.v1.AccessService/\(method)" }
}
