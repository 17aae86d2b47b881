import { sendRequest } from './http.ts'

/** The page as the server hands it out now. */
export const getIndexHtml = async (): Promise<string> => (await sendRequest('/', { cache: 'no-store' })).text()
