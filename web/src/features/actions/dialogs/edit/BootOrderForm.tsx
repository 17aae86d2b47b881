import { ArrowDown, ArrowUp } from 'lucide-react'
import { Checkbox } from '../../../../components/forms/Checkbox.tsx'
import { useFormModel } from '../../form/FormModel.ts'
import { type Device, describeDevice, findDevices, isCloudInit, parseProperties } from '../guestConfig.ts'
import { SectionForm } from './SectionForm.tsx'
import { readEdited, type SectionProps } from './sectionProps.ts'

const BOOTABLE = /^(ide|sata|scsi|virtio|net|hostpci|usb)\d+$/

const moves = [
  { offset: -1, direction: 'up', Icon: ArrowUp },
  { offset: 1, direction: 'down', Icon: ArrowDown },
] as const

export function BootOrderForm(section: SectionProps) {
  const { settings, draft } = section
  const current = parseProperties(settings.boot, 'legacy').order
  const form = useFormModel({ boot_order: current ?? '' }, draft)
  const order = form.list('boot_order', /;/)
  const setOrder = (keys: readonly string[]) => form.set('boot_order', keys.join(';'))
  const getRank = ({ key }: Device) => (order.includes(key) ? order.indexOf(key) : order.length)
  const devices = findDevices(settings, BOOTABLE)
    .filter((device) => !isCloudInit(device) || order.includes(device.key))
    .toSorted((a, b) => getRank(a) - getRank(b))
  const args = readEdited(form, {
    boot_order: () => form.required(order.length > 0 ? order : undefined, 'Select at least one device.'),
  })

  // The buttons stay enabled at both ends, because a disabled button would lose the keyboard focus.
  const move = (key: string, offset: number) => {
    const position = Math.max(0, order.indexOf(key) + offset)
    setOrder(order.filter((other) => other !== key).toSpliced(position, 0, key))
  }
  return (
    <SectionForm
      section={section}
      form={form}
      title="Change the boot order of"
      tool="update_guest"
      args={args}
    >
      <p className="dim">
        {current === undefined && settings.boot !== ' '
          ? 'The VM uses a default order. Select devices to set your own.'
          : 'The VM tries the selected devices from top to bottom.'}
      </p>
      <ol className="boot-order" aria-label="Boot devices">
        {devices.map((device) => {
          const { key } = device
          return (
            <li key={key}>
              <Checkbox
                label={
                  <>
                    <b>{key}</b> <span className="dim">{describeDevice(device)}</span>
                  </>
                }
                checked={order.includes(key)}
                onChange={(checked) =>
                  setOrder(checked ? [...order, key] : order.filter((other) => other !== key))
                }
              />
              {order.includes(key) &&
                moves.map(({ offset, direction, Icon }) => (
                  <button
                    key={direction}
                    type="button"
                    className="btn btn-icon"
                    aria-label={`Move ${key} ${direction}`}
                    onClick={() => move(key, offset)}
                  >
                    <Icon size={14} />
                  </button>
                ))}
            </li>
          )
        })}
      </ol>
    </SectionForm>
  )
}
