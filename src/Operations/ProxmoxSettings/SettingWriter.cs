using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Sends an approved change of a setting, reads it back, and adds it to the change timeline.</summary>
internal sealed class SettingWriter(
    SettingEditReader reader,
    TargetRefresher refresher,
    ISettingChangeLog changeLog,
    IServiceProvider services
)
{
    public IReadOnlyList<ISettingRules> Rules => field ??= ServerTypes.CreateAll<ISettingRules>(services);

    /// <summary>Reads the object, and works out its state after the call.</summary>
    /// <exception cref="WrongStateException">The call does not fit the present state, or changes nothing.</exception>
    public async Task PrepareAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        await reader.ReadAsync(edit, cancellationToken);
        edit.After = reader.GetEditor(edit.Call).Apply(edit);
        if (!edit.ChangedKeys.Any())
        {
            throw StateErrors.AlreadyDone($"There is no need to {edit.Phrase}: Proxmox already has these settings.");
        }
    }

    /// <summary>Writes the call of a dedicated tool, which has its own plan, checks and undo.</summary>
    public Task WriteAsync(SettingCall call, LiveCluster cluster, ToolRun run, CancellationToken cancellationToken) =>
        WriteAsync(call, cluster, [], run, cancellationToken);

    /// <summary>Writes the call of a dedicated tool whose plan protects backups first.</summary>
    public async Task WriteAsync(
        SettingCall call,
        LiveCluster cluster,
        IReadOnlyList<StorageVolume> backupsToProtect,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var edit = reader.Create(call, cluster);
        edit.BackupsToProtect.AddRange(backupsToProtect);
        await PrepareAsync(edit, cancellationToken);
        await WriteAsync(edit, SettingEditor.CreatePlainRequest(edit, call.Values.ContainsKey), run, cancellationToken);
    }

    /// <summary>Writes a prepared edit. Returns a sentence about what was changed.</summary>
    public async Task<string> WriteAsync(
        SettingEdit edit,
        RequestParameters request,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (call, cluster) = (edit.Call, edit.Cluster);
        var editor = reader.GetEditor(call);
        var changes = SettingPlanText.ListChanges(edit);
        var summary = $"{DisplayFormat.Capitalize(ActionPhrases.ToPast(edit.Phrase))}.";
        var storage = call.Kind is "storage" ? call.Id : null;
        foreach (var rules in Rules)
        {
            await rules.BeforeWriteAsync(edit, cancellationToken);
        }

        await using var tracking = storage is null
            ? null
            : await changeLog.BeginAsync(cluster, null, run.Caller, cancellationToken);
        try
        {
            await editor.SendAsync(edit, request, run, cancellationToken);
        }
        catch (ProxmoxException e) when (e.Kind is ProxmoxFailure.OutcomeUnknown)
        {
            throw new OutcomeUnknownException(e.Message, e);
        }
        finally
        {
            foreach (var rules in Rules)
            {
                rules.Invalidate(edit);
            }

            await refresher.PublishAsync(cluster, edit.Client);
        }

        await run.RequireAsync(token => editor.VerifyAsync(edit, token));

        // The timeline records a guest's configuration by itself.
        if (call.Object.Family is not SettingFamily.GuestOptions)
        {
            var rows = edit.After is null
                ? changes.ConvertAll(row => row with { Before = row.After, After = null })
                : changes;
            SettingChangeRecord record = new(summary, rows)
            {
                Vmid = call.Vmids is [var vmid] ? vmid : null,
                Storage = storage,
            };
            await changeLog.RecordAsync(cluster, record, run.Caller, cancellationToken);
        }

        return summary;
    }
}
