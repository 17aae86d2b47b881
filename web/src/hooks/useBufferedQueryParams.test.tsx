import { act, fireEvent, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { renderWithProviders } from '../../tests/support/render.tsx'
import { navigate } from '../lib/routing/navigation.ts'
import { useBufferedQueryParams } from './useBufferedQueryParams.ts'

let hook: ReturnType<typeof useBufferedQueryParams>

function Probe() {
  hook = useBufferedQueryParams()
  return null
}

function renderWithChanges() {
  const view = renderWithProviders(<Probe />, { path: '/guests?tag=prod&node=pve1' })
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] })
  act(() => hook[1]({ q: 'web' }))
  act(() => hook[1]({ node: '' }))
  return view
}

async function expectSaved() {
  vi.useRealTimers()
  await waitFor(() => expect(window.location.search).toBe('?tag=prod&q=web'))
  expect(hook[0]).toEqual({ tag: 'prod', q: 'web' })
}

afterEach(() => vi.useRealTimers())

it('applies changes at once and writes them to the URL after a pause', async () => {
  renderWithChanges()
  await act(() => vi.advanceTimersByTimeAsync(249))
  expect(hook[0]).toEqual({ tag: 'prod', q: 'web' })
  expect(window.location.search).toBe('?tag=prod&node=pve1')
  await act(() => vi.advanceTimersByTimeAsync(1))
  await expectSaved()
})

it.each([
  ['a pointer press', () => fireEvent.pointerDown(document.body)],
  ['Enter', () => fireEvent.keyDown(document.body, { key: 'Enter' })],
])('writes the URL before %s can open a link', async (_, press) => {
  renderWithChanges()
  press()
  await expectSaved()
})

it('does not change the URL of the next page', async () => {
  renderWithChanges().unmount()
  await act(() => vi.advanceTimersByTimeAsync(1_000))
  expect(window.location.search).toBe('?tag=prod&node=pve1')
})

it('discards its changes when another history entry opens', async () => {
  renderWithChanges()
  act(() => navigate('/guests?backup=none'))
  await act(() => vi.advanceTimersByTimeAsync(1_000))
  expect(window.location.search).toBe('?backup=none')
  expect(hook[0]).toEqual({ backup: 'none' })
})
