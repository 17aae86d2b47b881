import { cleanup, fireEvent, screen, within } from '@testing-library/react'
import { afterEach, expect, it } from 'vitest'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { PowerReadiness } from '../../contract/rest.gen.ts'
import { useSessionStore } from '../auth/store.ts'
import { ShutdownOrderPanel } from './ShutdownOrderPanel.tsx'

afterEach(cleanup)

it('numbers the stages as the dialog does, also after a stage of stopped guests', async () => {
  const guests = [
    { vmid: 100, name: 'spare', stage: 1, wasRunning: false, servedStorages: [] },
    { vmid: 101, name: 'db', stage: 2, wasRunning: true, servedStorages: [] },
  ]
  const readiness = {
    guests,
    nodes: [],
    warnings: [],
    settings: {},
    wake: {},
    expectedSeconds: 60,
    maxSeconds: 60,
  }
  useSessionStore.setState({ role: 'admin' })
  renderWithProviders(
    <ShutdownOrderPanel cluster="lab" name="Lab" readiness={readiness as unknown as PowerReadiness} />,
  )

  const stages = within(screen.getByRole('list', { name: 'Stages' })).getAllByRole('listitem')
  expect(stages.slice(0, 2).map((stage) => stage.textContent)).toEqual([
    '1Nothing running ',
    '21 guest db (101)',
  ])
  fireEvent.click(screen.getByRole('button', { name: 'Edit order…' }))
  expect((await screen.findByLabelText<HTMLSelectElement>('db (101)')).value).toBe('2')
})

it('offers the shutdown, but no editing, while the order is incomplete', () => {
  const readiness = { guests: [], nodes: [], warnings: [], settings: {}, isPending: true }
  useSessionStore.setState({ role: 'admin' })
  renderWithProviders(
    <ShutdownOrderPanel cluster="lab" name="Lab" readiness={readiness as unknown as PowerReadiness} />,
  )

  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Edit order…' }).disabled).toBe(true)
  expect(screen.getByRole<HTMLButtonElement>('button', { name: 'Shut down…' }).disabled).toBe(false)
})
