"""Count the SQL statements of a press, from the inbox to the screen that is shown."""

from tests.statements import record_statements


async def list_home_statements(stage, phone):
    """Press the home button; return its statements, without those that begin transactions."""
    await stage.later(minutes=1)  # the checks of open calls are over by then
    await phone.send("/help")
    with record_statements(stage.database.engine) as statements:
        await phone.tap("Trang chính")
    return statements
