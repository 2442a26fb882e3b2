"""Count the SQL statements of a press, from the inbox to the screen that is shown."""

from sqlalchemy import event


async def list_home_statements(stage, phone):
    """Press the home button; return its statements, without those that begin transactions."""
    await stage.later(seconds=5)
    await phone.send("/help")
    said = []
    listener = (stage.database.engine, "before_cursor_execute", lambda *call: said.append(call[2]))
    event.listen(*listener)
    try:
        await phone.tap("Trang chính")
    finally:
        event.remove(*listener)
    return [each for each in said if not each.startswith(("BEGIN", "SAVEPOINT", "RELEASE"))]
