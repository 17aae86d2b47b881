/** Converts a time input to `HH:mm:ss`, or to null if it is empty. */
export const toTimeOfDay = (text: string): string | null => (text === '' ? null : `${text.slice(0, 5)}:00`)
