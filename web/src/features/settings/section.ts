import type { ComponentType, LazyExoticComponent } from 'react'
import type { Role } from '../../contract/rest.gen.ts'

export interface SettingsSection {
  /** The last segment of `/settings/:id`. */
  readonly id: string
  readonly title: string
  /** The position within the section's group. */
  readonly order: number
  /** The minimum role. The section is hidden from lower roles. */
  readonly role?: Role
  readonly view: LazyExoticComponent<ComponentType>
}

export const defineSection = (section: SettingsSection): SettingsSection => section
