/** The browser's IANA time zone, such as Europe/Berlin. */
export const getTimeZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone
