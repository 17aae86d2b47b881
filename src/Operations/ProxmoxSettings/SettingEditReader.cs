using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Finds the guest and the editor of a call, and reads the state of its object.</summary>
internal sealed class SettingEditReader(TargetResolver resolver, IServiceProvider services)
{
    private readonly SettingEditor _plainEditor = new();

    private IReadOnlyList<SettingEditor> Editors => field ??= ServerTypes.CreateAll<SettingEditor>(services);

    public SettingEditor GetEditor(SettingCall call) =>
        Editors.FirstOrDefault(editor => editor.Kinds.Contains(call.Kind)) ?? _plainEditor;

    /// <exception cref="WrongStateException">The path names a guest that does not exist there.</exception>
    public SettingEdit Create(SettingCall call, LiveCluster cluster)
    {
        var guests = call
            .Vmids.Select(vmid =>
                cluster.Current.Guest(vmid) is { Missing: false } guest
                    ? guest
                    : throw new WrongStateException($"{cluster.Entry.Name} has no guest {vmid}.")
            )
            .ToList();
        var handle = call.Vmid is null ? null : resolver.CreateHandle(cluster, guests[0]);
        if (handle is not null && call.Path["node"] is { } node)
        {
            // Proxmox itself would edit a VM's firewall through the path of a container.
            var type = handle.Type is ApiGuestType.Qemu ? "qemu" : "lxc";
            if (call.Path.Template.Text.Split('/')[3] != type)
            {
                throw StateErrors.Permanent(
                    $"The path of {handle.Guest.DisplayName} is /nodes/*/{type}/{handle.Vmid}.",
                    "path"
                );
            }

            if (node != handle.Guest.Node && node is not PathTemplate.Wildcard)
            {
                throw new WrongStateException(
                    $"{handle.Guest.DisplayName} is on {handle.Guest.Node}, not on {node}.",
                    "path"
                );
            }
        }

        return new(call, cluster, resolver.GetClient(cluster), handle);
    }

    /// <exception cref="WrongStateException">Proxmox refuses the read, such as that of a missing IP set.</exception>
    public async Task ReadAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        try
        {
            edit.State = await GetEditor(edit.Call).ReadAsync(edit, cancellationToken);
        }
        catch (ProxmoxException e)
            when (e.Kind is ProxmoxFailure.BadRequest or ProxmoxFailure.ServerError or ProxmoxFailure.NotSupported)
        {
            throw edit.Refuse(e.Message);
        }
    }

    /// <summary>Reads what the undo of a change would overwrite.</summary>
    public async Task<IEnumerable<UndoFact>> ReadUndoFactsAsync(
        SettingCall undo,
        LiveCluster cluster,
        CancellationToken cancellationToken
    )
    {
        var edit = Create(undo, cluster);
        try
        {
            await ReadAsync(edit, cancellationToken);
        }
        catch (WrongStateException) when (undo.Kind is "ipset-entry" or "rule")
        {
            // A later step of the same job has removed the IP set or group, which then counts as empty.
        }

        var change = undo.Kind is "rule" ? "the list of firewall rules was changed" : $"{edit.Name} was changed";
        return GetEditor(undo)
            .ListUndoFacts(edit)
            .Select(fact => new UndoFact($"{cluster.Key}/{fact.Key}", fact.Value, change));
    }
}
