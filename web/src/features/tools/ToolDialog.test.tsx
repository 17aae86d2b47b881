import { fireEvent, screen, within } from '@testing-library/react'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { buildClusterView, buildGuest } from '../../../tests/support/clusterFixtures.ts'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { buildTool } from '../../../tests/support/toolFixtures.ts'
import { clusterFromView } from '../clusters/clusterState.ts'
import { setCluster } from '../clusters/store.ts'
import { ToolDialog } from './ToolDialog.tsx'

const integer = { type: 'integer' }
const toolWith = (name: string, properties: object, required: readonly string[]) => ({
  ...buildTool(name, 'yellow', []),
  schema: { type: 'object', properties, required },
})
const tools = [
  toolWith('cancel_reminder', { id: integer }, ['id']),
  toolWith('silence_alert', { id: { type: 'string' }, minutes: integer }, ['id', 'minutes']),
  toolWith('update_guest', { guest: integer, onboot: { type: 'boolean' }, cluster: { type: 'string' } }, [
    'guest',
  ]),
]

function open(name: string, label: string, args: object) {
  const requests = mockFetch({
    'GET /api/tools': { status: 200, body: tools },
    'POST /api/tools/execute': { status: 200, body: { verdict: 'DENY_STATE', why: 'Not now.' } },
  })
  renderWithProviders(<ToolDialog name={name} label={label} args={args} onClose={() => {}} />)
  return async (button: string) => {
    fireEvent.click(await screen.findByRole('button', { name: button }))
    await screen.findByRole('alert')
    return requests.at(-1)?.body
  }
}

beforeEach(() => setCluster(clusterFromView(buildClusterView('lab', [buildGuest(101, { name: 'web' })]), 1)))
afterEach(() => vi.unstubAllGlobals())

it('names a reminder instead of asking for its ID', async () => {
  const submit = open('cancel_reminder', 'Cancel reminder: Check the backups', { id: 7 })

  expect(await submit('Cancel reminder')).toMatchObject({ args: { id: 7 } })
  expect(screen.getByRole('dialog', { name: 'Cancel reminder: Check the backups' })).toBeTruthy()
  expect(screen.queryByRole('textbox')).toBeNull()
})

it('offers the durations of the Problems page, and the one that the user asked for', async () => {
  const submit = open('silence_alert', 'Silence alert: web is down', { id: 'p1', minutes: 120 })
  const duration = await screen.findByLabelText<HTMLSelectElement>('Duration')
  expect(duration.selectedOptions[0]?.textContent).toBe('120 minutes')

  fireEvent.change(duration, { target: { value: '480' } })

  expect(await submit('Silence alert')).toMatchObject({ args: { id: 'p1', minutes: 480 } })
})

it('lists the guests, uses the labels of the other dialogs, and does not ask for the only cluster', async () => {
  open('update_guest', 'Edit guest', { guest: 'web' })

  const guest = await screen.findByLabelText<HTMLSelectElement>('Guest')

  expect(guest.value).toBe('101')
  expect(within(guest).getByText('web (101)')).toBeTruthy()
  expect(screen.getByLabelText('Start at boot')).toBeTruthy()
  expect(screen.queryByLabelText(/^Cluster/)).toBeNull()
})
