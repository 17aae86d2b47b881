import { createHash, randomBytes } from 'node:crypto'
import { type APIRequestContext, expect, type Page, test } from '@playwright/test'
import { checkAccessibility, signIn } from '../support/pageHelpers.ts'
import { admin, Server, Simulator } from '../support/stack.ts'

let lab: Simulator
let server: Server

test.beforeAll(async () => {
  lab = await Simulator.start('--scenario', 'three-nodes')
  server = await Server.start([{ key: 'lab', name: 'Lab', simulator: lab }])
})

test.afterAll(async () => {
  await server?.stop()
  await lab?.stop()
})

// The test server stands in for the app: only the URL that the browser reaches matters.
const getRedirectUri = () => `${server.url}/api/health/live`

async function registerApp(request: APIRequestContext, name: string) {
  const response = await request.post(`${server.url}/api/oauth/register`, {
    data: { client_name: name, redirect_uris: [getRedirectUri()], token_endpoint_auth_method: 'none' },
  })
  const clientId: string = (await response.json()).client_id
  const verifier = randomBytes(32).toString('base64url')
  const query = new URLSearchParams({
    response_type: 'code',
    client_id: clientId,
    redirect_uri: getRedirectUri(),
    state: 'a state & more',
    code_challenge: createHash('sha256').update(verifier).digest('base64url'),
    code_challenge_method: 'S256',
  })
  return { clientId, verifier, query }
}

async function waitForRedirect(page: Page): Promise<URLSearchParams> {
  await page.waitForURL((url) => url.href.startsWith(getRedirectUri()))
  return new URL(page.url()).searchParams
}

test('a user signs in, allows an app and revokes it', async ({ page, request }) => {
  const { clientId, verifier, query } = await registerApp(request, '<i>Notes</i>')
  await page.goto(`${server.url}/oauth/authorize?${query}`)
  await page.getByLabel('User', { exact: true }).fill(admin.user)
  await page.getByLabel('Password').fill(admin.password)
  await page.getByRole('button', { name: 'Sign in', exact: true }).click()

  await expect(page.getByText('<i>Notes</i>')).toBeVisible()
  await expect(page.getByText(new URL(server.url).host)).toBeVisible()
  await expect(page.getByText('The app chose this name itself.')).toBeVisible()
  await expect(page.getByRole('radio', { name: 'Viewer' })).toBeChecked()
  await page.getByRole('radio', { name: 'Operator' }).focus()
  await page.keyboard.press('Space')
  await page.getByLabel('Ceiling').selectOption('yellow')
  await page.getByRole('checkbox', { name: 'Limit access to a scope' }).check()
  await page.getByLabel('Cluster IDs').fill('lab')
  await checkAccessibility(page, 'the consent page')
  await page.getByRole('button', { name: 'Allow access' }).click()

  const result = await waitForRedirect(page)
  expect([result.get('state'), result.get('iss')]).toEqual(['a state & more', server.url])
  const tokens = await request.post(`${server.url}/api/oauth/token`, {
    form: {
      grant_type: 'authorization_code',
      client_id: clientId,
      code: result.get('code') ?? '',
      code_verifier: verifier,
    },
  })
  const headers = {
    authorization: `Bearer ${(await tokens.json()).access_token}`,
    accept: 'application/json, text/event-stream',
  }
  const listTools = () =>
    request.post(`${server.url}/mcp`, { headers, data: { jsonrpc: '2.0', id: 1, method: 'tools/list' } })
  expect((await listTools()).status()).toBe(200)

  await page.goto(`${server.url}/settings/apps`)
  const row = page.getByRole('list', { name: 'Connected apps' }).getByRole('listitem')
  await expect(row).toContainText(/Operator.*Runs immediately.*Cluster IDs: lab/i)
  await row.getByRole('button', { name: /^Revoke/ }).click()
  await page.getByRole('button', { name: 'Revoke access' }).click()
  await expect(page.getByText('No connected apps')).toBeVisible()
  expect((await listTools()).status()).toBe(401)
})

test('a denial returns no code, and an unregistered redirect URI is never offered', async ({
  page,
  request,
}) => {
  const { query } = await registerApp(request, 'Calendar')
  await signIn(page, server.url)
  await page.goto(`${server.url}/oauth/authorize?${query}`)
  await page.getByRole('button', { name: 'Deny access' }).click()
  const result = await waitForRedirect(page)
  expect([result.get('error'), result.get('code')]).toEqual(['access_denied', null])

  query.set('redirect_uri', `${getRedirectUri()}/other`)
  await page.goto(`${server.url}/oauth/authorize?${query}`)
  await expect(page.getByRole('alert')).toContainText('redirect_uri')
  await expect(page.getByRole('button', { name: /access$/ })).toHaveCount(0)
})
