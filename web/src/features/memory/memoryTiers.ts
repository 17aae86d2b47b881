import type { MemoryTier } from '../../contract/rest.gen.ts'

export const memoryTierLabels: Readonly<Record<MemoryTier, { readonly one: string; readonly many: string }>> =
  {
    semantic: { one: 'Fact', many: 'Facts' },
    episodic: { one: 'Action', many: 'Actions' },
    conversation: { one: 'Conversation', many: 'Conversations' },
  }

export const memoryTiers = ['semantic', 'episodic', 'conversation'] as const satisfies readonly MemoryTier[]
