import { act, cleanup, fireEvent, render, screen } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { useConnectionStore } from '../../lib/api/connectionStore.ts'
import { usePathname } from '../../lib/routing/navigation.ts'
import { readAloud, startListening, stopListening, stopSpeaking } from './live.ts'
import { resetVoice, useVoiceStore } from './store.ts'
import { PushToTalkButton, ReadAloudButton, VoiceTranscript } from './VoiceControls.tsx'

vi.mock('./live.ts', () => ({
  startListening: vi.fn(),
  stopListening: vi.fn(),
  readAloud: vi.fn(),
  stopSpeaking: vi.fn(),
}))

beforeEach(() => {
  vi.clearAllMocks()
  resetVoice()
})
afterEach(cleanup)

it('records while the space bar is held, except in a text field', () => {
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

it('opens the conversation of a spoken request once', () => {
  render(<PushToTalkButton />)
  useVoiceStore.setState({ session: 'abc' })
  return vi.waitFor(() => {
    expect(usePathname.getState().path).toBe('/chat/abc')
    expect(useVoiceStore.getState().session).toBeNull()
  })
})

it('shows the approval phrase and errors', () => {
  resetVoice({ approvalPhrase: 'amber falcon' })
  const { rerender } = render(<VoiceTranscript />)
  expect(screen.getByRole('status').textContent).toContain('amber falcon')
  resetVoice({ error: 'No speech detected.' })
  rerender(<VoiceTranscript />)
  expect(screen.getByRole('status').textContent).toBe('No speech detected.')
})

it('does not claim to listen while the server is unreachable', () => {
  useVoiceStore.setState({ connected: false })
  useConnectionStore.setState({ status: 'reconnecting' })
  resetVoice({ state: 'listening' })
  render(<VoiceTranscript />)
  expect(screen.getByRole('status').textContent).toContain('the server is unreachable')
  act(() => useVoiceStore.setState({ connected: true, microphoneMode: 'push' }))
  expect(screen.getByRole('status').textContent).toContain('Listening')
})

it('starts and stops reading with the same button', () => {
  render(<ReadAloudButton text="All is **well**." id="now" />)
  fireEvent.click(screen.getByRole('button', { name: 'Read aloud' }))
  expect(readAloud).toHaveBeenCalledWith('All is **well**.', 'now')
  act(() => useVoiceStore.setState({ reading: 'now' }))
  fireEvent.click(screen.getByRole('button', { name: 'Stop reading' }))
  expect(stopSpeaking).toHaveBeenCalledTimes(1)
})
