let epoch = 0

/** Changes whenever the user changes. Compare it before and after a request to discard another user's response. */
export const getSessionEpoch = (): number => epoch

export function advanceSessionEpoch(): void {
  epoch++
}
