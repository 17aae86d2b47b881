import { act, cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { useSessionStore } from '../../auth/store.ts'
import { ConnectCluster } from './ConnectCluster.tsx'

const token = 'jarvis@pve!jarvis=0a1b2c3d-1111-2222-3333-0123456789ab'
const address = 'https://10.0.0.1:8006'
const fingerprint = Array.from({ length: 32 }, (_, i) => (i + 16).toString(16).toUpperCase()).join(':')

const profile = (access: string, title: string, majorVersion: number) => ({
  access,
  majorVersion,
  title,
  description: '',
  commands: [`pveum ${access} ${majorVersion}`],
  extras: [
    { id: `${access}-extra`, title: `Extra for ${access}`, risk: 'It can write.', commands: ['pveum extra'] },
  ],
})
const tokenSetup = {
  tokenId: 'jarvis@pve!jarvis',
  majorVersion: 8,
  profiles: [7, 8, 9].flatMap((major) => [
    profile('monitor', 'Monitor only', major),
    profile('manage', 'Monitor and manage', major),
  ]),
}
const probe = {
  address,
  fingerprint,
  subject: 'CN=pve1',
  issuer: 'CN=Proxmox Virtual Environment',
  names: ['pve1'],
  notBefore: '2026-01-01T00:00:00Z',
  notAfter: '2028-01-01T00:00:00Z',
  publiclyTrusted: false,
  version: '8.4.1',
  tokenSetup,
}
const unprivilegedResult = {
  name: '10.0.0.1',
  version: '9.1.6',
  tokenId: 'jarvis@pve!jarvis',
  quorate: null,
  nodes: [{ name: 'pve1', address: '10.0.0.1', fingerprint, online: true }],
  guests: null,
  templates: 0,
  storages: null,
  canSeeNodes: true,
  canSeeGuests: false,
  canSeeStorage: false,
  missing: ['VM.Audit', 'Datastore.Audit'],
  fixCommands: ["pveum acl modify / --roles PVEAuditor --tokens 'jarvis@pve!jarvis'"],
  access: { level: 'monitor', missingToManage: ['VM.PowerMgmt'], manageCommands: ['pveum grant manage'] },
}
const privilegedResult = {
  ...unprivilegedResult,
  name: 'Home Lab',
  guests: 8,
  templates: 1,
  storages: 3,
  canSeeGuests: true,
  canSeeStorage: true,
  missing: [],
  fixCommands: [],
}
const listing = { key: 'home-lab', name: 'Home Lab', origin: 'added', paused: false }

const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })
const clickButton = (name: string) => fireEvent.click(screen.getByRole('button', { name }))
const disabled = (name: string) => screen.getByRole('button', { name }).hasAttribute('disabled')

async function goToTokenStage() {
  fill('Node address', '10.0.0.1')
  clickButton('Connect')
  await screen.findByTestId('fingerprint')
  fireEvent.click(screen.getByRole('checkbox'))
  clickButton('Trust certificate')
}

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('does not trust a certificate until the user verifies it', async () => {
  mockFetch({ 'POST /api/clusters/probe': { status: 200, body: probe } })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  fill('Node address', '10.0.0.1')
  clickButton('Connect')
  const shown = await screen.findByTestId('fingerprint')
  expect(shown.textContent?.replaceAll(':', '')).toBe(fingerprint.replaceAll(':', ''))
  expect(disabled('Trust certificate')).toBe(true)
  fireEvent.click(screen.getByRole('checkbox'))
  expect(disabled('Trust certificate')).toBe(false)
})

it('requires a new verification when the certificate changes', async () => {
  mockFetch({
    'POST /api/clusters/probe': [
      { status: 200, body: probe },
      { status: 200, body: { ...probe, fingerprint: fingerprint.replace('10', 'FF') } },
    ],
  })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  await goToTokenStage()
  clickButton('Back')
  clickButton('Back')
  clickButton('Connect')
  await screen.findByTestId('fingerprint')
  expect(disabled('Trust certificate')).toBe(true)
})

