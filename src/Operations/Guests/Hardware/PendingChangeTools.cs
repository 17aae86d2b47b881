using System.ComponentModel;
using System.ComponentModel.DataAnnotations;
using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Operations.Planning;
using Jarvis.Platform.Core;
using Jarvis.Proxmox.Wire;
using Jarvis.Safety;

namespace Jarvis.Operations.Guests;

/// <summary>The settings whose pending changes were discarded.</summary>
public sealed record RevertReport(IReadOnlyList<string> Reverted);

/// <summary>The tool that discards changes that wait for a guest's next start.</summary>
internal sealed class PendingChangeTools(DeviceChangeRunner runner)
{
    private const int TenMinutes = 600;

    [Tool(Tier.Red, Scope = ScopeAccess.AnyScope, TimeoutSeconds = TenMinutes)]
    [Description("Discards configuration changes that wait for a guest's next start.")]
    [Examples(
        "revert the pending changes of {guest}",
        "discard the pending configuration of {guest}",
        "cancel the hardware change that waits for the next start of {guest}",
        "drop the pending CPU change on {guest}"
    )]
    [ReadBack("the guest's pending changes")]
    [Phrase("revert pending changes of {guest}")]
    [NeedsPrivileges(
        AclPaths.Guest,
        "VM.Config.CPU",
        "VM.Config.Memory",
        "VM.Config.Options",
        "VM.Config.Disk",
        AnyOf = true
    )]
    public async Task<Planned<RevertReport>> RevertPendingChangesAsync(
        [Target(Kind.Guest, Effect = Effect.Changes)] GuestRef guest,
        [Description("config keys, e.g. cores; default: all"), ExampleValues("cores"), Length(1, 50)]
            IReadOnlyList<string>? settings = null,
        ClusterKey? cluster = null,
        CancellationToken cancellationToken = default
    )
    {
        var edited = await runner.ReadAsync(guest, cluster, cancellationToken);
        var all = await PendingChanges.GetRowsAsync(edited.Handle, cancellationToken);
        var rows = Select(edited, all, settings);
        var keys = rows.ConvertAll(row => row.Key);
        var current = all.Where(row => row.Value is not null).ToDictionary(row => row.Key, row => $"{row.Value}");
        foreach (var row in rows)
        {
            // Proxmox checks a container's revert like a removal. It reverts a VM's setting by saving the current value.
            var value = edited.IsVm ? current.GetValueOrDefault(row.Key) : null;
            var checkedSettings = edited.IsVm && value is null ? edited.Config.Settings : current;
            if (RootOnly.FindRestrictedChange(edited.IsVm, checkedSettings, row.Key, value) is { } action)
            {
                throw DeviceChangeRunner.RefuseAsRootOnly(edited, action, CreateRequest(keys));
            }
        }

        var addsDisk = rows.Exists(row => row.Value is null && edited.Volumes.Any(v => v.IsDisk && v.Slot == row.Key));
        var headline = $"Revert the pending changes of {edited.Name}";
        var plan = new Plan
        {
            Summary = $"{headline}: {PlanText.FormatList(keys)}.",
            Headline = headline,
            Changes =
            [
                .. rows.Select(row => new Change(
                    row.Key,
                    $"{Format(row.Key, row.Pending?.ToString()) ?? "removal"} (pending)",
                    Format(row.Key, row.Value?.ToString()) ?? "not set"
                )
                {
                    IsUntrusted = row.Key is "description",
                }),
            ],
            WarningDetails =
                addsDisk && edited.IsVm
                    ? [PlanWarning.Note("A disk that was only added as pending stays as an unused disk.")]
                    : [],
            Undo = "make the changes again",
        };
        return new(plan, (run, cancellationToken) => RevertAsync(edited, keys, run, cancellationToken));
    }

    private async Task<RevertReport> RevertAsync(
        EditedGuest guest,
        List<string> keys,
        ToolRun run,
        CancellationToken cancellationToken
    )
    {
        await runner.SendAsync(
            guest,
            $"Reverting the pending changes of {guest.Name}",
            CreateRequest(keys),
            run,
            cancellationToken
        );
        await run.RequireAsync(async token =>
        {
            var remaining = (await PendingChanges.GetKeysAsync(guest.Handle, token)).Intersect(keys).ToList();
            return remaining.Count == 0
                ? Verification.Verified($"{guest.Name} has no pending change to {PlanText.FormatList(keys)}")
                : Verification.Contradicted(
                    $"{guest.Name} still has a pending change to {PlanText.FormatList(remaining)}"
                );
        });
        return new(keys);
    }

    /// <exception cref="WrongStateException">Nothing is pending, or one of the settings is not.</exception>
    private static List<PendingValue> Select(
        EditedGuest guest,
        IReadOnlyList<PendingValue> all,
        IReadOnlyList<string>? settings
    )
    {
        var pending = all.Where(PendingChanges.IsPending).OrderBy(row => row.Key, StringComparer.Ordinal).ToList();
        if (pending.Count == 0)
        {
            throw StateErrors.AlreadyDone($"{guest.Name} has no pending changes.");
        }

        if (settings?.FirstOrDefault(key => !pending.Exists(row => row.Key == key)) is { } unknown)
        {
            throw new WrongStateException(
                $"{guest.Name} has no pending change to {unknown}. Pending: {PlanText.FormatList(pending.Select(r => r.Key))}.",
                "settings"
            );
        }

        return pending.FindAll(row => settings is null || settings.Contains(row.Key, StringComparer.Ordinal));
    }

    private static Dictionary<string, string> CreateRequest(IEnumerable<string> keys) =>
        new(StringComparer.Ordinal) { ["revert"] = string.Join(',', keys) };

    private static string? Format(string key, string? value)
    {
        if (key is "memory" or "balloon" or "swap" && long.TryParse(value, CultureInfo.InvariantCulture, out var mib))
        {
            return Sizes.FormatMib(mib);
        }

        return value is null ? null : SecretRedactor.Default.RedactSetting(key, value);
    }
}
