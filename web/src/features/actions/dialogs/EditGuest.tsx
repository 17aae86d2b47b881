import { useState } from 'react'
import { QueryBoundary } from '../../../components/QueryBoundary.tsx'
import { SegmentedControl } from '../../../components/SegmentedControl.tsx'
import { DisksForm } from './DisksForm.tsx'
import { GeneralForm } from './GeneralForm.tsx'
import { toSettings } from './guestConfig.ts'
import { NetworkForm } from './NetworkForm.tsx'
import type { GuestFormProps } from './props.ts'
import { useGuestConfig } from './queries.ts'

const forms = { General: GeneralForm, Disks: DisksForm, Network: NetworkForm } as const

type Section = keyof typeof forms

const sections = ['General', 'Disks', 'Network'] as const

/** Each section is one tool call, and is saved separately. */
export function EditGuest(props: GuestFormProps) {
  const [section, setSection] = useState<Section>('General')
  const query = useGuestConfig(props.cluster, props.guest.vmid)
  const SectionForm = forms[section]
  return (
    <>
      <div className="action-sections">
        <SegmentedControl label="Section" value={section} options={sections} onChange={setSection} />
      </div>
      <QueryBoundary query={query} subject="the configuration">
        {(config) => <SectionForm {...props} settings={toSettings(config)} />}
      </QueryBoundary>
    </>
  )
}

export function ResizeDisk(props: GuestFormProps) {
  const query = useGuestConfig(props.cluster, props.guest.vmid)
  return (
    <QueryBoundary query={query} subject="the disks">
      {(config) => <DisksForm {...props} settings={toSettings(config)} />}
    </QueryBoundary>
  )
}