it('keeps the input after an error and after going back', async () => {
  mockFetch({
    'POST /api/clusters/probe': [
      problemResponse(422, 'UNREACHABLE', 'Nothing answers there; check the address.'),
      { status: 200, body: probe },
    ],
    'POST /api/clusters/test': problemResponse(422, 'TOKEN_REFUSED', 'Proxmox does not know this token.'),
  })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  fill('Node address', '10.0.0.1')
  clickButton('Connect')
  expect((await screen.findByRole('alert')).textContent).toContain('Nothing answers there')
  await goToTokenStage()
  fill('API token', token)
  clickButton('Test connection')
  expect((await screen.findByRole('alert')).textContent).toContain('does not know this token')
  clickButton('Back')
  clickButton('Trust certificate')
  expect(screen.getByLabelText<HTMLInputElement>('API token').value).toBe(token)
})

it('does not send an incomplete token', async () => {
  const requests = mockFetch({ 'POST /api/clusters/probe': { status: 200, body: probe } })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  await goToTokenStage()
  fill('API token', 'jarvis@pve!jarvis')
  clickButton('Test connection')
  expect(await screen.findByText(/USER@REALM!NAME=SECRET/)).toBeTruthy()
  expect(requests).toHaveLength(1)
})

it('shows missing privileges with their commands, tests again and adds the cluster', async () => {
  const requests = mockFetch({
    'POST /api/clusters/probe': { status: 200, body: probe },
    'POST /api/clusters/test': [
      { status: 200, body: unprivilegedResult },
      { status: 200, body: privilegedResult },
    ],
    'POST /api/clusters': [
      problemResponse(409, 'CLUSTER_EXISTS', 'There is a cluster home-lab already.'),
      { status: 201, body: listing },
    ],
  })
  const added = vi.fn()
  renderWithProviders(<ConnectCluster onAdded={added} />)
  await goToTokenStage()
  fill('API token', token)
  clickButton('Test connection')
  expect(await screen.findByText(/cannot see guests, storage/)).toBeTruthy()
  expect(screen.getByText(/VM\.Audit/)).toBeTruthy()
  expect(screen.getByText(unprivilegedResult.fixCommands[0] ?? '')).toBeTruthy()
  clickButton('Test again')
  expect(await screen.findByText('7 guests and 1 template')).toBeTruthy()
  expect(screen.getByLabelText<HTMLInputElement>('Cluster ID (used in URLs)').value).toBe('home-lab')
  clickButton('Add cluster')
  expect((await screen.findByRole('alert')).textContent).toContain('already')
  fill('Display name', 'Attic')
  expect(screen.getByLabelText<HTMLInputElement>('Cluster ID (used in URLs)').value).toBe('attic')
  clickButton('Add cluster')
  await vi.waitFor(() => expect(added).toHaveBeenCalledWith(listing))
  expect(requests.at(-1)?.body).toEqual({ key: 'attic', name: 'Attic', address, fingerprint, token })
})

it('reports the missing privileges of a token with partial access', async () => {
  const partial = {
    ...privilegedResult,
    missing: ['VM.Audit on /vms/107'],
    fixCommands: unprivilegedResult.fixCommands,
  }
  mockFetch({
    'POST /api/clusters/probe': { status: 200, body: probe },
    'POST /api/clusters/test': [
      { status: 200, body: partial },
      { status: 200, body: privilegedResult },
    ],
  })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  await goToTokenStage()
  fill('API token', token)
  clickButton('Test connection')
  expect(await screen.findByText(/cannot see all resources.*VM\.Audit on \/vms\/107/)).toBeTruthy()
  expect(screen.getByText(unprivilegedResult.fixCommands[0] ?? '')).toBeTruthy()
  expect(screen.getByRole('button', { name: 'Add cluster anyway' })).toBeTruthy()
  clickButton('Test again')
  expect(await screen.findByRole('button', { name: 'Add cluster' })).toBeTruthy()
  expect(screen.queryByText(/cannot see all resources/)).toBeNull()
})

