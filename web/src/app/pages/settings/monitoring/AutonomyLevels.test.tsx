import { cleanup, fireEvent, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest } from '../../../../../tests/support/clusterFixtures.ts'
import { mockFetch, problemResponse } from '../../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../../tests/support/render.tsx'
import { useSessionStore } from '../../../../features/auth/store.ts'
import { clusterFromView } from '../../../../features/clusters/clusterState.ts'
import { setCluster, useClusterStore } from '../../../../features/clusters/store.ts'
import { AutonomyLevels } from './AutonomyLevels.tsx'

const rules = (tags = {}) => ({ level: 2, runbooks: {}, tags, disabled: [] })
const status = (tags = {}) => ({
  status: 200,
  body: {
    stopped: false,
    error: null,
    clusters: [
      {
        cluster: 'lab',
        demo: false,
        level: 2,
        chosen: true,
        rules: rules(tags),
        mayAct: true,
        alerts: 0,
        incidents: 0,
        lastEvaluatedAt: null,
      },
    ],
  },
})

beforeEach(() => {
  useSessionStore.setState({ status: 'signedIn', role: 'admin' })
  setCluster(
    clusterFromView(
      buildClusterView('lab', [buildGuest(100, { tags: ['web'] }), buildGuest(101, { tags: ['db', 'web'] })]),
      1,
    ),
  )
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
  useClusterStore.setState({ clusters: {} })
})

it('sets and removes overrides for guest tags', async () => {
  const requests = mockFetch({
    'GET /api/monitor/status': [status({ old: 4 }), status({ old: 4, web: 3 }), status({ web: 3 })],
    'GET /api/runbooks?cluster=lab': { status: 200, body: [] },
    'PUT /api/monitor/autonomy': [
      problemResponse(503, 'NO_MEMORY', 'The database is unavailable.'),
      { status: 200, body: rules() },
    ],
  })
  renderWithProviders(<AutonomyLevels />)
  const web = await screen.findByLabelText<HTMLSelectElement>('web')
  const levels = screen.getAllByRole<HTMLSelectElement>('combobox', { hidden: true })
  expect(levels.map(({ labels, value }) => [labels[0]?.textContent, value])).toEqual([
    ['db', ''],
    ['old', '4'],
    ['web', ''],
  ])
  fireEvent.change(web, { target: { value: '3' } })
  expect((await screen.findByRole('alert')).textContent).toContain('The database is unavailable')
  expect(web.value).toBe('')
  fireEvent.change(web, { target: { value: '3' } })
  await vi.waitFor(() => expect(screen.getByLabelText<HTMLSelectElement>('web').value).toBe('3'))
  fireEvent.change(screen.getByLabelText('old'), { target: { value: '' } })
  await vi.waitFor(() => expect(screen.queryByLabelText('old')).toBeNull())
  expect(requests.filter(({ method }) => method === 'PUT').map(({ body }) => body)).toEqual([
    { cluster: 'lab', tag: 'web', level: 3 },
    { cluster: 'lab', tag: 'web', level: 3 },
    { cluster: 'lab', tag: 'old', level: null },
  ])
})
