import type { ComponentType } from 'react'
import type { GuestView } from '../../../../contract/hubs.gen.ts'
import type { EditLocation, EditSection } from '../../store.ts'
import type { Settings } from '../guestConfig.ts'
import { BootOrderForm } from './BootOrderForm.tsx'
import { CdDriveForm, listCdDrives } from './CdDriveForm.tsx'
import { DevicesForm, listDevices } from './DevicesForm.tsx'
import { getDiskForms, listDisks } from './DisksForm.tsx'
import { FeaturesForm } from './FeaturesForm.tsx'
import { FirmwareForm } from './FirmwareForm.tsx'
import { GeneralForm } from './GeneralForm.tsx'
import { listInterfaces, NetworkForm } from './NetworkForm.tsx'
import { SystemForm } from './SystemForm.tsx'
import type { DeviceOption, SectionProps } from './sectionProps.ts'

type Forms = Readonly<Record<string, ComponentType<SectionProps>>>

interface Definition {
  readonly only?: GuestView['type']
  readonly devices?: {
    readonly label: string
    readonly list: (settings: Settings) => readonly DeviceOption[]
  }
  /** The forms for a device, by the name of their action. */
  readonly getForms: (settings: Settings, device: string) => Forms
}

const single = (Form: ComponentType<SectionProps>) => () => ({ Edit: Form })

const definitions: Readonly<Record<EditSection, Definition>> = {
  General: { getForms: single(GeneralForm) },
  System: { only: 'vm', getForms: single(SystemForm) },
  'Boot order': { only: 'vm', getForms: single(BootOrderForm) },
  Firmware: { only: 'vm', getForms: single(FirmwareForm) },
  Features: { only: 'container', getForms: single(FeaturesForm) },
  Disks: { devices: { label: 'Disk', list: listDisks }, getForms: getDiskForms },
  'CD drive': { only: 'vm', devices: { label: 'Drive', list: listCdDrives }, getForms: single(CdDriveForm) },
  Devices: { devices: { label: 'Device', list: listDevices }, getForms: single(DevicesForm) },
  Network: { devices: { label: 'Interface', list: listInterfaces }, getForms: single(NetworkForm) },
}

export const getSections = ({ type }: GuestView): readonly EditSection[] =>
  (Object.keys(definitions) as EditSection[]).filter((name) => (definitions[name].only ?? type) === type)

/** Completes a location with the first device and action, also if the requested ones no longer exist. */
export function resolveLocation(requested: EditLocation, settings: Settings, guest: GuestView) {
  const { device, action } = requested
  const section = getSections(guest).includes(requested.section) ? requested.section : 'General'
  const { devices, getForms } = definitions[section]
  const options = devices?.list(settings) ?? []
  const selected = (options.find(({ value }) => value === device) ?? options[0])?.value ?? ''
  const forms = getForms(settings, selected)
  const actions = Object.keys(forms)
  const chosen = actions.find((name) => name === action) ?? actions[0] ?? ''
  return {
    location: { section, device: selected, action: chosen },
    deviceList: devices && { label: devices.label, options },
    actions,
    Form: forms[chosen],
  }
}
