import type { SettingsSection } from './section.ts'

/** Each sub-folder registers its section in its index.ts. */
export const sections = Object.values(
  import.meta.glob<SettingsSection>('./*/index.ts', { eager: true, import: 'default' }),
).sort((a, b) => a.order - b.order)
