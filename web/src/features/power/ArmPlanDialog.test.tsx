import { fireEvent, screen, waitFor } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import type { PowerPlanView, PowerReadiness } from '../../contract/rest.gen.ts'
import type { Cluster } from '../clusters/clusterState.ts'
import { ArmPlanDialog } from './ArmPlanDialog.tsx'

const cluster = { key: 'lab', header: { name: 'Lab' } } as Cluster

function renderDialog(plan: Partial<PowerPlanView>, isLocationUnknown: boolean) {
  const onClose = vi.fn()
  const readiness = {
    guests: [{ vmid: 101, name: 'docker' }],
    settings: { stages: null, timeoutSeconds: 90, jarvisGuest: null, jarvisOutside: false },
    wake: { isLocationUnknown },
  }
  renderWithProviders(
    <ArmPlanDialog
      cluster={cluster}
      plan={{ forecast: [], ...plan } as PowerPlanView}
      readiness={readiness as unknown as PowerReadiness}
      onClose={onClose}
    />,
  )
  return onClose
}

afterEach(() => vi.unstubAllGlobals())

it.each([
  ['101', { jarvisGuest: 101, jarvisOutside: false }],
  ['outside', { jarvisGuest: null, jarvisOutside: true }],
])('asks where Jarvis runs, and saves the answer %s before it arms the plan', async (answer, saved) => {
  const requests = mockFetch({
    'PUT /api/power/order?cluster=lab': { status: 204 },
    'PATCH /api/power/plan?cluster=lab': { status: 204 },
  })
  const onClose = renderDialog({}, true)
  const button = await screen.findByRole<HTMLButtonElement>('button', { name: 'Arm plan' })
  expect(button.disabled).toBe(true)

  fireEvent.change(screen.getByLabelText('Jarvis runs in'), { target: { value: answer } })
  fireEvent.click(button)

  await waitFor(() => expect(onClose).toHaveBeenCalled())
  expect(requests.map(({ body }) => body)).toEqual([
    { stages: null, timeoutSeconds: 90, ...saved },
    { mode: 'armed' },
  ])
})

it('says that arming the plan starts a shutdown that is due', async () => {
  renderDialog({ isShutdownDue: true, status: 'On battery.' }, false)

  const button = await screen.findByRole<HTMLButtonElement>('button', { name: 'Arm plan and shut down' })

  expect(button.disabled).toBe(false)
  expect(screen.queryByLabelText('Jarvis runs in')).toBeNull()
})
