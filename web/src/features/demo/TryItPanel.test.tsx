import { fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { useSessionStore } from '../auth/store.ts'
import { usePowerOverview } from '../power/api.ts'
import { usePanelStore } from './panelStore.ts'
import TryItPanel from './TryItPanel.tsx'

const power = {
  id: 'power',
  title: 'Cut the power',
  summary: 'A shutdown.',
  stages: ['On battery', 'Wake nodes'],
}
const job = { id: 'job', title: 'Propose a job', summary: 'One plan.', stages: ['Approve'], progress: null }
const listWith = (progress: object | null) => ({
  status: 200,
  body: { items: [{ ...power, progress: progress && { skipped: [], ...progress } }, job] },
})
const click = async (name: RegExp | string) => fireEvent.click(await screen.findByRole('button', { name }))

beforeEach(() => {
  useSessionStore.setState({ role: 'operator', scope: null })
  usePanelStore.setState({ isCollapsed: false, selected: null })
})
afterEach(() => vi.unstubAllGlobals())

it('starts a scene, and shows its stages and the next step', async () => {
  const requests = mockFetch({
    'GET /api/demo/scenes': [
      listWith(null),
      listWith({ state: 'waiting', stage: 1, message: 'The nodes are off.', canRestorePower: true }),
    ],
    'POST /api/demo/scenes/power': { status: 204 },
    'PUT /api/ups/demo/power': { status: 204 },
  })
  renderWithProviders(<TryItPanel cluster="demo" />)

  await click(/^Cut the power/)
  await click('Restore power')

  expect(screen.getByRole('status').textContent).toContain('The nodes are off.')
  expect(screen.getAllByRole('listitem').map(({ dataset }) => dataset.state)).toEqual(['done', 'running'])
  await vi.waitFor(() =>
    expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({ cut: false }),
  )
})

it('offers the next scene at the end, and says why it cannot start', async () => {
  usePanelStore.setState({ selected: 'power' })
  mockFetch({
    'GET /api/demo/scenes': listWith({ state: 'done', stage: 2, message: 'Running again.' }),
    'POST /api/demo/scenes/job': problemResponse(409, 'SCENE_BLOCKED', 'This scene needs paperless (125).'),
  })
  renderWithProviders(<TryItPanel cluster="demo" />)

  await click('Next: Propose a job')

  expect((await screen.findByRole('alert')).textContent).toBe('This scene needs paperless (125).')
  expect(screen.getByText('1 of 2 done')).toBeTruthy()
})

it('does not tick a stage that has not run', async () => {
  usePanelStore.setState({ selected: 'power' })
  mockFetch({ 'GET /api/demo/scenes': listWith({ state: 'done', stage: 2, message: 'On.', skipped: [1] }) })
  renderWithProviders(<TryItPanel cluster="demo" />)

  const stages = await screen.findAllByRole('listitem')

  expect(stages.map(({ dataset }) => dataset.state)).toEqual(['done', 'skipped'])
})

it('says why the selected scene has no progress any more', async () => {
  usePanelStore.setState({ selected: 'power' })
  mockFetch({ 'GET /api/demo/scenes': listWith(null) })
  renderWithProviders(<TryItPanel cluster="demo" />)

  expect((await screen.findByRole('status')).textContent).toContain('The demo was reset')
})

it('collapses to its title', async () => {
  mockFetch({ 'GET /api/demo/scenes': listWith(null) })
  renderWithProviders(<TryItPanel cluster="demo" />)

  await click('Hide scenes')

  expect(screen.getAllByRole('button').map((button) => button.getAttribute('aria-label'))).toEqual([
    'Show scenes',
  ])
})

it('shows and requests nothing for a viewer', () => {
  useSessionStore.setState({ role: 'viewer' })
  const requests = mockFetch({})

  const { container } = renderWithProviders(<TryItPanel cluster="demo" />)

  expect([container.textContent, requests]).toEqual(['', []])
})

const Banner = () => <h2>{usePowerOverview('demo').data?.powerOffId ?? 'No data'}</h2>

it('reloads the power banner as soon as the power scene moves on', async () => {
  const powerReply = (powerOffId: string) => ({ status: 200, body: { powerOffId } })
  const requests = mockFetch({
    'GET /api/power?cluster=demo': [powerReply('before'), powerReply('after')],
    'GET /api/demo/scenes': [listWith(null), listWith({ state: 'waiting', stage: 1, message: 'Off.' })],
    'POST /api/demo/scenes/power': { status: 204 },
  })
  renderWithProviders(
    <>
      <Banner />
      <TryItPanel cluster="demo" />
    </>,
  )
  await screen.findByText('before')

  await click(/^Cut the power/)
  await screen.findByText('after')

  const urls = requests.map(({ url }) => url)
  expect(urls.slice(urls.lastIndexOf('/api/power?cluster=demo') - 2)[0]).toBe('/api/demo/scenes/power')
})
