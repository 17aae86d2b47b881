import type { Server } from './stack.ts'

/** Sends an API request as the administrator and ignores the response. */
export async function sendApiRequest(
  server: Server,
  method: string,
  path: string,
  body: unknown,
): Promise<void> {
  await server.request(method, path, body)
}
