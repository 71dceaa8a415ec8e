import CODBC

/// A connection through unixODBC, whose calls block and must come from one thread at a time.
package final class ODBCConnection {
    /// The name of the database system, such as `PostgreSQL`.
    package let system: String
    private let traits: DatabaseSystem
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
        traits = .named(system)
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

    /// Starts a transaction in which all queries see one state of the database, unless that would take locks.
    func beginSnapshot() throws(ODBCError) {
        switch traits.snapshot {
        case .isolation(let level)?: try set(SQL_ATTR_TXN_ISOLATION, to: level)
        case .statement(let sql, let allowedIf)?:
            guard try query(allowedIf).rows == [["1"]] else { return }
            _ = try run(sql, [])
        case nil: return
        }
        try set(SQL_ATTR_AUTOCOMMIT, to: SQL_AUTOCOMMIT_OFF)
    }

    private func set(_ name: Int32, to value: some BinaryInteger) throws(ODBCError) {
        try connection.check(SQLSetConnectAttr(connection.pointer, name, attribute(value), 0))
    }

    /// Runs a statement, and returns its rows.
    package func query(_ sql: String, _ parameters: [Parameter] = []) throws(ODBCError) -> Table {
        let (statement, bound) = try run(sql, parameters)
        defer { extendLifetime(bound) }
        return try rows(of: statement)
    }

    /// Runs a statement, and returns the number of rows that it affected.
    func execute(_ sql: String, _ parameters: [Parameter]) throws(ODBCError) -> Int {
        let (statement, bound) = try run(sql, parameters)
        defer { extendLifetime(bound) }
        var count: SQLLEN = 0
        try statement.check(SQLRowCount(statement.pointer, &count))
        guard count >= 0 else {
            throw ODBCError(
                "the driver doesn't say how many rows the statement changed: use a plain INSERT, UPDATE or DELETE"
            )
        }
        return count
    }

    /// Returns the database's error if a statement names a table or column that it lacks.
    ///
    /// The statement isn't run.
    func unknownName(in sql: String, _ parameters: [Parameter]) -> ODBCError? {
        do {
            guard system != "SQLite" else {
                // Its driver prepares only queries, and refuses a text with several statements.
                _ = try query("EXPLAIN \(sql)", parameters)
                return nil
            }
            let statement = try Handle(SQL_HANDLE_STMT, in: connection)
            var (bytes, count) = (Array(sql.utf8) + [0], SQLSMALLINT(0))
            try statement.check(SQLPrepare(statement.pointer, &bytes, SQL_NTS))
            // PostgreSQL's driver sends the statement only now.
            try statement.check(SQLNumResultCols(statement.pointer, &count))
            return nil
        } catch {
            // A statement with another error may still run, once the types of its parameters are known.
            let unknown = /SQLSTATE 42(S02|S22|P01|703)|no such (table|column)|has no column/
            return error.description.contains(unknown) ? error : nil
        }
    }

    /// Runs a statement, and returns it with its parameters, which must live as long as it is used.
    private func run(
        _ sql: String,
        _ parameters: [Parameter]
    ) throws(ODBCError) -> (Handle, [BoundParameter]) {
        let statement = try Handle(SQL_HANDLE_STMT, in: connection)
        let pointer = statement.pointer
        SQLSetStmtAttr(pointer, SQL_ATTR_QUERY_TIMEOUT, attribute(Self.timeoutSeconds), 0)
        var bytes = Array(sql.utf8) + [0]
        // Only a prepared statement knows the types of its parameters.
        let prepares = traits.integers == .wrapping
        if prepares { try statement.check(SQLPrepare(pointer, &bytes, SQL_NTS)) }
        var bound: [BoundParameter] = []
        for (index, given) in parameters.enumerated() {
            let number = SQLUSMALLINT(index + 1)
            let value = prepares ? try given.fitted(to: statement, at: number) : given
            bound.append(BoundParameter(value, integers: traits.integers))
            try statement.check(bound[index].bind(to: statement, at: number))
        }
        try statement.check(
            prepares ? SQLExecute(pointer) : SQLExecDirect(pointer, &bytes, SQL_NTS)
        )
        return (statement, bound)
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
            table.types.append(ColumnType(Int32(type), decimals: Int(digits)))
        }
        while true {
            let code = SQLFetch(statement.pointer)
            guard code != SQL_NO_DATA else { return table }
            try statement.check(code)
            var row: [String?] = []
            row.reserveCapacity(columns.count)
            for column in columns {
                guard let length = try read(column, of: statement, into: &buffer) else {
                    row.append(nil)
                    continue
                }
                let text = String(validating: buffer[..<length], as: UTF8.self)
                if text == nil { table.encodingRemedies[row.count] = traits.encodingRemedy }
                row.append(text)
            }
            table.rows.append(row)
        }
    }

    /// Reads a value of the current row, and returns its length, or nil for NULL.
    ///
    /// The value is cut to the buffer's size, which exceeds every limit of the ledger.
    private func read(
        _ column: SQLUSMALLINT,
        of statement: Handle,
        into buffer: inout [SQLCHAR]
    ) throws(ODBCError) -> Int? {
        var length: SQLLEN = 0
        let size = buffer.count
        try statement.check(
            SQLGetData(statement.pointer, column, SQLSMALLINT(SQL_C_CHAR), &buffer, size, &length)
        )
        guard length != SQL_NULL_DATA else { return nil }
        guard !(0..<size).contains(length) else { return length }
        // The cut may have split the last character, so the value ends before that character's first byte.
        return buffer.prefix { $0 != 0 }.lastIndex { $0 & 0xC0 != 0x80 } ?? 0
    }
}

extension ColumnType {
    fileprivate init(_ type: Int32, decimals: Int) {
        switch type {
        case SQL_TINYINT, SQL_SMALLINT, SQL_INTEGER, SQL_BIGINT: self = .wholeNumber
        case SQL_NUMERIC, SQL_DECIMAL: self = decimals == 0 ? .wholeNumber : .other
        case SQL_TIMESTAMP, SQL_TYPE_TIMESTAMP: self = .time
        default: self = .other
        }
    }
}
