"""What the head types about a past meeting is read whole, or refused."""

from contextlib import suppress
from datetime import datetime
from random import Random
from types import SimpleNamespace

import pytest

from handlers.write_up import honour_readers, readers, vote_readers
from handlers.write_up.honour_readers import REST, KnownHonour
from models.shared.dates import ZONE
from models.shared.refusals import Refusal
from models.voting import refusals
from models.voting.rules.write_up import HallMatter, Way

HEAD, DEPUTY = HallMatter.HEAD, HallMatter.DEPUTY
NAMES = (
    "Sở Tài chính",
    "Sở Tư pháp",
    "Sở Nội vụ",
    "Thanh tra tỉnh",
    "Sở Y tế",
    "Sở Lao động - Thương binh và Xã hội",
    "Sở Văn hóa, Thể thao và Du lịch",
)
MEMBERS = [SimpleNamespace(unit_id=n, name=x, short_name=x) for n, x in enumerate(NAMES, 1)]
LISTED = {unit.unit_id: unit for unit in MEMBERS}
FLAG, CERTIFICATE = "Cờ thi đua của UBND tỉnh", "Bằng khen của Chủ tịch UBND tỉnh"
STATE_FLAG = "Cờ thi đua của Chính phủ"
KNOWN = [
    KnownHonour(FLAG, "the provincial Emulation Flag", is_usual=True),
    KnownHonour(CERTIFICATE, "the Chairman's Certificate", is_usual=True),
    KnownHonour(STATE_FLAG, "the Government's Emulation Flag", is_usual=False),
]
HELD = datetime(2026, 12, 24, 14, tzinfo=ZONE)
NOW = datetime(2026, 12, 28, 10, tzinfo=ZONE)


def read_start(text, earlier=HELD):
    return f"{readers.read_start(text, earlier, NOW).astimezone(ZONE):%H:%M %d/%m}"


def read_absent(text):
    return readers.read_absent_units(text, (5,), MEMBERS, LISTED)


def read_excused(text):
    return {*read_reasons(text)}


def read_reasons(text):
    members = [*MEMBERS, SimpleNamespace(unit_id=8, name="Huyện Ba Vì", short_name="Ba Vì")]
    listed = {unit.unit_id: unit for unit in members}
    return readers.read_excused_units(text, {5: ""}, members, listed)


def read_nominees(text, offices=(HEAD, DEPUTY)):
    return vote_readers.read_nominees(text, offices, MEMBERS).candidates


def read_honours(text):
    return honour_readers.read_honours(text, MEMBERS, KNOWN).by_unit


def read_dissent(text):
    return vote_readers.read_dissent(text, {5: "no"}, MEMBERS, LISTED)


def read_slips(text):
    return vote_readers.read_figures(text, (), MEMBERS, 7)


def read_choice(text):
    return vote_readers.read_figures(text, (2, 3), MEMBERS, 7)


