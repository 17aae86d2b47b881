import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { mockFetch, problemResponse } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import WebSearchSettings from './WebSearchSettings.tsx'

const address = 'https://searx.example'
const off = { status: 200, body: { current: null, error: null } }
const current = {
  engine: 'searXng',
  address,
  hasKey: false,
  configured: false,
  isWorking: true,
  lastError: null,
}
const on = { status: 200, body: { current, error: null } }
const click = async (name: string) => fireEvent.click(await screen.findByRole('button', { name }))
const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })

it('connects SearXNG without sending a key that was typed for Brave', async () => {
  const requests = mockFetch({ 'GET /api/web-search': [off, on], 'PUT /api/web-search': on })
  renderWithProviders(<WebSearchSettings />)
  await click('Connect search engine')
  fill('API key', 'secret')
  fill('Engine', 'searXng')
  fill('Address', address)
  await click('Test and save')

  await screen.findByRole('button', { name: 'Test SearXNG' })
  expect(requests.find(({ method }) => method === 'PUT')?.body).toEqual({ engine: 'searXng', address })
})

it('names the cause of a failed test, and removes the engine', async () => {
  mockFetch({
    'GET /api/web-search': [on, on, off],
    'POST /api/web-search/test': problemResponse(422, 'WEB_SEARCH_FAILED', 'Enable the json format.'),
    'DELETE /api/web-search': off,
  })
  renderWithProviders(<WebSearchSettings />)
  await click('Test SearXNG')
  await screen.findByText('Enable the json format.')

  await click('Remove SearXNG')
  await click('Remove connection')

  await screen.findByText('Web search is off')
})
