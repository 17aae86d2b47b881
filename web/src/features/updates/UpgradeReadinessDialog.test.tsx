import { screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../tests/support/render.tsx'
import { UpgradeReadinessDialog } from './UpgradeReadinessDialog.tsx'

afterEach(() => vi.unstubAllGlobals())

function renderDialog(body: object) {
  mockFetch({ 'POST /api/tools/execute': { status: 200, body } })
  const dialog = { kind: 'upgradeReadiness', cluster: 'lab', node: 'pve1' } as const
  renderWithProviders(<UpgradeReadinessDialog dialog={dialog} onClose={() => undefined} />)
}

it('explains each failure, before the warnings', async () => {
  const result = {
    targetVersion: 9,
    isReady: false,
    passed: 40,
    failures: [
      {
        message: 'systemd-boot is installed',
        cause: 'It is unused.',
        nextStep: 'Run `apt remove systemd-boot`.',
      },
    ],
    warnings: [{ message: '2 running guests', cause: 'They stop.', nextStep: 'Migrate them.' }],
    guide: 'https://pve.proxmox.com/wiki/Upgrade_from_8_to_9',
  }
  renderDialog({ outcome: 'completed', result })

  await screen.findByText(/^1 check for Proxmox VE 9 failed/)
  expect(screen.getAllByRole('listitem').map((item) => item.textContent)).toEqual([
    'Failed systemd-boot is installedIt is unused. Run apt remove systemd-boot.',
    'Warning 2 running guestsThey stop. Migrate them.',
  ])
  expect(screen.getByRole('link', { name: 'Open the upgrade guide' }).getAttribute('href')).toBe(result.guide)
})

it('says why the checker cannot run', async () => {
  renderDialog({ outcome: 'failed', why: 'pve1 has no checker for the next major version.' })

  expect(await screen.findByText('pve1 has no checker for the next major version.')).toBeTruthy()
})
