import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import RecoveryKeySettings from '../../features/recovery-key/RecoveryKeySettings.tsx'
import RecoveryKeyBanner from './RecoveryKeyBanner.tsx'

const KEY = '0123-4567-89AB-CDEF-GHJK-MNPQ-RSTV-WXYZ'
const REMINDER = 'The recovery key is not stored yet.'

afterEach(() => {
  vi.unstubAllGlobals()
})

it('reminds until the key has been shown and confirmed', async () => {
  const requests = mockFetch({
    'GET /api/recovery-key': { status: 200, body: { id: 'ab12', stored: false, needsReminder: true } },
    'POST /api/recovery-key/reveal': { status: 200, body: { id: 'ab12', key: KEY } },
    'POST /api/recovery-key/confirm': {
      status: 200,
      body: { id: 'ab12', stored: true, needsReminder: false },
    },
  })
  renderWithProviders(
    <>
      <RecoveryKeyBanner />
      <RecoveryKeySettings />
    </>,
  )
  await screen.findByText(REMINDER)

  fireEvent.click(screen.getByRole('button', { name: 'Show recovery key' }))
  await screen.findByText(KEY)
  expect(screen.getByText(REMINDER)).toBeTruthy()
  fireEvent.click(screen.getByRole('button', { name: 'I have stored the key' }))

  await waitFor(() => expect(screen.queryByText(REMINDER)).toBeNull())
  expect(screen.queryByText(KEY)).toBeNull()
  expect(requests.at(-1)?.body).toEqual({ id: 'ab12' })
})
