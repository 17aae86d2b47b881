import type { ComponentType, LazyExoticComponent } from 'react'
import type { Role } from '../auth/store.ts'

export interface SettingsSection {
  /** Its last part of the address, `/settings/:id`. */
  readonly id: string
  readonly title: string
  readonly order: number
  /** Hidden from lower roles. */
  readonly role?: Role
  readonly view: LazyExoticComponent<ComponentType>
}

export const defineSection = (section: SettingsSection): SettingsSection => section
