"""A person's name inside a polite answer."""

import pytest

from models.shared.grammar.name_parsing import strip_name_courtesies


@pytest.mark.parametrize(
    "shape",
    [
        *("Dạ tôi tên là {} ạ", "Tên tôi là {}.", "em là {} nhé", "Dạ, {}", "Dạ {} ạ", "{} nha"),
        *("Họ và tên: {}", "toi ten la {} a", "Vâng ạ, mình tên {}", "đồng chí {}", "là {}"),
        *("tên của em là {}, cảm ơn", "người thay là đồng chí {}"),
        *("là anh {}", "chị {}", "người thay là bà {} ạ", "chi {} nha", "cô {}."),
    ],
)
def test_lead_ins_and_courtesies_are_dropped(shape):
    assert strip_name_courtesies(shape.format("Trần Thị Lan")) == "Trần Thị Lan"


@pytest.mark.parametrize(
    "name",
    [
        *("Dạ Thảo", "Dạ Thảo Phương", "Nguyễn Văn A", "nguyễn văn a", "Nguyễn Văn a", "Lò Thị Là"),
        *("Lê Văn Em", "Anh Thư", "Ông Văn Tùng", "La Văn Cầu", "Trần Thanh Nha", "Vàng A Sáng"),
        *("Đỗ La", "Do La Thanh", "Anh La Nguyen", "Đồng Chí Thanh", "H'Hen Niê", "Hồ Tên Anh"),
        *("ông Văn Tùng", "ông thị thu hà", "Ông Thị Thu Hà", "chu Thị Thu Hà"),
    ],
)
def test_a_real_name_stays_whole(name):
    assert strip_name_courtesies(name) == name
    assert strip_name_courtesies(f"Tôi tên là {name} ạ") == name
