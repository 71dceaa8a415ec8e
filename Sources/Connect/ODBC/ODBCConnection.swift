import CODBC

/// A connection through unixODBC, whose calls block and must come from one thread at a time.
package final class ODBCConnection {
    /// The name of the database system, such as `PostgreSQL`.
    package let system: String
    private let connection: Handle

    /// The timeout for logging in and for each statement, where the driver supports one.
    private static let timeoutSeconds = 60

    /// Connects with an ODBC connection string, such as `DSN=till` or `Driver=SQLite3;Database=till.db`.
    package init(_ text: String) throws(ODBCError) {
        let environment = try Handle(SQL_HANDLE_ENV)
        try environment.check(
            SQLSetEnvAttr(environment.pointer, SQL_ATTR_ODBC_VERSION, attribute(SQL_OV_ODBC3), 0)
        )
        connection = try Handle(SQL_HANDLE_DBC, in: environment)
        let pointer = connection.pointer
        SQLSetConnectAttr(pointer, SQL_ATTR_LOGIN_TIMEOUT, attribute(Self.timeoutSeconds), 0)
        var bytes = Array(text.utf8) + [0]
        let prompt = SQLUSMALLINT(SQL_DRIVER_NOPROMPT)
        try connection.check(
            SQLDriverConnect(pointer, nil, &bytes, SQLSMALLINT(SQL_NTS), nil, 0, nil, prompt)
        )
        system = Self.info(SQL_DBMS_NAME, of: connection)
    }

    private static func info(_ kind: Int32, of connection: Handle) -> String {
        var text = [SQLCHAR](repeating: 0, count: 128)
        SQLGetInfo(connection.pointer, SQLUSMALLINT(kind), &text, 128, nil)
        return String(terminated: text)
    }

    /// The character that quotes a table's or column's name, or an empty string if the database has none.
    package var identifierQuote: String {
        Self.info(SQL_IDENTIFIER_QUOTE_CHAR, of: connection).filter { $0 != " " }
    }

    /// Starts a transaction in which all queries see one state of the database.
    package func beginSnapshot() throws(ODBCError) {
        // In these systems a repeatable read is a snapshot and takes no locks. Elsewhere it would show new rows.
        let level =
            ["PostgreSQL", "MariaDB", "MySQL"].contains(system)
            ? SQL_TXN_REPEATABLE_READ : SQL_TXN_SERIALIZABLE
        try connection.check(
            SQLSetConnectAttr(connection.pointer, SQL_ATTR_TXN_ISOLATION, attribute(level), 0)
        )
        try connection.check(
            SQLSetConnectAttr(
                connection.pointer,
                SQL_ATTR_AUTOCOMMIT,
                attribute(SQL_AUTOCOMMIT_OFF),
                0
            )
        )
    }

    /// Runs a statement, and returns its rows.
    package func query(_ sql: String, _ parameters: [Parameter] = []) throws(ODBCError) -> Table {
        let statement = try Handle(SQL_HANDLE_STMT, in: connection)
        SQLSetStmtAttr(statement.pointer, SQL_ATTR_QUERY_TIMEOUT, attribute(Self.timeoutSeconds), 0)
        let bound = parameters.map(BoundParameter.init)
        defer { extendLifetime(bound) }
        for (index, parameter) in bound.enumerated() {
            try statement.check(parameter.bind(to: statement, at: SQLUSMALLINT(index + 1)))
        }
        var bytes = Array(sql.utf8) + [0]
        try statement.check(SQLExecDirect(statement.pointer, &bytes, SQL_NTS))
        return try rows(of: statement)
    }

    /// Returns the tables and views, as ODBC's `SQLTables` lists them.
    package func tables() throws(ODBCError) -> Table {
        let statement = try Handle(SQL_HANDLE_STMT, in: connection)
        var types = Array("TABLE,VIEW".utf8) + [0]
        try statement.check(
            SQLTables(statement.pointer, nil, 0, nil, 0, nil, 0, &types, SQLSMALLINT(SQL_NTS))
        )
        return try rows(of: statement)
    }

    private func rows(of statement: Handle) throws(ODBCError) -> Table {
        var count: SQLSMALLINT = 0
        try statement.check(SQLNumResultCols(statement.pointer, &count))
        var table = Table(columns: [], rows: [])
        guard count > 0 else { return table }
        let columns = 1...SQLUSMALLINT(count)
        var buffer = [SQLCHAR](repeating: 0, count: 4_096)
        for column in columns {
            var (length, type, digits, nullable):
                (SQLSMALLINT, SQLSMALLINT, SQLSMALLINT, SQLSMALLINT) = (0, 0, 0, 0)
            var size: SQLULEN = 0
            try statement.check(
                SQLDescribeCol(
                    statement.pointer,
                    column,
                    &buffer,
                    512,
                    &length,
                    &type,
                    &size,
                    &digits,
                    &nullable
                )
            )
            table.columns.append(String(terminated: buffer))
        }
        while true {
            let code = SQLFetch(statement.pointer)
            guard code != SQL_NO_DATA else { return table }
            try statement.check(code)
            var row: [String?] = []
            row.reserveCapacity(columns.count)
            for column in columns { row.append(try text(column, of: statement, &buffer)) }
            table.rows.append(row)
        }
    }

    /// Returns a value of the current row, cut to the buffer's size, which exceeds every limit of the ledger.
    private func text(
        _ column: SQLUSMALLINT,
        of statement: Handle,
        _ buffer: inout [SQLCHAR]
    ) throws(ODBCError) -> String? {
        var length: SQLLEN = 0
        let size = buffer.count
        try statement.check(
            SQLGetData(statement.pointer, column, SQLSMALLINT(SQL_C_CHAR), &buffer, size, &length)
        )
        guard length != SQL_NULL_DATA else { return nil }
        guard (0..<size).contains(length) else { return String(terminated: buffer) }
        return String(decoding: buffer[..<length], as: UTF8.self)
    }
}

/// A parameter in memory that stays in place, because the driver reads it only when the statement runs.
private final class BoundParameter {
    private let value: UnsafeMutableRawBufferPointer
    private let length = UnsafeMutablePointer<SQLLEN>.allocate(capacity: 1)
    private let types: (c: Int32, sql: Int32)

    init(_ parameter: Parameter) {
        let bytes: [UInt8]
        switch parameter {
        case .integer(let number):
            (bytes, types) = (
                withUnsafeBytes(of: number, Array.init),
                (SQL_BIGINT + SQL_SIGNED_OFFSET, SQL_BIGINT)
            )
        case .text(let text): (bytes, types) = (Array(text.utf8), (SQL_C_CHAR, SQL_VARCHAR))
        case .null: (bytes, types) = ([], (SQL_C_CHAR, SQL_VARCHAR))
        }
        value = .allocate(byteCount: bytes.count + 1, alignment: 8)
        value.copyBytes(from: bytes + [0])
        length.initialize(to: parameter == .null ? SQLLEN(SQL_NULL_DATA) : bytes.count)
    }

    deinit {
        value.deallocate()
        length.deallocate()
    }

    func bind(to statement: Handle, at number: SQLUSMALLINT) -> SQLRETURN {
        SQLBindParameter(
            statement.pointer,
            number,
            SQLSMALLINT(SQL_PARAM_INPUT),
            SQLSMALLINT(types.c),
            SQLSMALLINT(types.sql),
            SQLULEN(value.count),
            0,
            value.baseAddress,
            value.count,
            length
        )
    }
}
