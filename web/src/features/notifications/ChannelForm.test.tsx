import { fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { NotificationsView } from '../../contract/rest.gen.ts'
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
