import { expect, it } from 'vitest'
import { buildGuest } from '../../../../tests/support/clusterFixtures.ts'
import { buildTool } from '../../../../tests/support/toolFixtures.ts'
import { fitsGuest, getActionOptions, isSchedulable } from './scheduleActions.ts'
import { describeArguments } from './scheduleDisplay.tsx'

const tools = [
  ...['suspend_vm', 'start_container', 'start_vm', 'update_guest', 'backup_guest'].map((name) =>
    buildTool(name, 'red', ['guest']),
  ),
  buildTool('create_vm', 'red', ['node']),
]
const container = buildGuest(101, { type: 'container' })

it('offers common actions first, and each power action once', () => {
  expect(getActionOptions(tools, undefined).map(({ group, label }) => `${group}: ${label}`)).toEqual([
    'Common actions: Back up guest',
    'Common actions: Start guest',
    'More actions: Change guest settings',
    'More actions: Create VM',
    'More actions: Pause VM',
  ])
})

it('offers only the actions that fit the selected guest', () => {
  expect(getActionOptions(tools, container).map(({ value }) => value)).toEqual([
    'backup_guest',
    'start_container',
    'update_guest',
    'create_vm',
  ])
})

it('offers only the guests that fit the selected action', () => {
  expect(fitsGuest('start_vm', container)).toBe(true)
  expect(fitsGuest('suspend_vm', container)).toBe(false)
  expect(fitsGuest('start_vm', buildGuest(900, { template: true }))).toBe(false)
})

it('hides actions that are not connected, need a user or need a higher role', () => {
  const tool = buildTool('lock_door', 'yellow', ['door'])
  expect(isSchedulable(tool, 'operator')).toBe(true)
  expect(isSchedulable({ ...tool, connected: false }, 'operator')).toBe(false)
  expect(isSchedulable({ ...tool, userOnly: true }, 'operator')).toBe(false)
  expect(isSchedulable({ ...tool, minRole: 'admin' }, 'operator')).toBe(false)
})

it('describes the arguments that the row does not show already', () => {
  expect(describeArguments({ cluster: 'lab', guest: 104, keep: 7 })).toBe('Keeps 7 snapshots')
  expect(describeArguments({ keep: 0 })).toBe('Keeps all snapshots')
  expect(describeArguments({ selector: { tag: 'prod' }, prune: true, reboot: false, timeout_s: 60 })).toBe(
    'Tag: prod · Prune · Reboot: no · Timeout (seconds): 60',
  )
})
