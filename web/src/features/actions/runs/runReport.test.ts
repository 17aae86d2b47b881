import { expect, it } from 'vitest'
import { parseRunReport } from './runReport.ts'

it('lists each maintenance step and warns when one was skipped', () => {
  const steps = [
    { description: 'Migrate guests', detail: '2 guests moved.' },
    { description: 'Upgrade', detail: 'Skipped. SSH is not set up.', skipped: true },
  ]
  expect(parseRunReport({ node: 'pve1', steps })).toMatchObject({
    summary: 'Migrate guests: 2 guests moved. Upgrade: Skipped. SSH is not set up.',
    hasWarning: true,
  })
  expect(parseRunReport({ node: 'pve1', steps: steps.slice(0, 1) }).hasWarning).toBe(false)
})

it('reports whether an upgrade needs a reboot', () => {
  expect(parseRunReport({ where: 'pve1', packages: [], needsRestart: true })).toMatchObject({
    summary: 'A reboot is required.',
    hasWarning: true,
  })
  expect(parseRunReport({ where: 'pve1', packages: [], needsRestart: false }).summary).toBeNull()
  expect(parseRunReport({ where: 'pve1', packages: [], needsRestart: null })).toMatchObject({
    summary: 'Could not determine whether a reboot is required.',
    hasWarning: true,
  })
})

it('warns about a pending device, and when pending changes could not be read', () => {
  expect(parseRunReport({ device: 'net0', pending: true }).summary).toBe(
    'Takes effect at the next start: net0.',
  )
  expect(parseRunReport({ device: 'net0', pending: false }).hasWarning).toBe(false)
  expect(parseRunReport({ device: 'net0', pending: null }).hasWarning).toBe(true)
  expect(parseRunReport({ changed: ['memory'], waitForNextStart: null }).hasWarning).toBe(true)
})
