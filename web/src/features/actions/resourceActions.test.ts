import { expect, it } from 'vitest'
import { getBulkActions } from './resourceActions.ts'

it('offers every bulk action', () => {
  const actions = getBulkActions('lab', 'all guests on pve1', { node: 'pve1' })
  // The values of the server's `BulkAction`.
  expect(actions.map(({ args }) => args.action).sort()).toEqual(
    ['start', 'shutdown', 'stop', 'restart', 'snapshot', 'backup'].sort(),
  )
  expect(actions.find(({ label }) => label === 'Back up')).toMatchObject({
    title: 'Back up all guests on pve1',
    tool: 'bulk_guests',
    args: { action: 'backup', selector: { node: 'pve1' }, cluster: 'lab' },
  })
})
