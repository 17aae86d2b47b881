using Jarvis.Integrations.Clusters;
using Jarvis.Operations.FormOptions;
using Jarvis.Operations.Guests;
using Jarvis.Proxmox;
using Jarvis.Safety;

namespace Jarvis.Operations.ProxmoxSettings;

/// <summary>Edits a guest's options with the checks and the cleanup of the other tools that change its configuration.</summary>
internal sealed class GuestOptionEditor(ConfigEditRunner edits) : SettingEditor
{
    /// <summary>The options that Proxmox applies to a running guest at once, or that have their own warning.</summary>
    private static readonly string[] AppliedAtOnce =
    [
        "protection",
        "cpulimit",
        "cpuunits",
        "shares",
        "migrate_speed",
        "migrate_downtime",
        "vmstatestorage",
    ];

    public override IReadOnlyList<string> Kinds => ["vm-options", "ct-options"];

    public override IEnumerable<PrivilegeRequirement> ListPrivileges(SettingEdit edit) =>
        base.ListPrivileges(edit)
            .Concat(ListMappings(edit).Select(id => new PrivilegeRequirement($"/mapping/dir/{id}", ["Mapping.Use"])));

    public override async Task CheckAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var changes = edit.ChangedKeys.ToDictionary(key => key, edit.After!.Find);
        new GuestLogin(null, null, changes.GetValueOrDefault("sshkeys")?.Split('\n')).Validate();
        var guest = await EditedGuest.ReadAsync(edit.Guest!, cancellationToken);
        if (
            changes.Keys.FirstOrDefault(key =>
                edit.Before!.Find(key)?.StartsWith("/dev/", StringComparison.Ordinal) is true && key is not "rng0"
            ) is
            { } device
        )
        {
            throw edit.Forbid($"{device} is a device of the node, which only root@pam may change.");
        }

        await RequireMappingsAsync(edit, cancellationToken);
        edit.Warnings.AddRange(await guest.CheckEditAsync(changes, cancellationToken));
        if (guest.IsRunning && changes.Keys.Except(AppliedAtOnce).Any())
        {
            edit.Warnings.Add(PlanWarning.Note($"{guest.Name} is running, so the change may wait for its next start."));
        }

        if (guest.Config.Protection && edit.After.Find("protection") is not "1")
        {
            edit.Warnings.Add($"Proxmox will no longer prevent the deletion of {guest.Name} and its disks.");
        }
    }

    // The gate itself compares the rest of the guest.
    public override string GetBoundState(SettingEdit edit) =>
        Serialize(Select(edit.State.Item!, edit.Call.Values.ContainsKey));

    public override IEnumerable<(string Key, string Value)> ListUndoFacts(SettingEdit edit) =>
        edit.Call.Values.Keys.Select(key => ($"{edit.Call.Vmid}/option/{key}", edit.State.Item!.Find(key) ?? ""));

    public override RequestParameters CreateRequest(SettingEdit edit, ApiOperation operation)
    {
        var request = base.CreateRequest(edit, operation);
        if (request.Find("sshkeys") is { } keys)
        {
            request["sshkeys"] = [Uri.EscapeDataString(keys)];
        }

        return request;
    }

    public override Task SendAsync(
        SettingEdit edit,
        RequestParameters request,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        edits.RunAsync(
            edit.Guest!,
            $"Updating {edit.Guest!.DisplayName}",
            [.. edit.ChangedKeys],
            [.. edit.ChangedKeys.Where(key => !edit.After!.ContainsKey(key))],
            async token =>
            {
                await WriteAsync(edit, edit.Call, request, token);
                return null;
            },
            run,
            cancellationToken
        );

    public override async Task<Verification> VerifyAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        var compared = await base.VerifyAsync(edit, cancellationToken);
        if (compared.State is not VerificationState.Verified)
        {
            return compared;
        }

        if (edit.SecretKey is { } key && edit.Before!.ContainsKey(key))
        {
            return Verification.Unverifiable("Proxmox does not return a password");
        }

        var pending = await PendingChanges.ReadKeysAsync(edit.Guest!, cancellationToken);
        return ConfigReadBacks.Create(edit.Guest!.Guest.DisplayName, [], pending?.Intersect(edit.ChangedKeys).ToList());
    }

    private static IEnumerable<string> ListMappings(SettingEdit edit) =>
        from key in edit.Call.Values.Keys
        where key.StartsWith("virtiofs", StringComparison.Ordinal)
        let id = PropertyString.Parse(edit.Call.Values.Find(key)!, "dirid")["dirid"]
        where id is not null
        select PlainText.Shown(id, 64);

    /// <summary>A mapping that an administrator has created in Proxmox can expose what one of Jarvis cannot.</summary>
    private static async Task RequireMappingsAsync(SettingEdit edit, CancellationToken cancellationToken)
    {
        foreach (var id in ListMappings(edit))
        {
            var mappings = await edit.ReadAsync(HostFolders.MappingsPath, [], cancellationToken);
            var mapping = mappings.Find(row => row.Find("id") == id)
                ?? throw edit.Refuse($"there is no directory mapping {id}.");
            await HostFolders.RequireShareableAsync(edit, mapping, cancellationToken);
        }
    }
}
