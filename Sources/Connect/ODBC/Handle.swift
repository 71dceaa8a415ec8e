import CODBC

/// An ODBC environment, connection or statement, which is freed before its parent.
final class Handle {
    let pointer: SQLHANDLE
    private let type: SQLSMALLINT
    private let parent: Handle?

    init(_ type: Int32, in parent: Handle? = nil) throws(ODBCError) {
        var pointer: SQLHANDLE?
        let code = SQLAllocHandle(SQLSMALLINT(type), parent?.pointer, &pointer)
        try parent?.check(code)
        guard let pointer else { throw ODBCError("unixODBC could not be initialized") }
        self.pointer = pointer
        self.type = SQLSMALLINT(type)
        self.parent = parent
    }

    deinit {
        if type == SQL_HANDLE_DBC {
            // A connection with an open transaction can't be closed.
            SQLEndTran(type, pointer, SQLSMALLINT(SQL_ROLLBACK))
            SQLDisconnect(pointer)
        }
        SQLFreeHandle(type, pointer)
    }

    /// Throws the driver's message if a call on this handle has failed.
    func check(_ code: SQLRETURN) throws(ODBCError) {
        guard ![SQL_SUCCESS, SQL_SUCCESS_WITH_INFO, SQL_NO_DATA].contains(Int32(code)) else {
            return
        }
        var state = [SQLCHAR](repeating: 0, count: 6)
        var text = [SQLCHAR](repeating: 0, count: 1_024)
        var (native, length): (SQLINTEGER, SQLSMALLINT) = (0, 0)
        SQLGetDiagRec(type, pointer, 1, &state, &native, &text, 1_024, &length)
        let message = String(terminated: text).split(whereSeparator: \.isWhitespace)
        throw ODBCError(message.joined(separator: " "), state: String(terminated: state))
    }
}

extension String {
    init(terminated bytes: [SQLCHAR]) {
        self.init(decoding: bytes.prefix { $0 != 0 }, as: UTF8.self)
    }
}

/// Wraps a number as the pointer in which ODBC takes the value of an attribute.
func attribute(_ number: some BinaryInteger) -> SQLPOINTER? { SQLPOINTER(bitPattern: Int(number)) }
