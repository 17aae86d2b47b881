import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, type RecordedRequest } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { ChatDetails, ChatLine, ChatToolLine } from '../../contract/rest.gen.ts'
import { navigate, usePathname } from '../../lib/navigation.ts'
import ChatPage from './ChatPage.tsx'
import { sendChatMessage } from './live.ts'
import { Message } from './messages/Message.tsx'
import { resetChatStore, setConversationState, useChatStore } from './store.ts'

vi.mock('./live.ts', () => ({ loadConversation: vi.fn(), cancelChatRun: vi.fn(), sendChatMessage: vi.fn() }))

const line = (number: number, role: string, text: string, more: Partial<ChatLine> = {}): ChatLine => ({
  number,
  role,
  text,
  at: '2026-11-22T15:30:00Z',
  provider: role === 'assistant' ? 'Claude' : null,
  tools: [],
  details: null,
  ...more,
})
const nothing: ChatDetails = {
  model: null,
  reasons: [],
  usage: null,
  unproven: null,
  proposals: [],
  error: null,
  stopped: false,
  cut: null,
  timing: null,
}
const snapshot: ChatToolLine = {
  callId: 'c1',
  name: 'create_snapshot',
  args: { guest: 'db' },
  tier: 'yellow',
  status: 'completed',
  verdict: null,
  isError: false,
  summary: null,
  auditId: 'a1',
  approvalId: null,
  milliseconds: 12,
}
const talk = (...lines: ChatLine[]) => act(() => setConversationState('s1', { lines, error: null }))
const box = () => screen.getByLabelText<HTMLTextAreaElement>('Message')
const write = (value: string) => fireEvent.change(box(), { target: { value } })
const press = async (name: string) => {
  const button = await screen.findByRole('button', { name })
  await act(async () => void fireEvent.click(button))
}
const sent = () => vi.mocked(sendChatMessage).mock.calls.map(([{ message, from }]) => [message, from])

const searches = (asked: readonly RecordedRequest[]) => asked.filter(({ url }) => url.includes('search='))

/** Remounts the page for each URL, as the router does. */
function At() {
  const path = usePathname((location) => location.path)
  const id = path.split('/')[2]
  return <ChatPage key={path} cluster="" params={id === undefined ? {} : { id }} />
}

let asked: readonly RecordedRequest[] = []

beforeEach(() => {
  resetChatStore()
  useChatStore.setState({ connected: true })
  Element.prototype.scrollTo = vi.fn()
  vi.mocked(sendChatMessage).mockReset().mockResolvedValue('s1')
  asked = mockFetch({
    'GET /api/chat/sessions': { status: 200, body: [] },
    'GET /api/chat/sessions?search=plex': { status: 200, body: [] },
    'GET /api/chat/providers': {
      status: 200,
      body: [
        { name: 'Claude', model: 'm', unready: null },
        { name: 'built-in', model: null, unready: null },
      ],
    },
  })
})
afterEach(() => {
  cleanup()
  vi.useRealTimers()
  vi.unstubAllGlobals()
})

it('sends an edit as a new message once newer messages exist', async () => {
  navigate('/chat/s1')
  renderWithProviders(<At />)
  talk(line(1, 'user', 'is nas up?'), line(2, 'assistant', 'Yes.'))
  write('half a thought')
  await press('Edit')
  write('is web up?')
  expect(screen.getByText(/replaces your last/)).toBeTruthy()
  vi.mocked(sendChatMessage).mockRejectedValueOnce(new Error('More was said in this conversation meanwhile.'))
  await press('Send')
  expect(await screen.findByText(/More was said/)).toBeTruthy()
  expect(box().value).toBe('is web up?')
  talk(
    line(1, 'user', 'is nas up?'),
    line(2, 'assistant', 'Yes.'),
    line(3, 'user', 'thanks'),
    line(4, 'assistant', 'Sir.'),
  )
  expect(screen.getByText(/sent as a new message/)).toBeTruthy()
  await press('Send')
  expect(sent()).toEqual([
    ['is web up?', 1],
    ['is web up?', null],
  ])
  expect(box().value).toBe('half a thought')
})

it('does not offer to repeat an action', async () => {
  navigate('/chat/s1')
  renderWithProviders(<At />)
  talk(line(1, 'user', 'snapshot db'), line(2, 'assistant', 'Done.', { tools: [snapshot] }))
  expect(screen.queryByRole('button', { name: 'Ask again' })).toBeNull()
  await press('Edit')
  await press('Send')
  expect(sent()).toEqual([['snapshot db', null]])
  talk(
    line(1, 'user', 'snapshot db'),
    line(2, 'assistant', 'Not asked for.', { tools: [{ ...snapshot, status: 'refused' }] }),
  )
  expect(screen.getByRole('button', { name: 'Ask again' })).toBeTruthy()
})

it('keeps the draft when a proposal is confirmed', async () => {
  navigate('/chat/s1')
  renderWithProviders(<At />)
  const proposals = [{ tool: 'start_vm', args: { guest: 'web' } }]
  const details = { ...nothing, proposals }
  talk(line(1, 'user', 'web feels lonely'), line(2, 'assistant', 'Shall I?', { details }))
  write('and what of')
  vi.mocked(sendChatMessage).mockRejectedValueOnce(new Error('It is being answered.'))
  await press('Run action')
  expect(box().value).toBe('and what of')
  await press('Run action')
  expect(box().value).toBe('and what of')
  expect(sent()).toEqual([
    ['yes', null],
    ['yes', null],
  ])
})

it('keeps the focus and the draft after the first message', async () => {
  navigate('/chat')
  renderWithProviders(<At />)
  box().focus()
  write('hello')
  await press('Send')
  await waitFor(() => expect(usePathname.getState().path).toBe('/chat/s1'))
  expect(box().value).toBe('')
  expect(document.activeElement).toBe(box())
  act(() => navigate('/chat'))
  expect(document.activeElement).not.toBe(box())
  write('half a thought')
  await press('Is everything all right?')
  await waitFor(() => expect(usePathname.getState().path).toBe('/chat/s1'))
  expect(box().value).toBe('half a thought')
})

it('shows provider errors but not routing reasons', async () => {
  const reasons = ['It is about the cluster.', 'Claude refused the key (HTTP 401).']

  const given = line(2, 'assistant', 'It runs.', { provider: 'built-in', details: { ...nothing, reasons } })
  const { container } = renderWithProviders(<Message line={given} />)
  await waitFor(() =>
    expect(container.querySelector('.chat-provider-errors')?.textContent).toBe(
      'Claude refused the key (HTTP 401).',
    ),
  )
})

it('debounces the conversation search', async () => {
  navigate('/chat')
  renderWithProviders(<At />)
  vi.useFakeTimers()
  const search = screen.getByRole('searchbox')
  for (const value of ['p', 'pl', 'ple', 'plex']) {
    fireEvent.change(search, { target: { value } })
  }
  await act(() => vi.advanceTimersByTimeAsync(1_000))
  expect(searches(asked).map(({ url }) => url)).toEqual(['/api/chat/sessions?search=plex'])
})
