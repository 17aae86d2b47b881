import { useState } from 'react'
import { OptionList } from '../../../../components/forms/OptionList.tsx'
import { SegmentedControl } from '../../../../components/forms/SegmentedControl.tsx'
import { QueryBoundary } from '../../../../components/status/QueryBoundary.tsx'
import type { FormValues } from '../../form/FormModel.ts'
import type { EditLocation, EditSection } from '../../store.ts'
import { type Settings, toSettings } from '../guestConfig.ts'
import type { GuestFormProps } from '../props.ts'
import { useGuestConfig } from '../queries.ts'
import { NEW_DEVICE } from './sectionProps.ts'
import { getSections, resolveLocation } from './sections.ts'
import './edit.css'

type Props = GuestFormProps & { readonly location?: EditLocation | undefined }

interface UnsavedForm {
  readonly location: EditLocation
  readonly edits: FormValues
}

/** Each form is one tool call, and is saved separately. Its input stays while another form is shown. */
export function EditGuest(props: Props) {
  const query = useGuestConfig(props.cluster, props.guest.vmid)
  return (
    <QueryBoundary query={query} subject="the configuration">
      {(config) => <Editor {...props} settings={toSettings(config)} />}
    </QueryBoundary>
  )
}

export const ResizeDisk = (props: GuestFormProps) => <EditGuest {...props} location={{ section: 'Disks' }} />

const getId = ({ section, device, action }: EditLocation) => `${section}/${device}/${action}`

const formatLocation = ({ section, device }: EditLocation) =>
  device && device !== NEW_DEVICE ? `${section} (${device})` : section

function Editor({
  location: first = { section: 'General' },
  ...props
}: Props & { readonly settings: Settings }) {
  const { guest, settings, onClose } = props
  // The latest location comes first, so that a section opens where the user left it.
  const [visited, setVisited] = useState<readonly EditLocation[]>([])
  const [unsaved, setUnsaved] = useState<readonly UnsavedForm[]>([])
  const { location, deviceList, actions, Form } = resolveLocation(visited[0] ?? first, settings, guest)
  const id = getId(location)
  const others = unsaved.filter((form) => getId(form.location) !== id)
  const show = (next: EditLocation) =>
    setVisited([next, ...[location, ...visited].filter(({ section }) => section !== next.section)])
  const showSection = (section: EditSection) =>
    show(visited.find((earlier) => earlier.section === section) ?? { section })

  const draft = {
    edits: unsaved.find((form) => getId(form.location) === id)?.edits ?? {},
    replace: (edits: FormValues) =>
      setUnsaved(Object.keys(edits).length === 0 ? others : [...others, { location, edits }]),
  }
  const onSubmitted = () => {
    setUnsaved(others)
    if (others[0]) {
      show(others[0].location)
    } else {
      onClose()
    }
  }
  return (
    <>
      <div className="action-sections edit-sections stack">
        <SegmentedControl
          label="Section"
          value={location.section}
          options={getSections(guest)}
          onChange={showSection}
        />
        <p className="dim edit-unsaved" role="status">
          {others.length > 0 &&
            `Not saved yet: ${[...new Set(others.map((form) => formatLocation(form.location)))].join(', ')}. Each section is saved separately.`}
        </p>
        {deviceList && (
          <OptionList
            {...deviceList}
            value={location.device}
            onChange={(device) => show({ ...location, device })}
          />
        )}
        {actions.length > 1 && (
          <SegmentedControl
            label="Action"
            value={location.action}
            options={actions}
            onChange={(action) => show({ ...location, action })}
          />
        )}
      </div>
      {Form && (
        <Form
          key={id}
          {...props}
          device={location.device}
          draft={draft}
          isFirstView={visited.length === 0}
          onSubmitted={onSubmitted}
        />
      )}
    </>
  )
}
