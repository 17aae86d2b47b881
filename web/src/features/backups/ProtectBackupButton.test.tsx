// @vitest-environment happy-dom
import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { useSessionStore } from '../auth/store.ts'
import { ProtectBackupButton } from './ProtectBackupButton.tsx'

afterEach(() => vi.unstubAllGlobals())

it.each([
  [false, 'Protect backup', 'protect_backup'],
  [true, 'Remove protection', 'unprotect_backup'],
])('plans the opposite of protected=%s', async (isProtected, label, tool) => {
  useSessionStore.setState({ role: 'operator' })
  useConnectionStore.setState({ status: 'connected' })
  const requests = mockFetch({ 'POST /api/tools/execute': problemResponse(409, 'DENY_STATE', 'Refused.') })
  renderWithProviders(
    <ProtectBackupButton cluster="lab" volume="pbs:backup/vm/100/a" isProtected={isProtected} />,
  )

  fireEvent.click(await screen.findByRole('button', { name: label }))

  const args = { volume: 'pbs:backup/vm/100/a', cluster: 'lab' }
  await waitFor(() => expect(requests.map(({ body }) => body)).toContainEqual({ tool, args, dryRun: true }))
})
