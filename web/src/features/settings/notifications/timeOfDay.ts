/** A time of day as the server writes it; null for an empty field. */
export const toTimeOfDay = (text: string): string | null => (text === '' ? null : `${text.slice(0, 5)}:00`)
