import { expect, it } from 'vitest'
import {
  formatDescription,
  formatFieldLabel,
  type JsonSchema,
  toFormValues,
  toToolArguments,
} from './schema.ts'

const guest: JsonSchema = { anyOf: [{ type: 'integer', minimum: 100 }, { type: 'string' }] }
const bulk: JsonSchema = {
  type: 'object',
  properties: {
    action: { type: 'string', enum: ['start', 'stop'] },
    selector: {
      type: 'object',
      properties: { tag: { type: 'string' }, names: { type: 'array', items: guest } },
    },
    timeoutS: { type: 'integer' },
    force: { type: 'boolean' },
    size: { type: 'number' },
  },
}

it('reads digits as a guest ID and other text as a name', () => {
  const schema = { properties: { guest } }
  expect(toToolArguments(schema, { guest: ' 101 ' })).toEqual({ guest: 101 })
  expect(toToolArguments(schema, { guest: 'web-1' })).toEqual({ guest: 'web-1' })
})

it('omits empty fields, including nested ones', () => {
  expect(toToolArguments(bulk, { action: 'start', selector: { tag: '', names: '' }, timeoutS: '' })).toEqual({
    action: 'start',
  })
})

it('converts lists, numbers and checkboxes, and keeps false', () => {
  const draft = { selector: { names: '101, web\n102' }, timeoutS: '30', force: false, size: '1.5' }
  expect(toToolArguments(bulk, draft)).toEqual({
    selector: { names: [101, 'web', 102] },
    timeoutS: 30,
    force: false,
    size: 1.5,
  })
})

it('sends an invalid number unchanged', () => {
  expect(toToolArguments(bulk, { timeoutS: 'soon' })).toEqual({ timeoutS: 'soon' })
})

it('round-trips arguments', () => {
  const args = { action: 'stop', selector: { names: [101, 'web'] }, timeoutS: 60, force: true }
  expect(toToolArguments(bulk, toFormValues(bulk, args))).toEqual(args)
})

it('formats argument names as labels', () => {
  expect(formatFieldLabel('force_after_timeout')).toBe('Force after timeout')
  expect(formatFieldLabel('target_node')).toBe('Target node')
  expect(formatFieldLabel('memory_mib')).toBe('Memory (MiB)')
  expect(formatFieldLabel('timeout_s')).toBe('Timeout (seconds)')
  expect(formatFieldLabel('s')).toBe('S')
  expect(formatFieldLabel('ip_address')).toBe('IP address')
  expect(formatFieldLabel('vlan')).toBe('VLAN')
})

it('names a lookup in a description by its title', () => {
  expect(formatDescription('job ID from get_backup_jobs')).toBe('Job ID from “Get backup jobs”')
})

it('edits a list of objects, and the arguments of another tool, as JSON', () => {
  const jobSchema = {
    properties: { steps: { type: 'array', items: { type: 'object' } }, args: { type: 'object' } },
  }
  const args = { steps: [{ tool: 'start_vm', args: { guest: 100, tags: 'a, b' } }], args: { guest: 101 } }
  expect(toToolArguments(jobSchema, toFormValues(jobSchema, args))).toEqual(args)
  expect(toToolArguments(jobSchema, { steps: '[{', args: ' ' })).toEqual({ steps: '[{' })
})

it.each([
  ['server = nas\n\nprune-backups=keep-last=3\n', { server: 'nas', 'prune-backups': 'keep-last=3' }],
  ['password=true', { password: true }],
  ['{"disable": true}', { disable: true }],
  ['server=a\nserver=b', 'server=a\nserver=b'],
  ['server=a\nexport', 'server=a\nexport'],
])('reads the parameters %j as lines or JSON, and leaves other text to the server', (text, params) => {
  expect(toToolArguments({ properties: { params: { type: 'object' } } }, { params: text })).toEqual({
    params,
  })
})
