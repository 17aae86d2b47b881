import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import SsoSettings from './SsoSettings.tsx'

const admins = { group: 'admins', role: 'admin', scope: null }
const staff = { group: 'staff', role: 'viewer', scope: null }
const settings = {
  enabled: true,
  name: 'Keycloak',
  issuer: 'https://auth.example.com/realms/lab',
  clientId: 'jarvis',
  scopes: 'openid profile',
  groupsClaim: 'groups',
  sessionHours: 12,
  mappings: [staff, admins],
}
const stored = {
  status: 200,
  body: { settings, hasClientSecret: true, redirectUri: 'https://jarvis.example.com/sso.html' },
}

it('saves reordered mappings and keeps the stored secret', async () => {
  const requests = mockFetch({ 'GET /api/oidc': stored, 'PUT /api/oidc': stored })
  renderWithProviders(<SsoSettings />)
  fireEvent.click(await screen.findByRole('button', { name: /^Move up.*mapping 2/ }))
  fireEvent.click(screen.getByRole('button', { name: 'Save settings' }))
  await screen.findByText('Settings saved')
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({
    settings: { ...settings, mappings: [admins, staff] },
    clientSecret: null,
  })
})

it('shows why the connection test failed', async () => {
  mockFetch({
    'GET /api/oidc': stored,
    'POST /api/oidc/test': problemResponse(502, 'OIDC_PROVIDER', 'The provider rejected the client.'),
  })
  renderWithProviders(<SsoSettings />)
  fireEvent.click(await screen.findByRole('button', { name: 'Test connection' }))
  expect((await screen.findByRole('alert')).textContent).toContain('The provider rejected the client.')
})
