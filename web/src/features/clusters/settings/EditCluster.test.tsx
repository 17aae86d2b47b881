import { cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { ClusterListing } from '../../../contract/rest.gen.ts'
import { EditCluster } from './EditCluster.tsx'

const settings = {
  key: 'lab',
  name: 'Lab',
  origin: 'added',
  paused: false,
  endpoints: ['https://10.0.0.1:8006'],
  fingerprints: [],
  tokenId: 'jarvis@pve!screen',
  cadenceSeconds: 10,
}

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('asks for confirmation when the server does not recognize the cluster', async () => {
  const requests = mockFetch({
    'GET /api/clusters/lab/settings': { status: 200, body: settings },
    'PATCH /api/clusters/lab': [
      problemResponse(
        409,
        'CLUSTER_OTHER',
        'It is another cluster, or all of its certificates were replaced.',
      ),
      { status: 200, body: settings },
    ],
  })
  const done = vi.fn()
  renderWithProviders(
    <EditCluster cluster={settings as unknown as ClusterListing} onClose={() => {}} onDone={done} />,
  )
  fireEvent.change(await screen.findByLabelText('New address'), { target: { value: '10.0.0.9' } })
  expect(screen.queryByRole('checkbox')).toBeNull()
  fireEvent.click(screen.getByRole('button', { name: 'Save' }))
  fireEvent.click(
    await screen.findByRole('checkbox', { name: 'This is the same cluster with new certificates' }),
  )
  fireEvent.click(screen.getByRole('button', { name: 'Save' }))
  await waitFor(() => expect(done).toHaveBeenCalledOnce())
  expect(requests.filter((request) => request.method === 'PATCH').map((request) => request.body)).toEqual([
    { address: '10.0.0.9' },
    { address: '10.0.0.9', sameCluster: true },
  ])
})
