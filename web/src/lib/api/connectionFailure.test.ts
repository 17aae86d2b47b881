import { expect, it } from 'vitest'
import { describeConnectionFailure } from './connectionFailure.ts'

const negotiationError = (body: string, status: number) =>
  new Error(`Failed to complete negotiation with the server: Error: ${body}: Status code '${status}'`)

it('returns the reason that the server gave for refusing the negotiation', () => {
  const detail = 'The origin "https://other.example" is not allowed.'
  const body = JSON.stringify({ status: 403, detail, code: 'ORIGIN_REFUSED' })
  expect(describeConnectionFailure(negotiationError(body, 403))).toBe(detail)
})

it('points to the reverse proxy if only the WebSocket fails', () => {
  const error = new Error('Unable to connect. Error: WebSockets failed: Error: WebSocket failed to connect.')
  expect(describeConnectionFailure(error)).toContain('must forward WebSockets')
})

it('names no cause if the server does not respond', () => {
  expect(describeConnectionFailure(new TypeError('Failed to fetch'))).toBeNull()
  expect(describeConnectionFailure(negotiationError('<html>Bad Gateway</html>', 502))).toBeNull()
})