it('locks the form while the token is tested', async () => {
  let done: (reply: Response) => void = () => {}
  mockFetch({ 'POST /api/clusters/probe': { status: 200, body: probe } })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  await goToTokenStage()
  fill('API token', token)
  vi.stubGlobal('fetch', () => new Promise<Response>((resolve) => (done = resolve)))
  clickButton('Test connection')
  await vi.waitFor(() => expect(disabled('Back')).toBe(true))
  expect(screen.getByLabelText<HTMLInputElement>('API token').readOnly).toBe(true)
  done(Response.json(privilegedResult))
  expect(await screen.findByText('7 guests and 1 template')).toBeTruthy()
})

it('restores the input after an expired session, for the same user only', async () => {
  mockFetch({})
  const signInAs = (user: string) => useSessionStore.setState({ status: 'signedIn', user, expired: false })
  const typed = () => screen.getByLabelText<HTMLInputElement>('Node address').value
  signInAs('ada')
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  fill('Node address', '10.0.0.1')
  act(() => useSessionStore.setState({ status: 'signedOut', user: null, expired: true }))
  cleanup()
  signInAs('bob')
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  expect(typed()).toBe('')
  cleanup()
  signInAs('ada')
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  expect(typed()).toBe('10.0.0.1')
  cleanup()
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  expect(typed()).toBe('')
})

const commandBlocks = () =>
  [...document.querySelectorAll('.command-snippet pre')].map((block) => block.textContent)
const choose = (name: RegExp | string) => fireEvent.click(screen.getByRole('radio', { name }))

it('shows one block of commands for the detected version, the access level and its chosen extras', async () => {
  mockFetch({ 'POST /api/clusters/probe': { status: 200, body: probe } })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  await goToTokenStage()
  expect(screen.getByText(/Proxmox VE 8\.4\.1/)).toBeTruthy()
  expect(screen.queryByRole('group', { name: 'Proxmox VE version' })).toBeNull()
  expect(commandBlocks()).toEqual(['pveum monitor 8'])

  fireEvent.click(screen.getByLabelText('Extra for monitor'))
  expect(screen.getByText('Risk: It can write.')).toBeTruthy()
  expect(commandBlocks()).toEqual(['pveum monitor 8\npveum extra'])
  expect(screen.getByText(/no longer read-only/)).toBeTruthy()

  choose(/^Monitor and manage/)
  expect(commandBlocks()).toEqual(['pveum manage 8'])
  expect(screen.queryByText(/no longer read-only/)).toBeNull()
})

it('asks for the version instead of guessing when it was not detected', async () => {
  const hidden = { ...probe, version: null, tokenSetup: { ...tokenSetup, majorVersion: null } }
  mockFetch({ 'POST /api/clusters/probe': { status: 200, body: hidden } })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  await goToTokenStage()
  expect(commandBlocks()).toEqual([])
  choose(/^Monitor and manage/)
  choose('7')
  expect(commandBlocks()).toEqual(['pveum manage 7'])
})

it('reports missing write privileges only when managing was chosen', async () => {
  mockFetch({
    'POST /api/clusters/probe': { status: 200, body: probe },
    'POST /api/clusters/test': { status: 200, body: privilegedResult },
  })
  renderWithProviders(<ConnectCluster onAdded={() => {}} />)
  await goToTokenStage()
  fill('API token', token)
  clickButton('Test connection')
  expect(await screen.findByRole('button', { name: 'Add cluster' })).toBeTruthy()
  expect(screen.getByText('Monitor only')).toBeTruthy()
  expect(screen.queryByRole('status')).toBeNull()

  clickButton('Back')
  choose(/^Monitor and manage/)
  clickButton('Test connection')
  expect((await screen.findByRole('status')).textContent).toContain('also needs VM.PowerMgmt')
  expect(commandBlocks()).toEqual(['pveum grant manage'])
  expect(screen.getByRole('button', { name: 'Test again' })).toBeTruthy()
})
