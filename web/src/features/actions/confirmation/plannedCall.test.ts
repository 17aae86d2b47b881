import { expect, it } from 'vitest'
import { buildApproval, buildPlan, buildWarning } from '../../../../tests/support/toolFixtures.ts'
import type { ShownPlan, ShownWarning } from '../../../contract/rest.gen.ts'
import { matchesApproval } from './plannedCall.ts'

const space = (gib: number, severity: ShownWarning['severity']): ShownWarning => ({
  ...buildWarning(`nfs has ${gib} GiB free.`, severity),
  cause: 'freeSpace',
})
const note = buildWarning('Could not check the tasks.', 'note')
const plan = buildPlan({ warningDetails: [space(90, 'note'), note] })
const shown = { plan, planDigest: 'a', destructive: false }

it.each<[string, Partial<ShownPlan>, boolean]>([
  ['nothing', {}, true],
  ['the figure in a note on free space', { warningDetails: [space(89, 'note'), note] }, true],
  ['a note that no longer applies', { warningDetails: [space(90, 'note')] }, true],
  ['a new note', { warningDetails: [buildWarning('It also updates db.', 'note')] }, false],
  ['a note that became a warning', { warningDetails: [space(90, 'warning'), note] }, false],
  ['the arguments', { arguments: '{"guest":102}' }, false],
  ['the changes', { changes: [] }, false],
  ['the targets', { targets: [] }, false],
])('compares an approval that differs in %s', (_, change, matches) => {
  expect(matchesApproval(shown, buildApproval({ plan: { ...plan, ...change } }))).toBe(matches)
})

it('does not match an approval that needs a passphrase which the dialog did not ask for', () => {
  expect(matchesApproval(shown, buildApproval({ plan, keywordRequired: true }))).toBe(false)
})
