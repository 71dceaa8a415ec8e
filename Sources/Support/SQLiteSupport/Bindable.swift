/// A value that ``Statement/bind(values:)`` can bind to a parameter.
package protocol Bindable {
    func bind(to statement: Statement, at index: Int32)
}

extension Bindable where Self: BinaryInteger {
    package func bind(to statement: Statement, at index: Int32) {
        statement.bind(index, Int64(truncatingIfNeeded: self))
    }
}

extension Int: Bindable {}
extension Int32: Bindable {}
extension Int64: Bindable {}
extension UInt8: Bindable {}
extension UInt32: Bindable {}
extension UInt64: Bindable {}

extension String: Bindable {
    package func bind(to statement: Statement, at index: Int32) { statement.bind(index, self) }
}

extension [UInt8]: Bindable {
    package func bind(to statement: Statement, at index: Int32) { statement.bind(index, self) }
}

extension Optional: Bindable where Wrapped: Bindable {
    package func bind(to statement: Statement, at index: Int32) {
        if let self { self.bind(to: statement, at: index) } else { statement.bindNull(index) }
    }
}
