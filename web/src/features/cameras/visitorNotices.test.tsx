import { act, cleanup, render, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import type { EventView } from '../../contract/hubs.gen.ts'
import { TaskTray } from '../activity/tray/TaskTray.tsx'
import { addEvents, useEventStore } from '../events/store.ts'
import { subscribeVisitorNotices } from './visitorNotices.tsx'

const thumbnail = '/api/cameras/events/1.5-a/thumbnail.jpg'
const visitor = { camera: 'front_door', title: 'Front door', known: false, thumbnail }
let id = 0
const buildEvent = (type: string, summary: string, data: unknown, at = Date.now()): EventView => ({
  id: ++id,
  at: new Date(at).toISOString(),
  type,
  severity: 'warning',
  source: 'monitor',
  actor: null,
  cluster: null,
  node: null,
  target: 'camera/front_door',
  summary,
  data,
  correlation: '1.5-a',
})

let unsubscribe = () => {}
beforeEach(() => {
  useEventStore.setState({ feeds: {}, lastId: 0, latestEvents: [] })
  mockFetch({ [`GET ${thumbnail}`]: { status: 200, body: 'a picture' } })
  URL.createObjectURL = () => 'blob:picture'
  URL.revokeObjectURL = () => {}
  render(<TaskTray />)
  unsubscribe = subscribeVisitorNotices()
})
afterEach(() => {
  unsubscribe()
  cleanup()
  vi.unstubAllGlobals()
})

it('shows a visitor with a thumbnail and adds the name later', async () => {
  act(() =>
    addEvents([buildEvent('camera.person', 'An unknown person is at the camera Front door.', visitor)]),
  )
  expect(
    await screen.findByText('An unknown person is at the camera Front door.', { selector: 'b' }),
  ).toBeTruthy()
  await waitFor(() => expect(document.querySelector('.tray-image')?.getAttribute('src')).toBe('blob:picture'))

  act(() => addEvents([buildEvent('camera.face', 'Anna was recognised.', { name: 'Anna' })]))
  expect(await screen.findByText('Anna was recognized at Front door.', { selector: 'b' })).toBeTruthy()
  expect(screen.queryByText('An unknown person is at the camera Front door.')).toBeNull()
})

it('marks a visitor of the demo as simulated', async () => {
  act(() => addEvents([buildEvent('camera.person', 'Anna is at the door.', { ...visitor, simulated: true })]))
  expect(await screen.findByText('[Simulated] Anna is at the door.', { selector: 'b' })).toBeTruthy()
})

it('ignores old events', () => {
  act(() =>
    addEvents([buildEvent('camera.person', 'A person was detected earlier.', visitor, Date.now() - 600_000)]),
  )
  expect(screen.queryByText('A person was detected earlier.')).toBeNull()
})
