import { useHasWholeClusters } from '../../../auth/store.ts'
import { useFormModel } from '../../form/FormModel.ts'
import { CheckboxInput, SelectInput } from '../../form/inputs.tsx'
import { getStorages, readStorage, StorageSelect } from '../pickers.tsx'
import { useProvisioningOptions } from '../queries.ts'
import { SectionForm } from './SectionForm.tsx'
import { NO_CHANGE_PROMPT, type SectionProps } from './sectionProps.ts'

const FIRMWARE_TYPES = [
  ['bios', 'BIOS (SeaBIOS)'],
  ['uefi', 'UEFI (OVMF)'],
] as const

export function FirmwareForm(section: SectionProps) {
  const { cluster, guest, settings, draft } = section
  const form = useFormModel(
    {
      firmware: settings.bios === 'ovmf' ? 'uefi' : 'bios',
      tpm: settings.tpmstate0 !== undefined,
      secure_boot: settings.ostype === 'win11',
      storage: '',
    },
    draft,
  )
  const addsEfiDisk = form.raw('firmware') === 'uefi' && settings.efidisk0 === undefined
  const addsDisk = addsEfiDisk || (form.flag('tpm') && form.isChanged('tpm'))
  const canChooseStorage = useHasWholeClusters() && addsDisk
  const options = useProvisioningOptions(cluster, canChooseStorage ? guest.node : undefined)
  const storages = getStorages(options.data, 'images')
  const args = {
    firmware: form.isChanged('firmware') || addsEfiDisk ? form.raw('firmware') : undefined,
    tpm: form.isChanged('tpm') ? form.flag('tpm') : undefined,
    secure_boot: addsEfiDisk ? form.flag('secure_boot') : undefined,
    storage: canChooseStorage ? readStorage(form, storages, true) : undefined,
  }
  form.required(args.firmware ?? args.tpm, NO_CHANGE_PROMPT)
  return (
    <SectionForm section={section} form={form} title="Change the firmware of" tool="set_firmware" args={args}>
      <SelectInput name="firmware" label="Firmware type" options={FIRMWARE_TYPES} />
      {addsEfiDisk && (
        <CheckboxInput
          name="secure_boot"
          label="Secure Boot"
          hint="Enrolls the standard keys on the new EFI disk."
        />
      )}
      <CheckboxInput name="tpm" label="TPM" hint="Windows 11 needs UEFI and a TPM." />
      {canChooseStorage && <StorageSelect storages={storages} defaultLabel="Same as the boot disk" />}
    </SectionForm>
  )
}
