"""The checks of estoque-connect; every module here is imported, and registers its checks with `harness.check`."""
