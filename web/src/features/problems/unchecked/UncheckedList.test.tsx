import { fireEvent, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { mockFetch } from '../../../../tests/support/mockFetch.ts'
import { renderWithProviders } from '../../../../tests/support/render.tsx'
import { UncheckedList } from './UncheckedList.tsx'

const item = (cluster: string, check: string, isError: boolean) => ({
  cluster,
  target: 'node/pve1',
  check,
  reason: `Cannot read ${check}`,
  since: '2026-01-31T03:00:00Z',
  lastAttempt: '2026-01-31T03:00:00Z',
  isError,
})

afterEach(() => {
  vi.unstubAllGlobals()
})

it("lists this cluster's unchecked items with their reasons, errors first", async () => {
  const items = [item('a', 'disks', false), item('a', 'ZFS pools', true), item('b', 'services', true)]
  mockFetch({ 'GET /api/monitor/unchecked': { status: 200, body: { items } } })
  renderWithProviders(<UncheckedList cluster="a" />)
  const links = await screen.findAllByRole('link')
  expect(links.map((link) => link.textContent)).toEqual(['node pve1', 'node pve1'])
  const checks = screen.getAllByRole('listitem').map((row) => row.querySelector('b')?.textContent)
  expect(checks).toEqual(['ZFS pools', 'disks'])
  expect(screen.getByText('Cannot read disks')).toBeTruthy()
})

it('groups targets by check and cause, and offers the commands once for copying', async () => {
  const commands = [
    'pveum role add JarvisAgent --privs VM.Monitor',
    'pveum role modify JarvisAgent --privs VM.Monitor --append 1',
  ]
  const guest = (vmid: number, reason: string) => ({
    ...item('a', 'file systems', false),
    target: `guest/${vmid}`,
    reason,
  })
  const lacks = (path: string) =>
    `The token lacks VM.Monitor on ${path}. Run this: \`${commands.join(' ; ')}\``
  const denied = (vmid: number) => ({
    ...guest(vmid, lacks(`/vms/${vmid}`)),
    generalReason: lacks('/vms'),
    commands,
  })
  const items = [denied(100), guest(101, 'No guest agent is configured.'), denied(105)]
  mockFetch({ 'GET /api/monitor/unchecked': { status: 200, body: { items } } })
  const { container } = renderWithProviders(<UncheckedList cluster="a" />)
  const links = await screen.findAllByRole('link')
  expect(links.map((link) => link.textContent)).toEqual(['guest 100', 'guest 105', 'guest 101'])
  expect(screen.getAllByRole('listitem')).toHaveLength(2)
  expect(screen.getByText('The token lacks VM.Monitor on /vms. Run this:')).toBeTruthy()
  expect(screen.getAllByRole('button', { name: 'Copy' })).toHaveLength(1)
  expect(container.querySelector('pre')?.textContent).toBe(commands.join('\n'))
})

it('shows the first ten targets of a large group until the user asks for all', async () => {
  const items = Array.from({ length: 25 }, (_, index) => ({
    ...item('a', 'file systems', false),
    target: `guest/${100 + index}`,
  }))
  mockFetch({ 'GET /api/monitor/unchecked': { status: 200, body: { items } } })
  renderWithProviders(<UncheckedList cluster="a" />)
  expect(await screen.findAllByRole('link')).toHaveLength(10)
  fireEvent.click(screen.getByRole('button', { name: 'Show 15 more' }))
  expect(screen.getAllByRole('link')).toHaveLength(25)
})
