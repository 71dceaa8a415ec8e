"""The checks of estoque-connect."""
