/** The minimum accessibility score out of 100, and the maximum time to interactive on a slow phone in milliseconds. */
export const bounds = { accessibility: 95, interactive: 5_000 }
