import { cleanup, render, screen } from '@testing-library/react'
import { afterEach, expect, it, vi } from 'vitest'
import { answer } from '../../../tests/support/answers.ts'
import { Unchecked } from './Unchecked.tsx'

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
  cleanup()
  vi.unstubAllGlobals()
})

it("lists this cluster's unchecked items with their reasons, errors first", async () => {
  const items = [item('a', 'disks', false), item('a', 'ZFS pools', true), item('b', 'services', true)]
  answer({ 'GET /api/monitor/unchecked': { status: 200, body: { items } } })
  render(<Unchecked cluster="a" />)
  const links = await screen.findAllByRole('link')
  expect(links.map((link) => link.textContent)).toEqual(['node pve1: ZFS pools', 'node pve1: disks'])
  expect(screen.getByText('Cannot read disks')).toBeTruthy()
})