@pytest.mark.parametrize(
    ("read", "text", "meaning"),
    [
        (read_start, "8h30", "08:30 24/12"),
        (read_start, "15h", "15:00 24/12"),
        (read_start, "23/12", "14:00 23/12"),
        (read_start, "chiều 23/12", "14:00 23/12"),
        (read_start, "sáng 23/12", "08:00 23/12"),
        (read_start, "buổi sáng", "08:00 24/12"),
        (read_start, "3h chiều ngày 23/12", "15:00 23/12"),
        (read_start, "8h hôm nay", "08:00 28/12"),
        (read_start, "2026-12-23T09:15", "09:15 23/12"),
        (readers.read_chair, "đ/c Lê Minh - Giám đốc Sở Y tế", "Lê Minh, Giám đốc Sở Y tế"),
        (read_absent, "vắng Tư pháp và Nội vụ", (2, 3)),
        (read_absent, "không", ()),
        (read_absent, "không ai", ()),
        (read_absent, "Tư pháp vắng có lý do", (2,)),
        (read_absent, "Tư pháp nữa", (2, 5)),
        (read_absent, "Y tế có mặt", ()),
        (read_excused, "Tư pháp nữa", {5}),
        (read_excused, "Tư pháp vắng có lý do", {2, 5}),
        (read_excused, "vang tu phap co phep", {2, 5}),
        (read_excused, "Tư pháp và Nội vụ vắng mặt có phép, Y tế vắng không phép", {2, 3}),
        (read_excused, "Y tế vắng, Nội vụ vắng có lý do", {3}),
        (read_excused, "Y tế không phép, Nội vụ (có phép), Tư pháp", {3}),
        (read_excused, "Tư pháp vắng có lý do, Y tế có mặt", {2}),
        (read_excused, "vắng có lý do: Tư pháp, Nội vụ", {2, 3, 5}),
        (read_absent, "Tư pháp vắng do đi công tác, Nội vụ vắng", (2, 3)),
        (read_reasons, "Y tế vắng do đi công tác.", {5: "đi công tác"}),
        (read_reasons, "vắng Y tế vì bận họp", {5: "bận họp"}),
        (read_reasons, "Y tế vắng có phép (do ốm)", {5: "ốm"}),
        (read_reasons, "Y tế vắng có lý do vì ốm", {5: "ốm"}),
        (read_reasons, "Y tế vắng do ốm; Ba Vì vắng vì lũ, Nội vụ vắng", {5: "ốm", 8: "lũ"}),
        (read_reasons, "Y tế, Ba Vì vắng", {}),
        (read_absent, "Vắng Sở Nội vụ (đi công tác)", (3,)),
        (read_reasons, "Vắng Sở Y tế (đi công tác)", {5: "đi công tác"}),
        (read_reasons, "Y tế (ốm), Nội vụ (bận họp), Tư pháp", {5: "ốm", 3: "bận họp"}),
        (read_reasons, "Y tế vắng có phép (đi học)", {5: "đi học"}),
        (read_nominees, "Tư pháp, Y tế", {HEAD: {2: None}, DEPUTY: {5: None}}),
        (read_nominees, "phó Tư pháp; trưởng Y tế", {HEAD: {5: None}, DEPUTY: {2: None}}),
        (read_nominees, "Tư pháp trưởng, Y tế phó", {HEAD: {2: None}, DEPUTY: {5: None}}),
        (read_nominees, "Cụm phó là Tư pháp", {DEPUTY: {2: None}}),
        (read_nominees, "luân phiên: Tư pháp", {HEAD: {2: None}}),
        (read_nominees, "Tư pháp 4, Nội vụ 3; Y tế 7", {HEAD: {2: 4, 3: 3}, DEPUTY: {5: 7}}),
        (
            read_nominees,
            "trưởng Sở Tư pháp: 4 phiếu, Sở Nội vụ: 3/7\nphó Thanh tra",
            {HEAD: {2: 4, 3: 3}, DEPUTY: {4: None}},
        ),
        (read_honours, "Y tế cờ, Nội vụ BK; Tư pháp không", {5: (FLAG,), 3: (CERTIFICATE,), 2: ()}),
        (
            read_honours,
            "Cờ thi đua: Y tế, Nội vụ\nBằng khen: Tư pháp",
            {5: (FLAG,), 3: (FLAG,), 2: (CERTIFICATE,)},
        ),
        (read_honours, "tặng bằng khen cho Y tế, Nội vụ", {5: (CERTIFICATE,), 3: (CERTIFICATE,)}),
        (read_honours, "Y tế cờ; còn lại bằng khen", {5: (FLAG,), REST: (CERTIFICATE,)}),
        (read_honours, "Y tế cờ Chính phủ\nY tế cờ UBND tỉnh", {5: (STATE_FLAG, FLAG)}),
        (read_honours, "Y tế: cờ và giấy khen", {5: (FLAG, "Giấy khen")}),
        (read_honours, "Y tế cờ của Ủy ban MTTQ tỉnh", {5: ("Cờ của Ủy ban MTTQ tỉnh",)}),
        (read_honours, "Y tế tập thể lao động xuất sắc", {5: ("Tập thể lao động xuất sắc",)}),
        (read_honours, "Y tế: Đơn vị quyết thắng", {5: ("Đơn vị quyết thắng",)}),
        (read_honours, "Y tế bằng khen của Bộ Tài chính", {5: ("Bằng khen của Bộ Tài chính",)}),
        (read_honours, f"1. {NAMES[5]} cờ\n2. {NAMES[6]} bk", {6: (FLAG,), 7: (CERTIFICATE,)}),
        (read_dissent, "Tư pháp", {2: "no"}),
        (read_dissent, "Tư pháp không ý kiến nữa", {2: "abstain", 5: "no"}),
        (read_dissent, "Y tế đồng ý", {}),
        (read_slips, "đồng ý 5, không đồng ý 2", {"yes": 5, "no": 2}),
        (read_slips, "6 đồng ý, 1 không hợp lệ", {"yes": 6, "invalid": 1}),
        (read_slips, "7/7 phiếu", {"yes": 7}),
        (read_slips, "6/7 phiếu đồng ý", {"yes": 6}),
        (read_choice, "Sở Tư pháp: 4\nSở Nội vụ: 3", {"u2": 4, "u3": 3}),
        (read_choice, "4 Tư pháp, 2 Nội vụ, 1 phiếu trắng", {"u2": 4, "u3": 2, "blank": 1}),
        (vote_readers.read_way, "bầu bằng phiếu kín", Way.SLIPS),
        (vote_readers.read_way, "giơ tay, đồng ý hết", Way.UNANIMOUS),
        (vote_readers.read_way, "thống nhất, không biểu quyết", Way.AGREED),
        (vote_readers.read_way, "Tư pháp giơ tay", None),
        (readers.split_off_line_number, "1 8h ngày 7/1", (1, "8h ngày 7/1")),
        (readers.split_off_line_number, "dòng 8: Thanh tra", (8, "Thanh tra")),
        (readers.split_off_line_number, "8", (8, "")),
        (readers.split_off_line_number, "8h30", None),
        (readers.split_off_line_number, "7/1", None),
    ],
)
def test_an_answer_is_read(read, text, meaning):
    assert read(text) == meaning


