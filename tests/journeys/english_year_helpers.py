"""The approved English year: three offices go from their invitations to agreed scores in Zalo."""

import re

from bot.admin.links import ROOT, SIGN_IN
from tests.admin.clerk import new_secret
from tests.journeys.people_helpers import OfficePC, ZaloUser
from tests.journeys.year_helpers import let_days_pass, take_task, wait_for_news
from tests.zalo.platforms import TOKEN

PEOPLE = ("Ann Lee", "Bob Ray", "Cara Diaz")
ROSTER = "Water Board\nCity Library\nParks Office"
TABLE = """\
No.,Criterion,Points
I,Core work,70
1,Annual plan completed,30
2,Budget kept,20
3,Complaints answered on time,20
II,Emulation,30
1,New ideas put into practice,20
2,Reports sent on time,10
,Total,100
"""


class EnglishReader(ZaloUser):
    """Finds in an English message what to send for a label."""

    def find_key(self, label):
        verb = re.search(rf"Send ([A-Z][A-Z \d]+) to .*(?i:{re.escape(label)})", self.screen)
        line = re.search(rf"^([A-Z]+\d*|\d+)\. .*{re.escape(label)}", self.screen, re.MULTILINE)
        return (verb and verb[1]) or (line and line[1])

    async def choose(self, *labels):
        for label in labels:
            key = self.find_key(label)
            assert key, f"no choice {label!r} in:\n{self.screen}"
            await self.send(key)

    async def confirm_part(self):
        await self.send(re.search(r"ALL MET(?: \d+)?", self.screen)[0])


async def set_up_offices(installation):
    """Go through the English set-up pages at the PC, and return the texts of the invitations."""
    pc = OfficePC(installation.stage)
    await pc.open(ROOT + SIGN_IN)
    await pc.press(pc.main_button, {"line.link": new_secret(installation.stage)})
    await pc.choose(
        "Continue",
        {
            "Name of the cluster": "River Cluster",
            "one per line": ROSTER,
            "comes next": "calendar-2026-review",
        },
    )
    slots = pc.tree.xpath("//select[@name='line.head']/option[text()]/@value")
    await pc.press(pc.main_button, {"line.head": slots[0], "line.deputy": slots[1]})

    await pc.choose("Next")
    await pc.press(pc.main_button, file=("criteria.csv", TABLE.encode()))
    await pc.choose("Yes, continue")
    await pc.choose("Use this table")

    await pc.choose("Next")
    await pc.choose("Continue", {"Date": "27/11/2026"})
    await pc.choose("Use this date")

    await pc.choose("How units take part")
    await pc.choose("Bot in Zalo")
    await pc.choose("Test and save", {"token": TOKEN})
    await installation.load_settings()

    await pc.choose("Continue")
    await pc.choose("Invite the representatives")
    return [text.text_content() for text in pc.tree.xpath("//section[button]/p")]


async def join_and_open_scoring(stage, people, invitations):
    for person, invitation in zip(people, invitations, strict=True):
        await person.send(re.search(r"^\w{5}-\w{5}$", invitation, re.MULTILINE)[0])
        await person.choose("Yes")
        await person.send(person.name)

    await stage.later(hours=1)
    await take_task(stage, people[0], "Open a self-scoring period", "open the period")


async def submit_sheets(stage, people):
    """Let the scheduled reminder come, and everybody answer it with a sheet."""
    await let_days_pass(stage, 4)
    for person, points in zip(people, ("18.5", "17", "19"), strict=True):
        await person.send("SCORE")
        await person.choose("Budget kept")
        await person.send(points)
        await person.confirm_part()
        await person.confirm_part()
        await person.choose("submit")


async def appraise_sheets(stage, people):
    head, deputy, member = people
    await take_task(stage, head, "Close self-scoring", "close self-scoring", "Appraisal", "Parks")
    await head.send("II.1=16 because evidence is missing")
    await head.choose("save", "accept", "accept")
    await take_task(stage, deputy, "Appraise", "Review", "accept")
    await member.choose("See the result", "No explanation", "confirm")


async def vote_on_scores(stage, people):
    head = people[0]
    await let_days_pass(stage, 14)
    await head.send("start the meeting")
    await head.choose("start the meeting", "as present", "present the scores", "open the vote")
    await wait_for_news(stage)
    for person, choice in zip(people, ("Agree", "Agree", "Disagree"), strict=True):
        await person.choose(choice)

    await wait_for_news(stage)
    await head.choose("count")
    await wait_for_news(stage)
    await people[-1].send("RESULTS")
