// What the tour says. Words between asterisks are to be pressed or typed, and are shown in bold.

const VIETNAMESE = {
  about: "Bot giúp cụm thi đua nhắc việc, chấm điểm, biểu quyết và lập biên bản.",
  heading: "Bốn bước, năm phút",
  intro: "Bot thật, số liệu giả định. Đồng chí đóng vai cụm trưởng và hai trong sáu đơn vị.",
  jobs: ["Bot nhắc theo lịch", "Nộp bảng tự chấm điểm", "Biểu quyết bảng điểm", "Nhận biên bản"],
  steps: {
    remind: "Còn hai đơn vị chưa nộp, hạn là thứ Sáu. Bấm *Sang ngày mai*: đúng 9 giờ, bot tự nhắc họ.",
    "hand-in": "Trong Zalo, nhắn *CHẤM* để mở bảng, *ĐẠT HẾT* để chấm đủ điểm, rồi *NỘP*.",
    "on-sheet": "Trong Zalo, nhắn *ĐẠT HẾT* để chấm đủ điểm, rồi *NỘP*, và xem bảng của cụm trưởng.",
    meet: "Kho bạc cũng sẽ nộp, rồi các bảng được thẩm định. Bấm *Đến ngày họp*.",
    call: "Cụm đang họp. Trên trang của cụm trưởng, bấm *Mở biểu quyết thông qua bảng điểm*.",
    vote: "Nhắn *P1* trong Zalo, bấm một lựa chọn ở hai nơi còn lại, rồi xem màn chiếu chuyển xanh.",
    count: "Cả sáu đơn vị đã biểu quyết: trên trang của cụm trưởng, bấm *Kiểm phiếu*.",
    minutes: "Trên trang của cụm trưởng, chọn người chủ trì và ký văn bản, rồi bấm *Bế mạc và nhận biên bản*.",
  },
  finished: "Bot đã lập biên bản từ điểm danh, bảng điểm và kết quả biểu quyết, không ai phải gõ lại. Để lập cụm của mình, chạy *make run*.",
  skips: { remind: "Sang ngày mai", meet: "Đến ngày họp" },
  starting: "Bot đang khởi động, xin chờ vài giây.",
  lead: "Đưa tôi đến đó",
  otherTour: "Bản tiếng Anh là một lượt riêng, có số liệu riêng. Lượt này vẫn được giữ nguyên. Chuyển sang?",
  preparing: "Đang chuẩn bị…",
  help: "Làm hộ tôi",
  helping: "Đang làm…",
  download: "Mở biên bản",
  explore: "Tự khám phá",
  ideasHeading: "Ba việc để thử",
  ideas: [
    "Trên trang của cụm trưởng, gõ */bieuquyet* rồi chọn việc cần biểu quyết.",
    "Trong Zalo, hỏi *đơn vị tôi được bao nhiêu điểm?*",
    "Trong Telegram, nhắn *2 phút nữa nhắc tôi gọi điện*.",
  ],
  resume: "← Bốn bước",
  clusters: "Các cụm khác",
  restart: "Làm lại",
  failed: "Từ đây không làm hộ được bước này. Đồng chí làm tiếp bằng tay, hoặc bấm Làm lại.",
  offline: "Mất kết nối, đang thử lại…",
  head: "Cụm trưởng",
  browser: "trình duyệt",
  hall: "Màn chiếu",
  minutes: "Biên bản",
  back: "← Về tin nhắn",
  empty: "Chưa có tin nhắn",
};

/** @type {typeof VIETNAMESE} */
const ENGLISH = {
  about: "A chatbot for Vietnam's emulation clusters: groups of public bodies that compete for yearly honours.",
  heading: "Four steps, five minutes",
  intro: "The real bot, with made-up data. You play a cluster's head and two of its six units. Times are Vietnam time.",
  jobs: ["Get a reminder", "Submit a score sheet", "Vote on the scores", "Get the minutes"],
  steps: {
    remind: "Two score sheets are due on Friday. Press *Skip to tomorrow*, and the bot reminds their units on schedule.",
    "hand-in": "In Zalo, Vietnam's main chat app, send *SCORE* to open the sheet, *ALL MET* for full marks, then *SUBMIT*.",
    "on-sheet": "In Zalo, send *ALL MET* for full marks, then *SUBMIT*, and watch the head's board.",
    meet: "Next, the Treasury submits too, and the sheets are appraised. Press *Skip to the meeting*.",
    call: "The meeting has begun. On the head's page, press *Open the vote on the scores*.",
    vote: "Send *P1* in Zalo, tap a choice on the other two screens, and watch the hall screen turn green.",
    count: "All six units have voted: on the head's page, press *Count the votes now*.",
    minutes: "On the head's page, choose who chairs and signs, then press *Close and get the minutes*.",
  },
  finished: "The bot wrote the minutes from the roll call, the scores and the vote. Nobody had to type them. To set up your own cluster, run *make run LANGUAGE=en*.",
  skips: { remind: "Skip to tomorrow", meet: "Skip to the meeting" },
  starting: "The bot is starting. This takes a few seconds.",
  lead: "Take me there",
  otherTour: "The Vietnamese tour has its own data. You can come back to this one where you left off. Switch?",
  preparing: "Preparing…",
  help: "Do it for me",
  helping: "Doing it…",
  download: "Open the PDF",
  explore: "Explore freely",
  ideasHeading: "Three things to try",
  ideas: [
    "On the head's page, type */vote* and choose what the vote is on.",
    "In Zalo, ask *how many points do we have?*",
    "In Telegram, send *remind me in 2 minutes to call Lan*.",
  ],
  resume: "← Tour",
  clusters: "More clusters",
  restart: "Start again",
  failed: "The tour cannot get past this step from here. Carry on by hand, or start again.",
  offline: "Connection lost. Trying again…",
  head: "Head",
  browser: "browser",
  hall: "Hall screen",
  minutes: "Minutes",
  back: "← Back to the chat",
  empty: "No messages yet",
};

/** The language that the address names or this tab had; else Vietnamese for whoever reads it before English. */
function chooseLanguage() {
  const named = new URLSearchParams(location.search).get("lang") ?? sessionStorage.getItem("tour-language");
  if (named) sessionStorage.setItem("tour-language", named);
  const wanted = [named ?? "", ...navigator.languages];
  return wanted.map((tag) => tag.slice(0, 2)).find((code) => code === "vi" || code === "en") ?? "en";
}

export const language = chooseLanguage();
export const texts = language === "vi" ? VIETNAMESE : ENGLISH;