@pytest.mark.parametrize(
    ("read", "text", "refusal"),
    [
        (lambda text: read_start(text, None), "8h30", refusals.DayNeeded),
        (read_absent, "Tư pháp có mặt", refusals.UnitsNotRead),
        (read_absent, "Tư pháp vắng do ốm và Nội vụ", refusals.UnitsNotRead),
        (read_absent, "Tư pháp vắng do ốm và 3 vắng", refusals.UnitsNotRead),
        (read_absent, "Tư pháp (đi muộn)", refusals.UnitsNotRead),
        (read_absent, "Tư pháp (không báo)", refusals.UnitsNotRead),
        (read_absent, "Tư pháp (đồng chí Lan)", refusals.UnitsNotRead),
        (read_reasons, "vắng Tư pháp, Nội vụ (đi công tác)", refusals.UnitsNotRead),
        (read_nominees, "trưởng Tư pháp; phó Y tế, bỏ phiếu kín", refusals.NomineesNotRead),
        (read_nominees, "luân phiên, trưởng bỏ phiếu kín Y tế", refusals.NomineesNotRead),
        (read_nominees, "Tư pháp, Nội vụ, Y tế", refusals.NomineesNotRead),
        (read_nominees, "Tư pháp 4, Nội vụ 3", refusals.NomineesNotRead),
        (read_nominees, "trưởng Tư pháp 4, Nội vụ", refusals.NomineesNotRead),
        (read_nominees, "trưởng Tư pháp, Công an tỉnh", refusals.NomineesNotRead),
        (read_nominees, "trưởng Tư pháp, phó", refusals.NomineesNotRead),
        (lambda text: read_nominees(text, [DEPUTY]), "trưởng Y tế", refusals.NomineesNotRead),
        (read_honours, "Tư pháp", refusals.HonoursNotRead),
        (read_honours, "Tư pháp có", refusals.HonoursNotRead),
        (read_honours, "Cờ: Tư pháp, Sở Xây dựng", refusals.HonoursNotRead),
        (read_honours, "Tư pháp\nY tế bằng khen", refusals.HonoursNotRead),
        (read_honours, "Tư pháp: mục 3 còn 9 vì nộp chậm", refusals.HonoursNotRead),
        (read_honours, ";", refusals.HonoursNotRead),
        (read_honours, "Tư pháp cờ Chính phủ; Y tế cờ", refusals.HonourNameNeeded),
        (read_dissent, "Tư pháp, Nội vụ đồng ý", refusals.UnitsNotRead),
        (read_slips, "5 đồng ý, 2 đồng ý", refusals.SlipsNotRead),
        (read_slips, "5 2 đồng ý", refusals.SlipsNotRead),
        (read_slips, "7 đồng ý, 1 không", refusals.TooManyVotes),
        (read_choice, "Tư pháp 4", refusals.SlipsNotRead),
        (read_choice, "Tư pháp 4, Y tế 3", refusals.SlipsNotRead),
    ],
)
def test_a_doubtful_answer_is_refused(read, text, refusal):
    with pytest.raises(refusal):
        read(text)


def test_shuffled_lists_of_honours_give_each_unit_its_own():
    rng = Random(1)  # noqa: S311 - the same texts each time
    forms = ("{name}: {units}", "{units} {name}", "tặng {name} cho {units}", "{units}: {name}")

    for _ in range(50):
        names = rng.sample([FLAG, CERTIFICATE, STATE_FLAG, "Giấy khen"], rng.randint(1, 3))
        lists = {name: rng.sample(MEMBERS, rng.randint(1, 3)) for name in names}
        lines = [
            rng.choice(forms).format(name=name, units=", ".join(unit.name for unit in units))
            for name, units in lists.items()
        ]

        read = read_honours("\n".join(lines))

        assert {(unit_id, name) for unit_id in read for name in read[unit_id]} == {
            (unit.unit_id, name) for name, units in lists.items() for unit in units
        }


def test_shuffled_slips_keep_their_figures_and_noise_crashes_no_reader():
    rng = Random(1)  # noqa: S311 - the same texts each time
    words = {"yes": "đồng ý", "no": "không đồng ý", "invalid": "không hợp lệ", "abstain": "trắng"}
    noise = [*words.values(), "Tư pháp", "Y tế", "trưởng", "cờ", "3", "99", ":", ",", "\n", "²"]
    noise += ["và", "còn lại", "của", "sáng", "luân phiên", ";", "cho", "có phép", "vắng"]
    every_reader = (
        read_start,
        read_absent,
        read_excused,
        read_nominees,
        read_honours,
        read_dissent,
        read_choice,
    )

    for _ in range(200):
        slips = {mark: rng.randrange(2) for mark in rng.sample([*words], rng.randint(1, 4))}
        form = rng.choice(["{count} {mark}", "{mark}: {count}", "{count} phiếu {mark}"])
        text = ", ".join(form.format(count=count, mark=words[x]) for x, count in slips.items())
        assert read_slips(text) == slips

        text = " ".join(rng.choices(noise, k=rng.randint(1, 6)))
        for read in (*every_reader, read_slips):
            with suppress(Refusal):
                read(text)
