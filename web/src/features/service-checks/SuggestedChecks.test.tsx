import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { useNoticeStore } from '../../lib/noticeStore.ts'
import { SuggestedChecks } from './SuggestedChecks.tsx'

afterEach(() => vi.unstubAllGlobals())

it('adds a suggested check with one click and confirms it', async () => {
  const check = { cluster: 'lab', vmid: 100, settings: { name: 'shop', target: 'http://192.0.2.1/' } }
  const requests = mockFetch({
    'GET /api/service-checks/suggestions?cluster=lab': [
      { status: 200, body: { items: [{ ...check, appId: 'a', guestName: 'web' }], pending: 0 } },
      { status: 200, body: { items: [], pending: 0 } },
    ],
    'POST /api/service-checks': { status: 201, body: {} },
  })
  renderWithProviders(<SuggestedChecks cluster="lab" vmid={null} />)
  fireEvent.click(await screen.findByRole('button', { name: 'Add check for shop in web (100)' }))
  await waitFor(() => expect(screen.queryByText('Suggested checks')).toBeNull())
  expect(requests.find(({ method }) => method === 'POST')?.body).toEqual(check)
  expect(useNoticeStore.getState().notices.map(({ title }) => title)).toEqual([
    'Added a service check for shop in web (100)',
  ])
})
