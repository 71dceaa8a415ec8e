import CODBC

/// A parameter in memory that stays in place, because the driver reads it only when the statement runs.
final class BoundParameter {
    private let value: UnsafeMutableRawBufferPointer
    private let length = UnsafeMutablePointer<SQLLEN>.allocate(capacity: 1)
    private let types: (c: Int32, sql: Int32)

    init(_ parameter: Parameter, integers: DatabaseSystem.Integers) {
        let bytes: [UInt8]
        switch parameter {
        case .integer(let number), .bound(let number):
            if integers == .digits {
                (bytes, types) = (Array(String(number).utf8), (SQL_C_CHAR, SQL_DECIMAL))
            } else {
                bytes = withUnsafeBytes(of: number, Array.init)
                types = (SQL_BIGINT + SQL_SIGNED_OFFSET, SQL_BIGINT)
            }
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

extension Parameter {
    /// Returns a value that fits the type of a prepared statement's parameter, or throws if none means the same.
    func fitted(to statement: Handle, at number: SQLUSMALLINT) throws(ODBCError) -> Parameter {
        var (type, scale, nullable): (SQLSMALLINT, SQLSMALLINT, SQLSMALLINT) = (0, 0, 0)
        var precision: SQLULEN = 0
        try statement.check(
            SQLDescribeParam(statement.pointer, number, &type, &precision, &scale, &nullable)
        )
        return try fitted(toType: Int32(type), precision: Int(precision), scale: Int(scale))
    }

    func fitted(toType type: Int32, precision: Int, scale: Int) throws(ODBCError) -> Parameter {
        // Firebird stores a decimal as the smallest integer type that has its digits.
        let isDecimal = type == SQL_NUMERIC || type == SQL_DECIMAL
        var limit = Int64.max
        if type == SQL_INTEGER || isDecimal && precision <= 9 { limit = Int64(Int32.max) }
        if type == SQL_SMALLINT || isDecimal && precision <= 4 { limit = Int64(Int16.max) }
        for _ in 0..<(isDecimal ? abs(scale) : 0) { limit /= 10 }
        switch self {
        case .bound(let number): return .bound(max(-limit, min(number, limit)))
        case .integer(let number) where number.magnitude > limit.magnitude:
            throw ODBCError("\(number) is too large for its column", state: "22003")
        default: return self
        }
    }
}
