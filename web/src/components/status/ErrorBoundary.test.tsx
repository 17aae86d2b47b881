import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { lazy, Suspense } from 'react'
import { afterEach, expect, it, vi } from 'vitest'
import { DataUnavailable } from './DataUnavailable.tsx'
import { ErrorBoundary } from './ErrorBoundary.tsx'

const state = { broken: false }

function Throwing() {
  if (state.broken) {
    throw new Error('no such column')
  }
  return <p>recovered</p>
}

afterEach(() => {
  cleanup()
  vi.restoreAllMocks()
})

it('isolates an error and lets the user retry', () => {
  vi.spyOn(console, 'error').mockImplementation(() => {})
  state.broken = true
  render(
    <>
      <ErrorBoundary name="Nodes">
        <Throwing />
      </ErrorBoundary>
      <ErrorBoundary name="Guests">
        <p>still here</p>
      </ErrorBoundary>
    </>,
  )
  expect(screen.getByText('no such column')).toBeTruthy()
  expect(screen.getByText('still here')).toBeTruthy()
  state.broken = false
  fireEvent.click(screen.getByText('Retry'))
  expect(screen.getByText('recovered')).toBeTruthy()
})

it('hides a chunk that failed to load, or offers a reload', async () => {
  vi.spyOn(console, 'error').mockImplementation(() => {})
  const MissingChunk = lazy(() =>
    Promise.reject(new TypeError('Failed to fetch dynamically imported module: /assets/a.js')),
  )
  render(
    <>
      <ErrorBoundary name="Messages" fallback={null}>
        <Suspense>
          <MissingChunk />
        </Suspense>
      </ErrorBoundary>
      <ErrorBoundary name="Guests">
        <Suspense>
          <MissingChunk />
        </Suspense>
      </ErrorBoundary>
      <p>still here</p>
    </>,
  )
  expect(await screen.findByText('Guests could not be loaded')).toBeTruthy()
  expect(screen.getByRole('button', { name: 'Reload page' })).toBeTruthy()
  expect(screen.queryByText(/Messages/)).toBeNull()
  expect(screen.getByText('still here')).toBeTruthy()
})

it('lists the missing privileges and the commands that grant them', () => {
  const commands = ['pveum acl modify / --tokens jarvis@pve!screen --roles PVEAuditor']
  render(
    <DataUnavailable
      subject="guests"
      availability="hidden"
      missingPrivileges={['VM.Audit']}
      fixCommands={commands}
    />,
  )
  expect(screen.getByText('No permission to view guests')).toBeTruthy()
  expect(screen.getByText(/VM\.Audit/)).toBeTruthy()
  expect(screen.getByText(commands[0] ?? '')).toBeTruthy()
  expect(screen.getByRole('button', { name: 'Copy' })).toBeTruthy()
})
