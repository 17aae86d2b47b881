import { act, cleanup, fireEvent, render, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { CameraSnapshot } from '../../components/CameraSnapshot.tsx'
import type { CameraView } from '../../contract/rest.gen.ts'
import { LiveView } from './LiveView.tsx'

afterEach(() => {
  cleanup()
  vi.useRealTimers()
  vi.unstubAllGlobals()
  vi.restoreAllMocks()
})

const camera = (live: string): CameraView => ({
  name: 'front_door',
  title: 'Front door',
  enabled: true,
  online: true,
  entrance: true,
  still: '',
  live,
  video: null,
  playlist: null,
})
const getSource = (alt: string) => screen.getByAltText(alt).getAttribute('src')

it('keeps the image stream until its URL is rejected', () => {
  const { rerender } = render(<LiveView camera={camera('/live?until=1')} />)
  rerender(<LiveView camera={camera('/live?until=2')} />)
  expect(getSource('Front door, live')).toBe('/live?until=1')

  fireEvent.error(screen.getByAltText('Front door, live'))
  expect(getSource('Front door, live')).toBe('/live?until=2')
  expect(screen.queryByRole('status')).toBeNull()

  fireEvent.error(screen.getByAltText('Front door, live'))
  expect(screen.getByRole('status').textContent).toContain('No images from Front door.')
  rerender(<LiveView camera={camera('/live?until=3')} />)
  expect(getSource('Front door, live')).toBe('/live?until=3')
  expect(screen.queryByRole('status')).toBeNull()
})

it('keeps a snapshot until its URL is rejected', () => {
  const { rerender } = render(<CameraSnapshot src="/still?until=1" alt="Anna" />)
  rerender(<CameraSnapshot src="/still?until=2" alt="Anna" />)
  expect(getSource('Anna')).toBe('/still?until=1')
  fireEvent.error(screen.getByAltText('Anna'))
  expect(getSource('Anna')).toBe('/still?until=2')
  rerender(<CameraSnapshot src="/still?until=3" alt="Anna" refreshKey={7} />)
  expect(getSource('Anna')).toBe('/still?until=3&at=7')
})

it.each([
  ['the camera is not sending video', new Response(null, { status: 502 }), true],
  [
    'this browser does not support the video format',
    new Response('', { headers: { 'content-type': 'video/mp4; codecs="hvc1.1.6.L153.B0"' } }),
    false,
  ],
])('falls back to still images: %s', async (reason, response, isSupported) => {
  vi.stubGlobal('MediaSource', { isTypeSupported: () => isSupported })
  vi.stubGlobal('fetch', async () => response)
  render(<LiveView camera={{ ...camera('/live'), video: '/live.mp4' }} />)
  expect(screen.getByLabelText('Front door, live').tagName).toBe('VIDEO')
  await screen.findByText(`Showing still images: ${reason}.`)
  await waitFor(() => expect(getSource('Front door, live')).toBe('/live'))
})

it('shows still images until a retried video plays', async () => {
  vi.useFakeTimers()
  vi.stubGlobal('MediaSource', { isTypeSupported: () => true })
  const fetchMock = vi.fn(async () => new Response(null, { status: 502 }))
  vi.stubGlobal('fetch', fetchMock)
  render(<LiveView camera={{ ...camera('/live'), video: '/live.mp4' }} />)
  await act(() => vi.advanceTimersByTimeAsync(0))
  const imageStream = screen.getByAltText('Front door, live')

  await act(() => vi.advanceTimersByTimeAsync(60_000))
  expect(fetchMock).toHaveBeenCalledTimes(2)
  expect(screen.getByAltText('Front door, live')).toBe(imageStream)

  vi.stubGlobal('fetch', () => new Promise(() => {}))
  await act(() => vi.advanceTimersByTimeAsync(60_000))
  expect(screen.getByAltText('Front door, live')).toBe(imageStream)
  fireEvent.playing(screen.getByLabelText('Front door, live', { selector: 'video' }))
  expect(screen.queryByAltText('Front door, live')).toBeNull()
})

it('plays HLS without Media Source Extensions and renews its URL', async () => {
  vi.useFakeTimers()
  vi.stubGlobal('MediaSource', undefined)
  vi.spyOn(HTMLMediaElement.prototype, 'canPlayType').mockReturnValue('maybe')
  vi.stubGlobal('fetch', async () => new Response(''))
  const view = (until: number) => (
    <LiveView camera={{ ...camera('/live'), video: '/live.mp4', playlist: `/live.m3u8?until=${until}` }} />
  )
  const { rerender } = render(view(1))
  await act(() => vi.advanceTimersByTimeAsync(0))
  const video = screen.getByLabelText('Front door, live')
  Object.defineProperties(video, {
    paused: { value: false },
    currentTime: { get: () => Date.now() / 1_000 },
  })
  rerender(view(2))
  await act(() => vi.advanceTimersByTimeAsync(140_000))
  expect(video.getAttribute('src')).toBe('/live.m3u8?until=1')
  await act(() => vi.advanceTimersByTimeAsync(30_000))
  expect(video.getAttribute('src')).toBe('/live.m3u8?until=2')

  vi.stubGlobal('fetch', async () => new Response(null, { status: 502 }))
  Object.defineProperty(video, 'error', { value: {} })
  fireEvent.error(video)
  await act(() => vi.advanceTimersByTimeAsync(60_000))
  expect(screen.getByText('Showing still images: the camera is not sending video.')).toBeTruthy()
})

it('retries a playlist that the player rejects three times before it shows still images', async () => {
  vi.useFakeTimers()
  vi.stubGlobal('MediaSource', undefined)
  vi.spyOn(HTMLMediaElement.prototype, 'canPlayType').mockReturnValue('maybe')
  const started = Date.now()
  const requestTimes: number[] = []
  vi.stubGlobal('fetch', async () => {
    requestTimes.push(Date.now() - started)
    return new Response('')
  })
  render(<LiveView camera={{ ...camera('/live'), video: '/live.mp4', playlist: '/live.m3u8' }} />)
  Object.defineProperty(screen.getByLabelText('Front door, live'), 'error', { value: {} })

  await act(() => vi.advanceTimersByTimeAsync(27_000))
  expect(screen.queryByText(/Showing still images/)).toBeNull()
  await act(() => vi.advanceTimersByTimeAsync(1_000))
  expect(requestTimes).toEqual([0, 4_000, 12_000, 28_000])
  expect(screen.getByText('Showing still images: the camera is not sending video.')).toBeTruthy()
})

it('stops loading video in a hidden tab', async () => {
  const signals: AbortSignal[] = []
  vi.stubGlobal('MediaSource', { isTypeSupported: () => true })
  vi.stubGlobal('fetch', ({ signal }: Request) => {
    signals.push(signal)
    return new Promise(() => {})
  })
  const hidden = vi.spyOn(document, 'hidden', 'get')
  const setHidden = (isHidden: boolean) => {
    hidden.mockReturnValue(isHidden)
    act(() => {
      document.dispatchEvent(new Event('visibilitychange'))
    })
  }
  render(<LiveView camera={{ ...camera('/live'), video: '/live.mp4' }} />)
  setHidden(true)
  expect(signals.map(({ aborted }) => aborted)).toEqual([true])
  setHidden(false)
  expect(signals.map(({ aborted }) => aborted)).toEqual([true, false])
})
