import { expect, it } from 'vitest'
import { formatActivity, formatRunTitle } from './actionTitles.ts'

it.each([
  ['Start web (101)', 'running', 'Starting web (101)…'],
  ['Back up web (101)', 'completed', 'Backed up web (101)'],
  ['Force stop VM 104 on pve3.', 'failed', 'Could not force stop VM 104 on pve3'],
  ['Start web (101)', 'unknown', 'Start web (101)'],
  ['Update Sonarr in arr (114)', 'completed', 'Updated Sonarr in arr (114)'],
  ['Update and reboot pve1', 'running', 'Updating and rebooting pve1…'],
  ['Startup script', 'completed', 'Startup script'],
])('formats "%s" when %s', (title, outcome, expected) => {
  expect(formatRunTitle(title, outcome)).toBe(expected)
})

it('names the activity for a table row', () => {
  expect(['Shut down web', 'Frobnicate web'].map(formatActivity)).toEqual(['Shutting down…', 'Working…'])
})
