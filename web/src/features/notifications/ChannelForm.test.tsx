import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { ChannelView, NotificationsView } from '../../contract/rest.gen.ts'
import { ChannelForm } from './ChannelForm.tsx'

const kinds = [
  { kind: 'discord', title: 'Discord', fields: [{ id: 'url', label: 'Webhook URL', secret: true }] },
  { kind: 'gotify', title: 'Gotify', fields: [{ id: 'url', label: 'Server', secret: false }] },
]

it('does not carry a secret into the plain field of another type', () => {
  const view = { kinds } as unknown as NotificationsView
  renderWithProviders(<ChannelForm view={view} before={null} onDone={() => {}} onCancel={() => {}} />)
  fireEvent.change(screen.getByLabelText('Type'), { target: { value: 'discord' } })
  fireEvent.change(screen.getByLabelText('Webhook URL'), { target: { value: 'https://discord.test/secret' } })
  fireEvent.change(screen.getByLabelText('Type'), { target: { value: 'gotify' } })
  expect(screen.getByLabelText<HTMLInputElement>('Server').value).toBe('')
})

it.each([
  ['Topic', 'alerts', 'Leave empty to keep the saved value.'],
  ['Server', 'https://ntfy.test ', 'Leave empty to keep the saved value.'],
  ['Server', 'https://ntfy.test/other', 'The saved value belongs to another address.'],
])('says whether the saved secret is kept if %s becomes "%s"', (label, value, hint) => {
  const fields = [
    { id: 'url', label: 'Server', place: true },
    { id: 'topic', label: 'Topic' },
    { id: 'token', label: 'Token', secret: true },
  ]
  const view = { kinds: [{ kind: 'ntfy', title: 'ntfy', fields }] } as unknown as NotificationsView
  const channel: ChannelView = {
    id: 1,
    kind: 'ntfy',
    name: 'Phone',
    values: { url: 'https://ntfy.test', topic: 'lab' },
    secrets: ['token'],
    last: null,
    version: 1,
  }
  renderWithProviders(<ChannelForm view={view} before={channel} onDone={() => {}} onCancel={() => {}} />)
  fireEvent.change(screen.getByLabelText(label), { target: { value } })
  expect(screen.getByText(hint)).toBeTruthy()
})
