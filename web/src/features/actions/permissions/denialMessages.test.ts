import { expect, it } from 'vitest'
import { formatDenial } from './denialMessages.ts'

it('refers to Proxmox for a blocked tool, but not for an unknown one', () => {
  expect(formatDenial('DENY_BLACK', 'delete_vm is never allowed in Jarvis.')).toContain('Use Proxmox')
  expect(formatDenial('DENY_BLACK', 'There is no tool named x.')).toBe('There is no tool named x.')
})

it('refers to the Power page only if a protected target blocks a shutdown', () => {
  const reason = 'db (102) is protected.'
  expect(formatDenial('DENY_PROTECTED', reason, 'shutdown_node')).toContain('Power page')
  expect(formatDenial('DENY_PROTECTED', reason, 'shutdown_cluster')).toContain('Power page')
  expect(formatDenial('DENY_PROTECTED', reason, 'reboot_node')).toContain('Settings → Safety')
  expect(formatDenial('DENY_KILL', 'The kill switch is on.', 'shutdown_node')).not.toContain('Power page')
})
