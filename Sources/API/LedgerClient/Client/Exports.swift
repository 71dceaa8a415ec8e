// Re-exports the types of commands and answers, so that `import LedgerClient` is enough.
@_exported public import Ledger
