export const PrivacyStatement = () => (
  <p>
    <b>Telegram can read these messages.</b> They are not end-to-end encrypted, and can contain names,
    addresses and log lines.
  </p>
)
