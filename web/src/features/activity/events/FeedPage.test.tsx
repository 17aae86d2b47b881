import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { useEventStore } from './store.ts'
import FeedPage from './FeedPage.tsx'

const page = { status: 200, body: { items: [], next: null, newest: 1 } }
const first = '/api/events?limit=100&cluster=lab&general=true'

beforeEach(() => {
  history.replaceState(null, '', '/c/lab/feed')
  useEventStore.setState({ feeds: {}, lastId: null })
})
afterEach(() => {
  cleanup()
  vi.unstubAllGlobals()
})

it('is asked for what is chosen, and the address keeps that', async () => {
  const asked = mockFetch({
    [`GET ${first}`]: page,
    [`GET ${first}&type=guest`]: page,
    [`GET ${first}&severity=error&type=guest`]: page,
  })
  render(<FeedPage cluster="lab" params={{}} />)
  expect(await screen.findByText('Nothing happened yet')).toBeTruthy()
  fireEvent.change(screen.getByLabelText('Kind'), { target: { value: 'guest' } })
  expect(await screen.findByText('Nothing of this kind')).toBeTruthy()
  fireEvent.click(screen.getByLabelText('Errors and worse'))
  await vi.waitFor(() => expect(asked).toHaveLength(3))
  expect(location.search).toBe('?severity=error&kind=guest')
  cleanup()
  render(<FeedPage cluster="lab" params={{}} />)
  expect(screen.getByLabelText<HTMLSelectElement>('Kind').value).toBe('guest')
  expect(screen.getByLabelText<HTMLInputElement>('Errors and worse').checked).toBe(true)
})
