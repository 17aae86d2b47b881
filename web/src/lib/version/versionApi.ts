import { DEFAULT_TIMEOUT_MS, sendRequest } from '../api/http.ts'

/** Fetches the server’s current index.html. */
export const getIndexHtml = async (): Promise<string> =>
  (
    await sendRequest(
      new Request('/', { cache: 'no-store', signal: AbortSignal.timeout(DEFAULT_TIMEOUT_MS) }),
    )
  ).text()
