import { expect, it } from 'vitest'
import { parseRunReport } from './runReport.ts'

it('a maintenance tells each of its steps, and asks for eyes when one was skipped', () => {
  const steps = [
    { what: 'Move its guests away', told: '2 guests moved.' },
    { what: 'Upgrade it', told: 'Skipped. SSH is not set up for it.' },
  ]
  expect(parseRunReport({ node: 'pve1', steps })).toMatchObject({
    words: 'Move its guests away: 2 guests moved. Upgrade it: Skipped. SSH is not set up for it.',
    caution: true,
  })
  expect(parseRunReport({ node: 'pve1', steps: steps.slice(0, 1) }).hasWarning).toBe(false)
})

it('an upgrade that needs a restart says so', () => {
  expect(parseRunReport({ where: 'pve1', packages: [], needsRestart: true })).toMatchObject({
    words: 'It needs a restart.',
    caution: true,
  })
  expect(parseRunReport({ where: 'pve1', packages: [], needsRestart: false }).summary).toBeNull()
  expect(parseRunReport({ where: 'pve1', packages: [], needsRestart: null })).toMatchObject({
    words: 'Whether it needs a restart is not known.',
    caution: true,
  })
})
