// What a client's commands and answers consist of comes with it: one import does.
@_exported public import Ledger
