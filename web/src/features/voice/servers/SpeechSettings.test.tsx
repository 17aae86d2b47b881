import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { mockFetch, problemResponse } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import type { SpeechServerView } from '../../../contract/rest.gen.ts'
import SpeechSettings from './SpeechSettings.tsx'

const PATH = '/api/voice/servers/text-to-speech'
const xtts: SpeechServerView = {
  address: 'http://127.0.0.1:8020',
  api: 'xtts',
  model: 'tts-1',
  voice: 'anna',
  price: 0,
  hasKey: true,
  configured: false,
  isWorking: false,
  lastError: null,
  version: 1,
}
const view = (textToSpeech: SpeechServerView | null) => ({
  status: 200,
  body: { speechToText: null, textToSpeech, error: null },
})
const click = async (name: string | RegExp) => fireEvent.click(await screen.findByRole('button', { name }))
const fill = (label: string, value: string) =>
  fireEvent.change(screen.getByLabelText(label), { target: { value } })

it('keeps the input after a failed test, and then saves the server', async () => {
  const requests = mockFetch({
    'GET /api/voice/servers': [view(null), view(xtts)],
    [`PUT ${PATH}`]: [problemResponse(422, 'SPEECH_SERVER_FAILED', 'Check the API key.'), view(xtts)],
  })
  renderWithProviders(<SpeechSettings />)
  await click('Connect text to speech')
  fill('Server type', 'xtts')
  fill('Address', xtts.address)
  fill('Speaker', 'anna')
  await click('Test and save')
  await screen.findByText('Check the API key.')

  fill('API key (optional)', 'secret')
  await click('Test and save')

  await screen.findByText('XTTS · anna')
  expect(requests.findLast(({ method }) => method === 'PUT')?.body).toEqual({
    address: xtts.address,
    api: 'xtts',
    model: null,
    voice: 'anna',
    price: 0,
    key: 'secret',
  })
})

it.each([
  [false, null],
  [true, ''],
])('with the deletion of the key set to %s, sends the key %j', async (deletes, key) => {
  const requests = mockFetch({ 'GET /api/voice/servers': view(xtts), [`PUT ${PATH}`]: view(xtts) })
  renderWithProviders(<SpeechSettings />)
  await click(/^Edit/)
  if (deletes) {
    fireEvent.click(screen.getByLabelText('Remove the saved key'))
  }
  await click('Test and save')
  await expect.poll(() => requests.find(({ method }) => method === 'PUT')?.body).toMatchObject({ key })
})

it('only tests a server from the configuration, and does not show it as working before', async () => {
  mockFetch({
    'GET /api/voice/servers': view({ ...xtts, configured: true }),
    [`POST ${PATH}/test`]: { status: 200, body: { summary: 'Returned 1.0 seconds of audio.' } },
  })
  renderWithProviders(<SpeechSettings />)
  await screen.findByText('XTTS · anna · Set in the configuration')
  expect(screen.getByRole('img', { name: 'Not tested' })).toBeTruthy()
  expect(screen.queryByRole('button', { name: /^(Edit|Remove)/ })).toBeNull()

  await click(/^Test/)

  await screen.findByText('Returned 1.0 seconds of audio.')
})
