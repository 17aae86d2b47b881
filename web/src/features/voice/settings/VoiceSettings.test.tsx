import { cleanup, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import VoiceSettings from './VoiceSettings.tsx'

afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('shows why a speech server is failing', async () => {
  const piper = { name: 'piper.lan', does: 'speaks', needed: false, install: null, lastError: 'HTTP 503.' }
  mockFetch({ 'GET /api/voice': { status: 200, body: { parts: [piper], voices: [], authority: null } } })
  renderWithProviders(<VoiceSettings />)
  expect(await screen.findByText('The last request failed: HTTP 503.')).toBeTruthy()
})
