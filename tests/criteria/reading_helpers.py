"""Reading a file's criteria tables without a conversation."""

from handlers.criteria.table_file_reader import read_file


def read_tables(content, kind):
    _, tables = read_file(content, kind, is_announced=False)
    return tables
