import { fireEvent, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { LoginPage } from '../LoginPage.tsx'
import { getPasskeyProblem } from './passkeys.ts'
import { SecondFactorsPanel } from './SecondFactorsPanel.tsx'
import './SecondFactorForm.tsx'

const click = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }))
const enter = async (label: string, value: string) =>
  fireEvent.change(await screen.findByLabelText(label), { target: { value } })

afterEach(() => vi.unstubAllGlobals())

it.each([
  ['http://127.0.0.1:5080/settings', 'open Jarvis at http://localhost:5080.'],
  ['http://[::1]:5080/', 'open Jarvis at http://localhost:5080.'],
  ['https://192.0.2.7/', 'open Jarvis at its DNS name'],
])('explains that passkeys need a host name at %s', (url, advice) => {
  expect(getPasskeyProblem(new URL(url))).toContain(advice)
})

it('asks for a code after the password, and shows why it was refused', async () => {
  const secondFactor = { totp: true, passkey: null, passkeyHosts: ['jarvis.example'] }
  const requests = mockFetch({
    'POST /api/auth/login': [
      { status: 401, body: { code: 'SECOND_FACTOR_REQUIRED', secondFactor } },
      problemResponse(401, 'SECOND_FACTOR_WRONG', 'The code was already used.'),
    ],
  })
  renderWithProviders(<LoginPage />)
  await enter('User', 'ada')
  await enter('Password', 'her password')
  await click('Sign in')
  await enter('Authenticator code', '123456')
  expect(screen.getByText('Your passkeys work only when you open Jarvis at jarvis.example.')).toBeTruthy()
  await click('Verify code')
  expect((await screen.findByRole('alert')).textContent).toContain('The code was already used')
  expect(requests.filter(({ method }) => method === 'POST').map(({ body }) => body)).toEqual([
    { user: 'ada', password: 'her password' },
    { user: 'ada', password: 'her password', code: '123456' },
  ])
})

it('sets up an authenticator app and shows the recovery codes', async () => {
  const none = { totp: false, passkeys: [], recoveryCodesLeft: 0, required: false, passkeyApproval: false }
  const requests = mockFetch({
    'GET /api/auth/factors': [
      { status: 200, body: none },
      { status: 200, body: { ...none, totp: true, recoveryCodesLeft: 10 } },
    ],
    'POST /api/auth/factors/totp/setup': {
      status: 200,
      body: { challengeId: 'c1', secret: 'GEZDGNBV', qrText: 'otpauth://totp/Jarvis:ada?secret=GEZDGNBV' },
    },
    'POST /api/auth/factors/totp': { status: 200, body: { recoveryCodes: ['AAAA-BBBB-CCCC-DDDD'] } },
  })
  renderWithProviders(<SecondFactorsPanel />)
  await click('Add authenticator app')
  await enter('Your password', 'her password')
  await click('Show QR code')
  expect(await screen.findByLabelText('Setup key')).toHaveProperty('value', 'GEZDGNBV')
  await enter('Six-digit code', '123456')
  await click('Verify code')
  expect(await screen.findByText('AAAA-BBBB-CCCC-DDDD')).toBeTruthy()
  fireEvent.keyDown(screen.getByRole('dialog'), { key: 'Escape' })
  expect(screen.getByText('AAAA-BBBB-CCCC-DDDD')).toBeTruthy()
  expect(screen.queryByRole('button', { name: 'Close dialog' })).toBeNull()
  await click('Done')
  expect(await screen.findByText('10 left')).toBeTruthy()
  expect(requests.filter(({ method }) => method === 'POST').map(({ body }) => body)).toEqual([
    { password: 'her password' },
    { challengeId: 'c1', code: '123456' },
  ])
})
