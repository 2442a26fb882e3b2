"""Signing in by a one-time link, signing out, and the list of who is signed in."""

from functools import partial

from starlette.responses import Response

from bot.admin.admin_request import Visit, redirect_to, respond_with_file
from bot.admin.links import SIGN_IN, create_link, create_spare_link
from bot.page.signing_in.visitor_cookies import describe_browser
from models.admin.actions.sign_in import end_key, list_keys, use_link, withdraw_key
from models.admin.tables import AdminRole
from models.people.actions.signing_in.devices import hash_token


async def show_entry(visit: Visit) -> Response:
    """Ask for the link. Opening it uses nothing up, so a messenger's preview does no harm."""
    had_sign_in = visit.role is None and bool(visit.services.visits.read_token(visit.request))
    return visit.render_page("entry", was_signed_out=had_sign_in)


async def sign_in_by_link(visit: Visit) -> Response:
    """Redeem the one-time link and sign this browser in."""
    request = visit.request
    visits = visit.services.visits
    if visits.is_insecure(request):
        visit.error = visit.t(
            "A browser cannot stay signed in at this address, as it is not HTTPS. Open the link on "
            "the server itself, or at its HTTPS address. The link is still unused."
        )
        return await show_entry(visit)
    secret = visit.get("link").rpartition("#")[2]
    form_id = visit.get("form")
    browser = describe_browser(request)
    former = visits.read_token(request)
    token = await visit.run(lambda session: use_link(session, secret, form_id, browser, visit.now))
    if former and former != token:
        await visit.run(partial(end_key, token_hash=hash_token(former)))
    response = redirect_to()
    visits.hand(request, response, token)
    return response


async def sign_out(visit: Visit) -> Response:
    """Sign this browser out."""
    await visit.run(partial(end_key, token_hash=_hash_own_token(visit)))
    return redirect_to(SIGN_IN)


def _hash_own_token(visit: Visit) -> str:
    return hash_token(visit.services.visits.read_token(visit.request))


async def show_keys(visit: Visit, link: str = "") -> Response:
    """List browsers and unused links; a new `link` is shown this once."""
    keys = await visit.run(partial(list_keys, now=visit.now))
    return visit.render_page("keys", keys=keys, own=_hash_own_token(visit), link=link)


async def change_keys(visit: Visit) -> Response:
    """Create a sign-in link or the spare key, or revoke a browser's sign-in or an unused link."""
    if visit.get("role") in set(AdminRole):
        role = AdminRole(visit.get("role"))
        config = visit.load_config()
        link = await visit.run(lambda session: create_link(session, config, role, visit.now))
        return await show_keys(visit, link)
    if visit.get("spare"):
        return await _download_spare_key(visit)
    if visit.get("end").isalnum():
        await visit.run(partial(withdraw_key, token_hash=visit.get("end")))
    return redirect_to("/truy-cap")


async def _download_spare_key(visit: Visit) -> Response:
    config = visit.load_config()
    link = await visit.run(lambda session: create_spare_link(session, config, visit.now))
    advice = visit.t(
        "The administrator's spare key. If no browser is signed in any more, open this link. It "
        "works once, within five years. Anyone who has it can sign in as administrator, so keep "
        "it somewhere safe."
    )
    # The mark lets Windows' Notepad recognise the encoding.
    return respond_with_file(
        "khoa-du-phong.txt", f"{advice.striptags()}\r\n\r\n{link}\r\n".encode("utf-8-sig")
    )
