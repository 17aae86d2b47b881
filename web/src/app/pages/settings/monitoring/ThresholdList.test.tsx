import { screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../../tests/support/render.tsx'
import { ThresholdList } from './ThresholdList.tsx'

afterEach(() => vi.unstubAllGlobals())

it('counts the customized thresholds, and collapses their list', async () => {
  const now = { warning: 70, critical: 95, clear: 65 }
  const measures = ['node-memory', 'node-cpu'].map((name) => ({ name, unit: '%', now, usual: now }))
  const settings = { limits: { 'node-memory': now }, targets: {} }
  mockFetch({ 'GET /api/monitor/settings': { status: 200, body: { measures, settings } } })

  renderWithProviders(<ThresholdList />)

  expect(await screen.findByText('1 of 2 thresholds are customized.')).toBeTruthy()
  expect(screen.getByText('Node memory').closest('details')?.open).toBe(false)
})
