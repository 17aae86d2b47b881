import { expect, it } from 'vitest'
import { buildPlan } from '../../../tests/support/toolFixtures.ts'
import { formatApprovalTitle, formatExpiry } from './approvalText.ts'

it.each([
  ['Force stop web (101) on pve1.', null, 'Force stop web (101) on pve1?'],
  [
    'Update nextcloud (120): create a snapshot, then upgrade all packages.',
    'Update nextcloud (120)',
    'Update nextcloud (120)?',
  ],
  ['Reboot pve1.example in 5 s. 2 guests stop.', 'Reboot pve1.example in 5 s', 'Reboot pve1.example in 5 s?'],
  ['Run daily (UTC): Stop web (101).', 'Run daily (UTC):', 'Run daily (UTC)?'],
  ['Apply “Fix: DNS” inside web (101), as root.', null, 'Apply “Fix: DNS” inside web (101), as root?'],
  [`Stop ${'web, '.repeat(30)}db.`, null, 'Stop VM?'],
])('asks about "%s"', (summary, headline, title) => {
  expect(formatApprovalTitle({ tool: 'stop_vm', plan: buildPlan({ summary, headline }) })).toBe(title)
})

it('asks with the title of a tool that has no plan', () => {
  const plan = buildPlan({ summary: 'stop_vm: Stops a VM.', hasOwnSummary: false })
  expect(formatApprovalTitle({ tool: 'stop_vm', plan })).toBe('Stop VM?')
})

it.each([
  [0, 'Expired'],
  [42, 'Expires in 42 s'],
  [296, 'Expires in 5 min'],
  [86_400, 'Expires in 24 h'],
])('formats %i seconds left', (seconds, text) => {
  expect(formatExpiry(seconds)).toBe(text)
})
