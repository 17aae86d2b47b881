import type { Server } from './stack.ts'

/** Changes something as a script would. */
export async function sendApiRequest(server: Server, method: string, path: string, body: unknown): Promise<void> {
  await server.request(method, path, body)
}
