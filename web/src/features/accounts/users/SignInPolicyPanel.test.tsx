import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { useIdentityConfirmationStore } from '../../../lib/auth/identityConfirmation.ts'
import ConfirmIdentityDialog from '../../auth/ConfirmIdentityDialog.tsx'
import { SignInPolicyPanel } from './SignInPolicyPanel.tsx'

function Page() {
  const isConfirming = useIdentityConfirmationStore(({ waiting }) => waiting.length > 0)
  return (
    <>
      <SignInPolicyPanel />
      {isConfirming && <ConfirmIdentityDialog />}
    </>
  )
}

async function turnOff() {
  const requests = mockFetch({
    'GET /api/auth/sign-in-policy': { status: 200, body: { requireRecentSignIn: true } },
    'PUT /api/auth/sign-in-policy': [
      problemResponse(403, 'PASSWORD_NEEDED', 'Confirm your identity to continue.'),
      { status: 200, body: { requireRecentSignIn: false } },
    ],
    'POST /api/auth/confirm': { status: 204 },
  })
  renderWithProviders(<Page />)
  fireEvent.click(await screen.findByRole('switch'))
  await screen.findByRole('dialog', { name: 'Confirm your identity' })
  return () => requests.filter(({ method }) => method === 'PUT').map(({ body }) => body)
}

it('sends the change again after the confirmation, and recommends the rule while it is off', async () => {
  const getChanges = await turnOff()
  fireEvent.change(screen.getByLabelText('Your password'), { target: { value: 'secret' } })
  fireEvent.click(screen.getByRole('button', { name: 'Confirm' }))
  await screen.findByText('Recommended')
  expect(getChanges()).toEqual([{ requireRecentSignIn: false }, { requireRecentSignIn: false }])
})

it('changes nothing if the confirmation is cancelled', async () => {
  const getChanges = await turnOff()
  fireEvent.click(screen.getByRole('button', { name: 'Cancel' }))
  expect((await screen.findByRole('alert')).textContent).toContain('Confirm your identity to continue')
  expect(getChanges()).toHaveLength(1)
})
