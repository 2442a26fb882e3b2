"""Prints the faults of the demo's screens, and makes contact sheets of them."""

import argparse
import asyncio
import tempfile
from pathlib import Path

from tests.page.crawl import zalo
from tests.page.crawl.look import find_faults, open_page, save_contact_sheets
from tests.page.crawl.walk import walk_demo
from tests.page.tour import PC, PHONE


async def report(sightings, size, pictures):
    shots, pictured = [], set()
    async with open_page(sightings[0], size) as page:
        for sighting in sightings:
            faults = await find_faults(page, sighting)
            faults += [] if sighting.is_structured else ["not structured"]
            for fault in faults:
                print(f"{sighting.route}: {fault}")
            name = sighting.route.partition(":")[0]
            if pictures and (faults or name not in pictured):
                pictured.add(name)
                shots.append((sighting.route, await page.screenshot()))
    if pictures:
        save_contact_sheets(shots, pictures)


def print_zalo(messages, beginnings):
    for message in sorted(messages, key=lambda message: message.route):
        if message.route.startswith(beginnings):
            faults = "".join(f"\n!! {fault}" for fault in zalo.list_broken_rules(message))
            print(f"== {message.route} ({len(message.prompt.text)}){faults}\n{message.prompt.text}")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--only", default="", help="beginnings of routes, separated by commas")
    parser.add_argument("--pictures", type=Path, help="a folder for the contact sheets")
    parser.add_argument("--pc", action="store_true", help="1366×768 instead of 360×640")
    parser.add_argument("--zalo", action="store_true", help="print the messages of Zalo instead")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as folder:
        walk = walk_demo(Path(folder))
    if options.zalo:
        print_zalo(walk.in_zalo, tuple(options.only.split(",")))
        return
    seen = sorted(walk.sightings.values(), key=lambda sighting: sighting.route)
    chosen = [one for one in seen if one.route.startswith(tuple(options.only.split(",")))]
    asyncio.run(report(chosen, PC if options.pc else PHONE, options.pictures))
    structured = sum(sighting.is_structured for sighting in seen)
    print(f"{walk.drawn} screens drawn, {len(seen)} different, {structured} of these structured")


main()
