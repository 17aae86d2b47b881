import { useQuery } from '@tanstack/react-query'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { ApiError } from '../../lib/api/http.ts'
import { QueryBoundary } from './QueryBoundary.tsx'

function Backups({ load }: { readonly load: () => Promise<string[]> }) {
  const query = useQuery({ queryKey: ['backups'], queryFn: load })
  return (
    <QueryBoundary subject="backups" query={query}>
      {(backups) => <p>{backups.length} backups</p>}
    </QueryBoundary>
  )
}

it('shows a missing privilege with its fix, not an empty list', async () => {
  const command = 'pveum acl modify / --roles PVEAuditor --tokens jarvis@pve!dashboard'
  const error = new ApiError(403, {
    code: 'PROXMOX_FORBIDDEN',
    detail: 'VM.Audit is missing.',
    fixCommands: [command],
  })
  renderWithProviders(<Backups load={() => Promise.reject(error)} />)
  expect(await screen.findByText('No permission to view backups')).toBeTruthy()
  expect(screen.getByText(command)).toBeTruthy()
  expect(screen.queryByText('0 backups')).toBeNull()
})

it('retries a failed request', async () => {
  const load = vi.fn().mockRejectedValueOnce(new Error('The node timed out.')).mockResolvedValue(['a', 'b'])
  renderWithProviders(<Backups load={load} />)
  expect(await screen.findByText('The node timed out.')).toBeTruthy()
  fireEvent.click(screen.getByRole('button', { name: 'Retry' }))
  expect(await screen.findByText('2 backups')).toBeTruthy()
})

it('keeps cached data when a refetch fails, and says so', async () => {
  const load = vi.fn().mockResolvedValueOnce(['a', 'b']).mockRejectedValue(new Error('The node timed out.'))
  const { queryClient } = renderWithProviders(<Backups load={load} />)
  await screen.findByText('2 backups')
  await act(() => queryClient.invalidateQueries())
  expect((await screen.findByRole('status')).textContent).toContain('Showing cached data')
  expect(screen.getByText('2 backups')).toBeTruthy()
})
