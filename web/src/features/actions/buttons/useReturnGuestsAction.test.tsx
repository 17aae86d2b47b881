import { screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { invalidateCluster } from '../runs/refreshAfterActions.ts'
import { useReturnGuestsAction } from './useReturnGuestsAction.ts'

const route = 'GET /api/clusters/lab/nodes/pve1/evacuated-guests'
const away = (...vmids: number[]) => ({ status: 200, body: { vmids } })
const readActions = (): unknown => JSON.parse(screen.getByRole('status').textContent ?? '')

function Actions({ enabled }: { readonly enabled: boolean }) {
  return <output>{JSON.stringify(useReturnGuestsAction('lab', 'pve1', enabled))}</output>
}

afterEach(() => vi.unstubAllGlobals())

it('offers to migrate the evacuated guests back until they have returned', async () => {
  mockFetch({ [route]: [away(100, 101), away()] })
  renderWithProviders(<Actions enabled />)

  await screen.findByText(/Migrate 2 guests back/)
  expect(readActions()).toEqual([
    {
      label: 'Migrate 2 guests back',
      title: 'Migrate 2 guests back to pve1',
      tool: 'return_guests',
      args: { node: 'pve1', cluster: 'lab' },
      danger: false,
    },
  ])

  invalidateCluster('lab')

  await screen.findByText('[]')
})

it('does not query the server while it is disabled', () => {
  mockFetch({ [route]: away(100) })
  const { queryClient } = renderWithProviders(<Actions enabled={false} />)

  expect(queryClient.isFetching()).toBe(0)
  expect(readActions()).toEqual([])
})
