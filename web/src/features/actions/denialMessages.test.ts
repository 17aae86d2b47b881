import { expect, it } from 'vitest'
import { formatDenial } from './denialMessages.ts'

it('refers to Proxmox for a blocked tool, but not for an unknown one', () => {
  expect(formatDenial('DENY_BLACK', 'delete_vm is never allowed in Jarvis.')).toContain('Use Proxmox')
  expect(formatDenial('DENY_BLACK', 'There is no tool named x.')).toBe('There is no tool named x.')
})
