"""Finds which products and questions the rules cover, and builds the stack: the table of products with their statuses."""
