import { act, cleanup, render, screen, waitFor } from '@testing-library/react'
import { Toaster } from 'sonner'
import { afterEach, expect, it } from 'vitest'
import { type ToolRun, setToolRun, useToolRunStore } from './store.ts'
import { subscribeToolToasts } from './toolToasts.tsx'

const done = (change: Partial<ToolRun>): ToolRun => ({
  id: 'one',
  title: 'Start all guests of pve1',
  tool: 'bulk_start',
  args: {},
  outcome: 'completed',
  auditId: 'run',
  message: null,
  hasWarning: false,
  steps: [],
  undo: null,
  ...change,
})

let end = () => {}
const tell = (change: Partial<ToolRun>) => {
  render(<Toaster />)
  end = subscribeToolToasts()
  act(() => setToolRun(done(change)))
}

afterEach(() => {
  end()
  cleanup()
  useToolRunStore.setState({ runs: new Map(), dialog: null })
})

it('each guest of a call that did many can be read', async () => {
  const step = { vmid: 7, name: 'db', outcome: 'done', told: 'UPID:x' }
  tell({
    message: '1 done. 1 failed: web (8).',
    steps: [
      { ...step, target: 'pve2' },
      { vmid: 8, name: 'web', outcome: 'failed', told: 'It is locked.' },
    ],
  })
  await waitFor(() => expect(screen.getByText('Done. 1 done. 1 failed: web (8).')).toBeTruthy())
  expect(screen.getAllByRole('listitem', { hidden: true }).map(({ textContent }) => textContent)).toEqual(
    expect.arrayContaining(['db (7): done, now on pve2', 'web (8): failed: It is locked.']),
  )
})

it('what is not all in effect wears no mark of success', async () => {
  tell({ message: 'Not in effect before the next start: memory.', hasWarning: true })
  await waitFor(() => expect(screen.getByText(/before the next start/)).toBeTruthy())
  expect(screen.getByLabelText('warning')).toBeTruthy()
  expect(screen.queryByLabelText('done')).toBeNull()
})

it('shows the commands for a missing privilege as a block to copy', async () => {
  const why = 'The token lacks VM.PowerMgmt. Run this: `pveum role add A ; pveum acl modify / --roles A`'
  tell({ outcome: 'failed', message: why })
  await screen.findByText('It failed. The token lacks VM.PowerMgmt. Run this:')
  expect(document.querySelector('.cure pre')?.textContent).toBe(
    'pveum role add A\npveum acl modify / --roles A',
  )
})
