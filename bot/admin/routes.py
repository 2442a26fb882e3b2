"""Every address of the administrator's pages, and who may open it."""

from functools import partial

from starlette.routing import Route

from bot.admin import (
    beginning,
    broadcasts,
    cluster_overview,
    clusters,
    connection_trial,
    criteria,
    dossiers,
    head_appointment,
    invitations,
    new_cluster,
    settings,
    sign_in,
)
from bot.admin.admin_request import AdminPage, Services
from bot.admin.links import SIGN_IN
from models.admin.tables import AdminRole

_admins_only = partial(AdminPage, needs=AdminRole.ADMIN)
_for_chosen_clusters = partial(AdminPage, fallback=cluster_overview.show_desk)

PAGES = (
    AdminPage(SIGN_IN, sign_in.show_entry, sign_in.sign_in_by_link, needs=None),
    AdminPage("/ra", cluster_overview.show_desk, sign_in.sign_out),
    AdminPage("", cluster_overview.show_desk),
    AdminPage("/tao-cum", new_cluster.show_form, new_cluster.take_form),
    AdminPage("/cum/{code}", clusters.show_cluster),
    AdminPage("/cum/{code}/nam", beginning.show_choices, beginning.take_choice),
    AdminPage("/cum/{code}/moi", clusters.show_cluster, invitations.create_invitations),
    AdminPage("/cum/{code}/nhac-moi", clusters.show_cluster, invitations.ask_head),
    AdminPage("/cum/{code}/in", clusters.show_cluster, invitations.print_codes),
    _admins_only("/cum/{code}/cum-truong", clusters.show_cluster, head_appointment.name_head),
    AdminPage("/cum/{code}/xoa", clusters.confirm_removal, clusters.remove_or_archive),
    AdminPage(
        "/cum/{code}/ho-so/{year}", dossiers.show_dossier, dossiers.receive_or_return_dossier
    ),
    AdminPage("/cum/{code}/ho-so/{year}/zip", dossiers.download_dossier),
    AdminPage("/tong-hop", cluster_overview.export_results),
    _for_chosen_clusters("/tieu-chi", criteria.show_form, criteria.take_table),
    _for_chosen_clusters("/hoi-nghi", broadcasts.ask_for_date, broadcasts.take_date),
    _for_chosen_clusters("/thong-bao", broadcasts.ask_for_notice, broadcasts.take_notice),
    _admins_only("/cai-dat", settings.show_groups),
    _admins_only(connection_trial.PATH, connection_trial.show_trials, connection_trial.begin_trial),
    _admins_only(f"{connection_trial.PATH}/bao-cao", connection_trial.download_report),
    _admins_only("/cai-dat/{group}", settings.show_group, settings.change_settings),
    _admins_only("/truy-cap", sign_in.show_keys, sign_in.change_keys),
)


def list_admin_routes(services: Services) -> list[Route]:
    """Return the routes to be added to the page's site."""
    return [page.to_route(services) for page in PAGES]
