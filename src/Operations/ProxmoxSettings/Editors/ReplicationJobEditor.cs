using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Removes a replication job. Proxmox only marks it, and removes it with its replica at its next run.</summary>
internal sealed class ReplicationJobEditor : SettingEditor
{
    private const string RemovalMark = "remove_job";

    public override IReadOnlyList<string> Kinds => ["replication-job"];

    public override IEnumerable<PrivilegeRequirement> ListPrivileges(SettingEdit edit)
    {
        // The node that receives the call decides. The versions of the others are read only with spare calls.
        var version = edit.Cluster.Unfiltered.View.Header.Version;
        return PrivilegeCatalog.ParseMajorVersion(version) switch
        {
            null => [],
            < 9 => [new("/storage", ["Datastore.Allocate"])],
            _ => [new($"/vms/{edit.Guest!.Vmid}", ["VM.Replicate"])],
        };
    }

    public override async Task<SettingState> ReadAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var state = await base.ReadAsync(edit, cancellationToken);
        return IsMarked(edit, state) ? state with { Item = null } : state;
    }

    public override Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        if (edit.After is null && edit.Guest!.Guest.HaState is not null)
        {
            edit.Warnings.Add(
                $"HA can no longer recover {edit.Guest.Guest.DisplayName} on {edit.Before!.Find("target")}."
            );
        }

        return Task.CompletedTask;
    }

    public override Task SendAsync(
        SettingEdit edit,
        RequestParameters request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        if (!IsMarked(edit, edit.State))
        {
            return base.SendAsync(edit, request, run, cancellationToken);
        }

        var path = edit.Call.Object.Item.Fill(_ => edit.Call.Id!);
        var unmark = edit.Call with { Method = SettingObject.Put, Path = path };
        return WriteAsync(edit, unmark, new() { [SettingCall.DeleteKey] = [RemovalMark] }, cancellationToken);
    }

    public override async Task<Verification> VerifyAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var state = await ReadAsync(edit, cancellationToken);
        return edit.After is null && IsMarked(edit, state)
            ? Verification.Verified($"Proxmox has marked {edit.Name} for removal at its next run")
            : Compare(edit, state.Item);
    }

    private static bool IsMarked(SettingEdit edit, SettingState state) =>
        state.Rows.Any(row => row.Find("id") == edit.Call.Id && row.ContainsKey(RemovalMark));
}
