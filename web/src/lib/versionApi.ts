import { sendRequest } from './http.ts'

/** Fetches the server’s current index.html. */
export const getIndexHtml = async (): Promise<string> =>
  (await sendRequest('/', { cache: 'no-store' })).text()
