// Calls the server's REST API.
import { until } from './clock.mjs'
import { KEYWORD, passwords, SERVER } from './settings.mjs'

export const accessTokens = {}
export const cookies = {}

export async function request(
  method,
  url,
  body,
  { as = 'admin', headers = {}, origin = `http://${SERVER}` } = {},
) {
  const response = await fetch(`${origin}${url}`, {
    method,
    headers: {
      'content-type': 'application/json',
      authorization: `Bearer ${accessTokens[as] ?? as}`,
      ...headers,
    },
    body: body && JSON.stringify(body),
  })
  if (!response.ok) {
    throw new Error(`${method} ${url} returned ${response.status}: ${await response.text()}`)
  }
  return response
}

export async function api(...args) {
  const text = await (await request(...args)).text()
  return text && JSON.parse(text)
}

export const get = (url, as) => api('GET', url, undefined, { as })
export const tool = (name, args, options) => api('POST', '/api/tools/execute', { tool: name, args }, options)
export const getCookies = (response) => response.headers.getSetCookie().map((cookie) => cookie.split(';')[0])

export async function signIn(user, code, password = passwords[user]) {
  const response = await request('POST', '/api/auth/login', { user, password, code })
  accessTokens[user] = (await response.json()).accessToken
  cookies[user] = getCookies(response)
}

/** Requests a tool call and approves it as the administrator. Returns the approval's ID. */
export async function startApproved(name, args, options) {
  const requested = await tool(name, args, options)
  const { approval } = requested
  if (!approval) {
    throw new Error(`${name} requested no approval: ${JSON.stringify(requested)}`)
  }
  const keyword = approval.keywordRequired ? KEYWORD : undefined
  const decision = { decision: 'approve', keyword, seen: approval.seen }
  await api('POST', `/api/approvals/${approval.id}/decide`, decision, { headers: options?.decisionHeaders })
  return approval.id
}

/** Also waits until the call has ended. Returns its audit ID. */
export async function runApproved(name, args, options) {
  const id = await startApproved(name, args, options)
  await until(name, async () => (await get('/api/tools/runs')).every((run) => run.tool !== name))
  const { run: auditId } = await get(`/api/approvals/${id}`)
  const run = await get(`/api/tools/runs/${auditId}`)
  if (run.outcome !== 'completed') {
    throw new Error(`${name} did not complete: ${JSON.stringify(run)}`)
  }
  return auditId
}
