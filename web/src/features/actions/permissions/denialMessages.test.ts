import { expect, it } from 'vitest'
import { ApiError } from '../../../lib/api/http.ts'
import { describeDenial, formatDenial } from './denialMessages.ts'

it('refers to Proxmox for a blocked tool, but not for an unknown one', () => {
  const denial = { code: 'DENY_BLACK', message: 'Refused.' }
  expect(formatDenial(denial)).toContain('Use Proxmox')
  expect(formatDenial({ ...denial, cause: 'unknownTool' })).toBe('Refused.')
  expect(formatDenial({ ...denial, cause: 'forbiddenTool' })).toBe('Refused.')
})

it('refers to the Power page only if a protected target blocks a shutdown', () => {
  const denial = { code: 'DENY_PROTECTED', message: 'db (102) is protected.', tool: 'shutdown_node' }
  expect(formatDenial(denial)).toContain('Power page')
  expect(formatDenial({ ...denial, tool: 'shutdown_cluster' })).toContain('Power page')
  expect(formatDenial({ ...denial, tool: 'reboot_node' })).toContain("node's page")
  expect(formatDenial({ ...denial, tool: 'stop_vm' })).toContain('Settings → Safety')
  expect(formatDenial({ ...denial, code: 'DENY_KILL' })).not.toContain('Power page')
  expect(formatDenial({ ...denial, cause: 'sideEffect' })).not.toContain('Power page')
})

it('offers only the commands that the server lists, in place of the general advice', () => {
  const details = { code: 'DENY_STATE', detail: 'Try `pveum role add A`.' }
  expect(describeDenial(new ApiError(409, { ...details, fixCommands: ['pveum role add A'] }))).toEqual({
    message: 'Try',
    commands: ['pveum role add A'],
  })
  expect(describeDenial(new ApiError(409, details))).toEqual({
    message: 'Try `pveum role add A`. Nothing was changed.',
    commands: [],
  })
})
