"""What the head types about a past meeting is read whole, or refused."""

from contextlib import suppress
from random import Random

import pytest

from handlers.write_up import readers
from models.honours.rules.honour_plan import LEVELS
from models.people.queries.members import list_member_units
from models.shared.dates import get_local_date
from models.shared.refusals import Refusal
from models.voting.refusals import HandsNotRead, HonoursNotRead, SlipsNotRead, UnitsNotRead
from models.voting.rules.write_up import HallMatter
from tests.voting.write_up.write_up_helpers import CERTIFICATE, FLAG

HEAD, DEPUTY = HallMatter.HEAD, HallMatter.DEPUTY


class Reader:
    """The readers, for the eight units of the sample cluster."""

    def __init__(self, stage):
        self.members = stage.do(
            lambda session: list_member_units(session, 1, get_local_date(stage.clock()))
        )
        self.listed = {unit.unit_id: unit for unit in self.members}

    def absent(self, text):
        return readers.read_absent_units(text, self.members, self.listed)

    def nominees(self, text):
        return readers.read_nominees(text, [HEAD, DEPUTY], self.members, self.listed)

    def honours(self, text):
        return readers.read_honours(text, self.members, LEVELS["province"])

    def hands(self, text):
        return readers.read_hands(text, (3, 5), self.members, self.listed)

    def slips(self, text):
        return readers.read_slips(text, (), self.members, 7)


def test_answers_are_read(flat):
    read = Reader(flat)

    assert read.absent("vắng Kho bạc và Hải quan") == (3, 5)
    assert read.absent("không ai") == ()
    assert read.nominees("Kho bạc, Hải quan") == {HEAD: (3,), DEPUTY: (5,)}
    assert read.nominees("phó Kho bạc; trưởng Hải quan") == {HEAD: (5,), DEPUTY: (3,)}
    assert read.nominees("Kho bạc trưởng, Hải quan phó") == {HEAD: (3,), DEPUTY: (5,)}
    assert read.nominees("Cụm phó Kho bạc, cụm trưởng Hải quan") == {HEAD: (5,), DEPUTY: (3,)}
    assert read.honours("Kho bạc cờ, Hải quan BK; Dự trữ không") == {3: FLAG, 5: CERTIFICATE, 7: ""}
    assert read.slips("đồng ý 5, không đồng ý 2") == {"yes": 5, "no": 2}
    assert read.slips("6 đồng ý, 1 không hợp lệ") == {"yes": 6, "invalid": 1}
    assert read.slips("7/7") == {"yes": 7}


@pytest.mark.parametrize(
    ("question", "text", "refusal"),
    [
        ("absent", "Kho bạc có mặt", UnitsNotRead),
        ("nominees", "Kho bạc, Hải quan, Dự trữ", UnitsNotRead),
        ("honours", "Kho bạc", HonoursNotRead),
        ("honours", "Kho bạc có", HonoursNotRead),
        ("hands", "Kho bạc: 1 2\nHải quan: 2 3", HandsNotRead),
        ("hands", "Dự trữ: 1 2", HandsNotRead),
        ("slips", "6", SlipsNotRead),
        ("slips", "5 đồng ý, 2 đồng ý", SlipsNotRead),
    ],
)
def test_a_doubtful_answer_is_refused(flat, question, text, refusal):
    with pytest.raises(refusal):
        getattr(Reader(flat), question)(text)


def test_shuffled_slips_keep_their_figures_and_noise_crashes_no_reader(flat):
    read = Reader(flat)
    rng = Random(1)  # noqa: S311 - the same texts each time
    words = {"yes": "đồng ý", "no": "không đồng ý", "invalid": "không hợp lệ", "abstain": "trắng"}
    noise = [*words.values(), "Kho bạc", "Hải quan", "trưởng", "cờ", "3", "99", ":", ",", "\n", "²"]

    for _ in range(100):
        slips = {mark: rng.randrange(30) for mark in rng.sample([*words], rng.randint(1, 4))}
        form = rng.choice(["{count} {mark}", "{mark}: {count}", "{count} phiếu {mark}"])
        text = ", ".join(form.format(count=count, mark=words[x]) for x, count in slips.items())
        assert read.slips(text) == slips

        text = " ".join(rng.choices(noise, k=rng.randint(1, 6)))
        for reader in (read.absent, read.nominees, read.honours, read.hands, read.slips):
            with suppress(Refusal):
                reader(text)
