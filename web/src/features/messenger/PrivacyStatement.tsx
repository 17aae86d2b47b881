export const PrivacyStatement = () => (
  <p>
    <b>Telegram can read these messages.</b> Chats with a bot are not end-to-end encrypted. They contain your
    questions, the answers, names, addresses, log lines, charts and plans.
  </p>
)
