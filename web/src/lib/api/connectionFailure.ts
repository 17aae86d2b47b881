const WEBSOCKET_FAILED =
  'The server responds, but the WebSocket connection fails. If Jarvis is behind a reverse proxy, the proxy must ' +
  'forward WebSockets (see docs/guide/network.md). The server log names a refused origin.'

/** Explains why SignalR could not connect, which it reports only in the message. Null if the server did not respond. */
export function describeConnectionFailure(error: unknown): string | null {
  const message = error instanceof Error ? error.message : ''
  // Browsers do not reveal the response to a refused WebSocket request.
  if (message.includes('WebSocket failed to connect')) {
    return WEBSOCKET_FAILED
  }
  const detail = /"detail":("(?:[^"\\]|\\.)*")/.exec(message)?.[1]
  try {
    return detail === undefined ? null : (JSON.parse(detail) as string)
  } catch {
    return null
  }
}
