using Jarvis.Integrations.Clusters;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Checks a change of a resource mapping, which is also a change of every VM that uses it.</summary>
internal sealed class MappingRules : ISettingRules
{
    public async Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit.Call.Object.Family is not SettingFamily.Mappings || edit.ChangedKeys.All(key => key is "description"))
        {
            return;
        }

        var nodes = (edit.After?.GetValueOrDefault("map") ?? []).Select(entry =>
            PropertyString.Parse(entry, "")["node"]
        );
        if (nodes.OfType<string>().FirstOrDefault(node => edit.Cluster.Unfiltered.Node(node) is null) is { } unknown)
        {
            throw edit.Refuse($"there is no node {PlainText.Shown(unknown, 64)}.");
        }

        if (edit is { Call.Kind: "dir-mapping", After: { } mapping })
        {
            await HostFolders.RequireShareableAsync(edit, mapping, cancellationToken);
        }

        var (device, option) = edit.Call.Kind switch
        {
            "pci-mapping" => ("hostpci", "mapping"),
            "usb-mapping" => ("usb", "mapping"),
            _ => ("virtiofs", "dirid"),
        };
        var users = await GuestScanner.FindByConfigAsync(
            edit,
            (_, config) =>
                config.Settings.Any(setting =>
                    GuestDevice.GetKind(setting.Key) == device
                    && PropertyString.Parse(setting.Value, "dirid")[option] == edit.Call.Id
                ),
            cancellationToken
        );
        var vmids = users.ConvertAll(guest => guest.Vmid);
        if (vmids.Count == 0)
        {
            return;
        }

        if (edit.After is null)
        {
            throw edit.Refuse($"it is in use by {edit.NameGuests(vmids)}.");
        }

        edit.TouchGuests(vmids);
        edit.Warnings.Add($"The change applies at the next start of {edit.NameGuests(vmids)}.");
    }
}
