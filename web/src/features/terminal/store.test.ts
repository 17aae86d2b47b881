import { expect, it } from 'vitest'
import { type TerminalTab, useTerminalStore } from './store.ts'

const terminal = (key: string, session: string | null): TerminalTab => ({
  key,
  cluster: 'lab',
  target: 'node/pve1',
  title: 'pve1',
  state: session ? 'open' : 'over',
  session,
  end: null,
})

it('a reload shows one that goes on in the place of one that had ended', () => {
  useTerminalStore.setState({
    all: [
      terminal('goes on', 'a'),
      terminal('over', null),
      { ...terminal('taken elsewhere', 'b'), state: 'over' },
    ],
    shown: ['over'],
    dock: 'half',
  })
  const kept = JSON.parse(sessionStorage.getItem('jarvis-terminals') ?? '').state
  expect(kept.all.map(({ key }: TerminalTab) => key)).toEqual(['goes on'])
  expect(kept.shown).toEqual(['goes on'])
})
