using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>Sends a change of a guest's devices to Proxmox, and reads it back.</summary>
internal sealed class DeviceChangeRunner(
    TargetResolver resolver,
    ConfigEditRunner edits,
    ContainerAccessProgram rootProgram
)
{
    public Task<EditedGuest> ReadAsync(GuestRef guest, ClusterKey? cluster, CancellationToken cancellationToken) =>
        EditedGuest.ReadAsync(resolver.GetGuest(guest, cluster), cancellationToken);

    /// <exception cref="WrongStateException">The change contradicts another setting, or only root@pam may make it.</exception>
    public static Plan GetPlan(EditedGuest guest, DeviceChange change)
    {
        var deleted = change.Settings.GetValueOrDefault("delete")?.Split(',') ?? [];
        var action = change
            .Settings.Select(setting => FindRestriction(setting.Key, setting.Value))
            .Concat(deleted.Select(key => FindRestriction(key, null)))
            .FirstOrDefault(text => text is not null);
        if (action is not null && change.AsRoot is null)
        {
            throw RefuseAsRootOnly(guest, action, change.Settings);
        }

        var conflicts = SettingConflicts.Check(guest.Needs, GuestEditChecker.ToChanges(change.Settings));
        return change.Plan with { WarningDetails = [.. change.Plan.WarningDetails, .. conflicts] };

        string? FindRestriction(string key, string? value) =>
            RootOnly.FindRestrictedChange(guest.IsVm, guest.Config.Settings, key, value);
    }

    /// <summary>Returns the refusal with the command that makes the change on the guest's node.</summary>
    public static WrongStateException RefuseAsRootOnly(
        EditedGuest guest,
        string action,
        IReadOnlyDictionary<string, string> settings
    )
    {
        string[] command =
        [
            guest.IsVm ? "qm" : "pct",
            "set",
            PlanText.FormatNumber(guest.Handle.Vmid),
            .. settings.SelectMany(setting => (string[])[$"--{setting.Key}", setting.Value]),
        ];
        return RootOnly.Refuse(
            $"Cannot change {guest.Name}:",
            action,
            guest.Node,
            command,
            warning: FindAlternative(guest, settings)
        );
    }

    public async Task<DeviceReport> ApplyAsync(
        EditedGuest guest,
        DeviceChange change,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var (handle, config, _) = guest;
        var operation = $"Updating {change.Device} of {guest.Name}";
        await (
            change.AsRoot is { } rootChange
                ? SendAsRootAsync(guest, operation, rootChange, run, cancellationToken)
                : SendAsync(guest, operation, change.Settings, run, cancellationToken)
        );
        var pending = await PendingChanges.ReadKeysAsync(handle, cancellationToken);
        await run.RequireAsync(async token =>
            ConfigReadBacks.Create(
                guest.Name,
                ConfigReadBacks.FindDiffering(change.Settings, config, await handle.ReadConfigAsync(token)),
                pending?.Where(key => key == change.Device || change.Settings.ContainsKey(key)).ToList()
            )
        );
        return new(change.Device, pending?.Contains(change.Device, StringComparer.Ordinal))
        {
            Previous = change.Previous,
            Undo = change.Undo,
        };
    }

    public Task<TaskReport> SendAsync(
        EditedGuest guest,
        string operation,
        IReadOnlyDictionary<string, string> settings,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        var handle = guest.Handle;
        var parameters = new Dictionary<string, string>(settings, StringComparer.Ordinal);
        if (guest.Config.Digest is { } digest)
        {
            // A concurrent change may have taken the same slot.
            parameters["digest"] = digest;
        }

        return edits.RunAsync(
            handle,
            operation,
            ConfigEditRunner.ListKeys(settings),
            ConfigEditRunner.ListDeleted(settings),
            token => handle.Client.ConfigureGuestAsync(guest.Node, handle.Type, handle.Vmid, parameters, token),
            run,
            cancellationToken
        );
    }

    /// <summary>Says how Jarvis can get the same result through its root program, or returns null.</summary>
    private static string? FindAlternative(EditedGuest guest, IReadOnlyDictionary<string, string> settings)
    {
        var current = guest.Config.Settings;
        if (settings.GetValueOrDefault("revert")?.Split(',') is { } reverted)
        {
            return reverted.Any(key => RootOnly.HasRootProgram(current, key, current.GetValueOrDefault(key)))
                ? "Or let Jarvis make the opposite change."
                : null;
        }

        var (key, value) = GuestEditChecker.ToChanges(settings).First();
        if (!RootOnly.HasRootProgram(current, key, value))
        {
            return null;
        }

        return GuestVolume.IsSlot(key) && current.ContainsKey(key)
            ? "Or let Jarvis remove the bind mount, and add it again with the new options."
            : "With SSH set up under Settings → SSH, Jarvis can do this for you.";
    }

    private Task<TaskReport> SendAsRootAsync(
        EditedGuest guest,
        string operation,
        RootChange change,
        ToolRun run,
        CancellationToken cancellationToken
    ) =>
        edits.RunAsync(
            guest.Handle,
            operation,
            [change.Request.Key],
            deleted: [],
            async token =>
            {
                await rootProgram.ApplyAsync(change.Shell, operation, change.Request, token);
                return null;
            },
            run,
            cancellationToken
        );
}
