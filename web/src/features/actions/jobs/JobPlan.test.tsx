import { screen, within } from '@testing-library/react'
import { expect, it } from 'vitest'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { buildJobPlan, buildPlan, buildStep, buildWarning } from '../../../../tests/support/toolFixtures.ts'
import type { ShownPlan } from '../../../contract/rest.gen.ts'
import { PlanDetails } from '../PlanDetails.tsx'

function show(plan: ShownPlan) {
  renderWithProviders(<PlanDetails plan={plan} />)
  return within(screen.getByRole('list', { name: 'Steps' })).getAllByRole('listitem')
}

const getFact = (name: string) => screen.queryByText(name)?.nextElementSibling?.textContent

it('shows each warning once at its step, and notes and arguments under Details', () => {
  const plan = buildJobPlan([
    buildStep('Update dns (101).', {
      changes: [{ what: 'memory', before: '512 MiB', after: '1 GiB' }],
      warnings: [buildWarning('A snapshot is taken first.', 'note')],
      arguments: '{"guest":101,"memory_mib":1024}',
    }),
    buildStep('Roll back db (102).', {
      warnings: [buildWarning('It restarts.'), buildWarning('Changes are lost.', 'dataLoss')],
      isIrreversible: true,
    }),
  ])
  const items = show({
    ...plan,
    warningDetails: [buildWarning('It runs every day.'), ...plan.warningDetails],
  })

  expect(items.map((item) => item.textContent?.replace('ItemBefore and after', ''))).toEqual([
    '1Update dns (101).memory512 MiB → 1 GiB',
    '2Roll back db (102).Changes are lost.It restarts.Cannot be undone',
  ])
  expect(screen.getAllByText(/Changes are lost/)).toHaveLength(1)
  expect(screen.getByText('It runs every day.').closest('details')).toBeNull()
  expect(screen.getByText('A snapshot is taken first.').closest('details')).not.toBeNull()
  expect(screen.getByText('1024').closest('details')).not.toBeNull()
})

it('shows a warning at its step if only the plan lists it', () => {
  const warningDetails = [{ ...buildWarning('Step 2: It overlaps a backup.'), step: 2 }]
  const items = show({ ...buildJobPlan([buildStep('Stop.'), buildStep('Start.')]), warningDetails })
  expect(items.map(({ textContent }) => textContent)).toEqual(['1Stop.', '2Start.It overlaps a backup.'])
})

it('names the interrupted guests and their dependents as downtime', () => {
  const [web] = buildPlan().targets
  const db = { cluster: 'lab', kind: 'guest', id: '102', name: 'db', node: 'pve2' } as const
  const targets = web ? [{ ...web, dependents: [db] }] : []
  show(buildJobPlan([buildStep('Stop web (101).', { targets })]))
  expect(getFact('Downtime')).toBe('web (101). Dependent guests: db (102)')
})

it.each([
  ['red', 'None expected'],
  ['orange', undefined],
] as const)('promises no downtime only if the effects are known: %s', (tier, text) => {
  show(buildJobPlan([buildStep('Run it.', { tier })]))
  expect(getFact('Downtime')).toBe(text)
})

it('lets no text imitate a step, a warning or the overview, and shortens none', () => {
  const lookAlike = `Done. </li><li>2 Start web. ⚠ Step 20: No data is lost. ${'x'.repeat(20_000)} end`
  const changes = [1, 2].map((n) => ({ what: 'same label', before: null, after: `value ${n}` }))
  const items = show(
    buildJobPlan(
      [
        ...Array.from({ length: 19 }, () => buildStep(lookAlike, { changes })),
        buildStep('Delete db.', {
          tier: 'orange',
          warnings: [buildWarning('Step 1: It is gone.', 'dataLoss')],
        }),
      ],
      'a”, which has 1 step.',
    ),
  )

  expect(items).toHaveLength(20)
  expect(screen.getAllByText(lookAlike)).toHaveLength(19)
  expect(screen.getAllByText('value 2')).toHaveLength(19)
  expect(items.map((item) => within(item).queryAllByRole('img').length)).toEqual([...Array(19).fill(0), 1])
  expect(screen.getByText('20 steps').parentElement?.textContent).toBe(
    '20 steps Can lose data in step 20 Passphrase for step 20',
  )
})

it('writes out the invisible characters of an argument', () => {
  show(buildJobPlan([buildStep('Update dns.', { arguments: '{"description":"a\\u202Eb\\nc"}' })]))
  expect(getFact('Description')).toBe('a\\u{202E}b\\nc')
})

it('shows a warning of several steps once, and marks those steps in the overview', () => {
  const warningDetails = [{ ...buildWarning('Steps 1 and 3: Changes are lost.', 'dataLoss'), steps: [1, 3] }]
  show({ ...buildJobPlan(['A.', 'B.', 'C.'].map((summary) => buildStep(summary))), warningDetails })
  expect(screen.getByText('Steps 1 and 3: Changes are lost.').closest('details')).toBeNull()
  expect(screen.getByText('Can lose data in steps 1 and 3')).toBeTruthy()
})
