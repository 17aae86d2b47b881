import type { MemoryTier } from '../../../contract/rest.gen.ts'

/** What each kind of memory is called. */
export const memoryTierLabels: Readonly<Record<MemoryTier, { readonly one: string; readonly many: string }>> = {
  semantic: { one: 'fact', many: 'facts' },
  episodic: { one: 'done', many: 'what was done' },
  conversation: { one: 'conversation', many: 'conversations' },
}

export const memoryTiers = ['semantic', 'episodic', 'conversation'] as const satisfies readonly MemoryTier[]
