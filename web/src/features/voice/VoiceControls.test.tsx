import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { stopSpeaking, startListening, readAloud, stopListening } from './live.ts'
import { useConnectionStore } from '../../lib/connectionStore.ts'
import { useLocation } from '../../lib/navigation.ts'
import { resetVoice, useVoiceStore } from './store.ts'
import { VoiceTranscript, ReadAloudButton, PushToTalkButton } from './VoiceControls.tsx'

vi.mock('./live.ts', () => ({ listen: vi.fn(), release: vi.fn(), read: vi.fn(), hush: vi.fn() }))

beforeEach(() => {
  vi.clearAllMocks()
  resetVoice()
})
afterEach(cleanup)

it('listens while the space bar is held, but not when somebody types', () => {
  render(
    <>
      <textarea />
      <PushToTalkButton />
    </>,
  )
  fireEvent.keyDown(screen.getByRole('textbox'), { key: ' ' })
  expect(startListening).not.toHaveBeenCalled()
  fireEvent.keyDown(document.body, { key: ' ' })
  fireEvent.keyDown(document.body, { key: ' ', repeat: true })
  expect(startListening).toHaveBeenCalledTimes(1)
  expect(stopListening).not.toHaveBeenCalled()
  fireEvent.keyUp(document.body, { key: ' ' })
  expect(stopListening).toHaveBeenCalledTimes(1)
})

it('opens the conversation that was spoken in, once', () => {
  render(<PushToTalkButton />)
  useVoiceStore.setState({ session: 'abc' })
  return vi.waitFor(() => {
    expect(useLocation.getState().path).toBe('/chat/abc')
    expect(useVoiceStore.getState().session).toBeNull()
  })
})

it('shows the words that approve, and why nothing was understood', () => {
  resetVoice({ approvalPhrase: 'amber falcon' })
  const { rerender } = render(<VoiceTranscript />)
  expect(screen.getByRole('status').textContent).toContain('amber falcon')
  resetVoice({ error: 'Nothing was said.' })
  rerender(<VoiceTranscript />)
  expect(screen.getByRole('status').textContent).toBe('Nothing was said.')
})

it('whoever holds the button while the server is out of reach is told that nobody listens', () => {
  useVoiceStore.setState({ connected: false })
  useConnectionStore.setState({ status: 'reconnecting' })
  resetVoice({ state: 'listening' })
  render(<VoiceTranscript />)
  expect(screen.getByRole('status').textContent).toContain('The server is out of reach')
  act(() => useVoiceStore.setState({ connected: true, microphoneMode: 'push' }))
  expect(screen.getByRole('status').textContent).toContain('Listening')
})

it('an answer is read aloud, and that is ended by the same button', () => {
  render(<ReadAloudButton text="All is **well**." as="now" />)
  fireEvent.click(screen.getByRole('button', { name: 'Read aloud' }))
  expect(readAloud).toHaveBeenCalledWith('All is **well**.', 'now')
  act(() => useVoiceStore.setState({ reading: 'now' }))
  fireEvent.click(screen.getByRole('button', { name: 'Stop reading' }))
  expect(stopSpeaking).toHaveBeenCalledTimes(1)
})
