"""Helpers and values that `test_clusters.py` shares with other tests."""


async def join(stage, code):
    phone = stage.stranger()
    await phone.send(code)
    await phone.tap("Đúng")
    return phone


async def set_up(admin, day="07/01/2027", conference="", **cluster):
    await admin.create(**cluster)
    await admin.press("Tiếp theo")
    await admin.press("Dùng bảng mẫu")
    await admin.press("Dùng bảng này")
    await admin.press("Tiếp theo")
    await admin.press("Tiếp tục", day=day)
    if conference:
        await admin.press(conference)
    assert day in admin.words
    await admin.press("Chọn ngày này")
    return await admin.invite()
