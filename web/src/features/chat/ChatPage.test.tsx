import { act, cleanup, fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { mockFetch, type RecordedRequest } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { ChatClient, TurnEvent } from '../../contract/hubs.gen.ts'
import type { ChatLine } from '../../contract/rest.gen.ts'
import { navigate, usePathname } from '../../lib/routing/navigation.ts'
import AssistantDrawer from './AssistantDrawer.tsx'
import ChatPage from './ChatPage.tsx'
import { subscribeToChat } from './live.ts'
import { resetChatStore, setConversationState } from './store.ts'

type Handlers = { [K in keyof ChatClient]: ChatClient[K] }

const hub = vi.hoisted(() => ({
  handlers: {} as Record<string, (...args: never[]) => void>,
  invoke: vi.fn(),
  onConnected: () => {},
}))
vi.mock('../../lib/api/realtime.ts', () => ({
  createHubClient: () => ({
    on: (name: string, handler: (...args: never[]) => void) => {
      hub.handlers[name] = handler
    },
    invoke: hub.invoke,
    maintainConnection: (signal: AbortSignal, { onConnected }: { onConnected: () => void }) => {
      hub.onConnected = onConnected
      onConnected()
      return new Promise((resolve) => signal.addEventListener('abort', resolve))
    },
  }),
}))

const client = hub.handlers as unknown as Handlers
const buildLine = (
  number: number,
  role: string,
  text: string,
  overrides: Partial<ChatLine> = {},
): ChatLine => ({
  number,
  role,
  text,
  at: '2026-11-22T15:30:00Z',
  provider: role === 'assistant' ? 'Claude' : null,
  tools: [],
  details: null,
  ...overrides,
})
let lines: ChatLine[] = []
let runId: string | null = null
let subscription = new AbortController()
let requests: readonly RecordedRequest[] = []

const emit = (cursor: number, event: TurnEvent) =>
  act(() => client.RunEventReceived({ runId: 'r1', cursor, happened: event }))
const renderPage = (id?: string) =>
  renderWithProviders(<ChatPage cluster="" params={id === undefined ? {} : { id }} />)
const sendMessage = (text: string) => {
  fireEvent.change(screen.getByLabelText('Message'), { target: { value: text } })
  fireEvent.click(screen.getByRole('button', { name: 'Send' }))
}
const getSentMessages = () =>
  hub.invoke.mock.calls.filter(([method]) => method === 'Send').map(([, request]) => request)

beforeEach(() => {
  resetChatStore()
  navigate('/chat')
  Element.prototype.scrollTo = vi.fn()
  lines = []
  runId = null
  subscription = new AbortController()
  hub.invoke.mockReset()
  hub.invoke.mockImplementation((method: string) =>
    Promise.resolve(method === 'Send' ? { sessionId: 's1', runId: 'r1', refusal: null } : true),
  )
  requests = mockFetch({
    'GET /api/chat/sessions': { status: 200, body: [] },
    // Evaluated on each request.
    'GET /api/chat/sessions/s1': {
      status: 200,
      get body() {
        return { id: 's1', lines, runId }
      },
    },
    'GET /api/chat/providers': { status: 200, body: [{ name: 'built-in', model: null, unready: null }] },
  })
  void subscribeToChat(subscription.signal, () => Promise.resolve(true))
})
afterEach(() => {
  subscription.abort()
  cleanup()
  vi.unstubAllGlobals()
})

it('streams an answer and shows it once when it is stored', async () => {
  renderPage('s1')
  await waitFor(() => expect(screen.getByLabelText('Message')).toBeTruthy())
  lines = [buildLine(1, 'user', 'how is it going?')]
  runId = 'r1'
  sendMessage('how is it going?')
  await waitFor(() => expect(screen.getByText('how is it going?')).toBeTruthy())
  expect(getSentMessages()).toEqual([
    {
      message: 'how is it going?',
      sessionId: 's1',
      provider: null,
      from: null,
      context: null,
      timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone,
    },
  ])
  emit(1, {
    $type: 'routed',
    provider: 'Claude',
    model: 'm',
    reasons: ['Default provider.'],
    providerErrors: [],
  })
  emit(2, { $type: 'token', text: 'All is ' })
  emit(3, { $type: 'token', text: 'well.' })
  // A reconnect replays this event.
  emit(2, { $type: 'token', text: 'All is ' })
  await waitFor(() => expect(screen.getByText('All is well.')).toBeTruthy())
  expect(screen.getByRole('button', { name: 'Stop answer' })).toBeTruthy()
  emit(4, { $type: 'finished', reason: 'stop' })
  lines = [...lines, buildLine(2, 'assistant', 'All is well.')]
  runId = null
  act(() => client.Changed({ kind: 'ended', sessionId: 's1', runId: 'r1' }))
  await waitFor(() => expect(screen.getByRole('button', { name: 'Ask again' })).toBeTruthy())
  expect(screen.getAllByText('All is well.')).toHaveLength(1)
})

it('opens the URL of a new conversation after the first message', async () => {
  renderPage()
  await waitFor(() => expect(screen.queryByText('Connecting…')).toBeNull())
  sendMessage('how is it going?')
  await waitFor(() => expect(usePathname.getState().path).toBe('/chat/s1'))
})

it('shows a rejection and keeps the draft', async () => {
  hub.invoke.mockResolvedValue({
    sessionId: null,
    runId: null,
    refusal: 'An answer is already in progress.',
  })
  renderPage()
  await waitFor(() => expect(screen.queryByText('Connecting…')).toBeNull())
  sendMessage('start plex')
  await waitFor(() => expect(screen.getByText(/already in progress/)).toBeTruthy())
  expect((screen.getByLabelText('Message') as HTMLTextAreaElement).value).toBe('start plex')
})

it('resumes an answer after a reconnect and stops it', async () => {
  lines = [buildLine(1, 'user', 'list all guests')]
  runId = 'r1'
  renderPage('s1')
  await waitFor(() => expect(hub.invoke).toHaveBeenCalledWith('Attach', 'r1', 0))
  emit(7, { $type: 'token', text: 'So far' })
  hub.onConnected()
  await waitFor(() => expect(hub.invoke).toHaveBeenCalledWith('Attach', 'r1', 7))
  fireEvent.click(screen.getByRole('button', { name: 'Stop answer' }))
  await waitFor(() => expect(hub.invoke).toHaveBeenCalledWith('Cancel', 'r1'))
})

it('reloads only the open conversation after a reconnect', async () => {
  renderPage('s1')
  await waitFor(() => expect(screen.getByLabelText('Message')).toBeTruthy())
  act(() => setConversationState('s2', { lines: [], error: null }))
  const getLoadedUrls = () => requests.filter(({ url }) => /sessions\/s/.test(url)).map(({ url }) => url)
  const before = getLoadedUrls().length
  act(() => hub.onConnected())
  await waitFor(() => expect(getLoadedUrls().slice(before)).toEqual(['/api/chat/sessions/s1']))
})

it('links to a pending plan, flags an unverified claim and confirms a proposal', async () => {
  const tool = {
    callId: 'c1',
    name: 'shutdown_vm',
    args: { guest: 'nas' },
    tier: 'red' as const,
    status: 'awaitingApproval' as const,
    verdict: 'NEEDS_CONFIRM',
    isError: false,
    summary: null,
    auditId: 'a1',
    approvalId: 'p1',
    milliseconds: 12,
    verification: null,
  }
  const details = {
    model: 'm',
    reasons: [],
    usage: null,
    unproven: 'I have restarted nas.',
    proposals: [{ tool: 'start_vm', args: { guest: 'web' }, dialogTitle: null }],
    choices: null,
    error: null,
    stopped: false,
    cut: 'length',
    timing: { $type: 'timing', firstWords: 800, whole: 4_200 },
  } as const
  lines = [
    buildLine(1, 'user', 'shut down nas'),
    buildLine(2, 'assistant', 'Approval is required.', { tools: [tool], details }),
  ]
  renderPage('s1')
  const link = await screen.findByRole('link', { name: 'View plan' })
  expect(link.getAttribute('href')).toBe('/approvals/p1')
  expect(screen.getByText(/No tool call confirms this/)).toBeTruthy()
  expect(screen.getByText(/cut off at the model’s output limit/)).toBeTruthy()
  expect(screen.getByText('4.2 s').title).toBe('Time to first token: 800 ms')
  fireEvent.click(screen.getByRole('button', { name: 'Run action' }))
  await waitFor(() => expect(getSentMessages().map(({ message }) => message)).toEqual(['yes']))
})

it('replaces the last message when it is edited', async () => {
  lines = [buildLine(1, 'user', 'is nas up?'), buildLine(2, 'assistant', 'Yes.')]
  renderPage('s1')
  fireEvent.click(await screen.findByRole('button', { name: 'Edit' }))
  sendMessage('is web up?')
  await waitFor(() =>
    expect(getSentMessages()).toEqual([expect.objectContaining({ message: 'is web up?', from: 1 })]),
  )
})

it('renders Markdown without images, HTML or script links', async () => {
  lines = [
    buildLine(
      1,
      'assistant',
      'It is **well**.\n\n![x](https://evil.example/p.png)\n\n<img src=x onerror=alert(1)>\n\n[go](javascript:alert(1))',
    ),
  ]
  renderPage('s1')
  await waitFor(() => expect(document.querySelector('.chat-text strong')?.textContent).toBe('well'))
  expect(document.querySelector('.chat-text img')).toBeNull()
  expect(document.querySelector('.chat-text a')?.getAttribute('href') ?? '').not.toContain('javascript')
})

it('sends the page context from the drawer until it is removed, and stays on the page', async () => {
  hub.invoke.mockImplementation(() => Promise.resolve({ sessionId: 's1', runId: 'r1', refusal: null }))
  const drawer = (vmid: number) => (
    <AssistantDrawer
      context={{ cluster: 'lab', path: '', title: `guest ${vmid}`, vmid }}
      onClose={() => {}}
    />
  )
  const sendAndWait = async (count: number) => {
    sendMessage('restart it')
    await waitFor(() => expect(getSentMessages()).toHaveLength(count))
    await waitFor(() => expect(screen.getByLabelText<HTMLTextAreaElement>('Message').value).toBe(''))
    await screen.findByRole('button', { name: 'Send' })
  }
  const { rerender } = renderWithProviders(drawer(100), { path: '/c/lab/guest/100' })
  expect(screen.getByText('guest 100')).toBeTruthy()
  await sendAndWait(1)
  fireEvent.click(screen.getByRole('button', { name: 'Remove context' }))
  await sendAndWait(2)
  rerender(drawer(101))
  await sendAndWait(3)
  expect(getSentMessages().map(({ sessionId, context }) => [sessionId, context])).toEqual([
    [null, { cluster: 'lab', vmid: 100, node: null, storage: null }],
    ['s1', null],
    ['s1', { cluster: 'lab', vmid: 101, node: null, storage: null }],
  ])
  expect(usePathname.getState().path).toBe('/c/lab/guest/100')
})
