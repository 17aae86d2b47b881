using System.Globalization;
using System.Text.Json;
using System.Text.Json.Nodes;
using Jarvis.Safety;
using Jarvis.Server.Clusters.State;
using Jarvis.Server.Monitoring.Alerts;
using Jarvis.Server.Monitoring.HealthChecks;
using Jarvis.Server.Monitoring.Incidents;
using Jarvis.Server.Monitoring.Remediation;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Monitoring.Runbooks;

/// <summary>Proposes deleting a backup that newer ones have superseded, and lists other uses of space.</summary>
internal sealed class ReclaimStorage : Runbook
{
    /// <summary>This many of each guest's newest backups are never proposed for deletion.</summary>
    private const int BackupsToKeep = 2;

    private const double TargetUsage = 0.92;
    private const int MaxListed = 8;
    private const int MaxSnapshotOwners = 8;

    public override string Name => "reclaim-storage";

    public override string Summary =>
        "Proposes deleting an old backup from a full storage, and lists other uses of its space.";

    public override string AlertKind => AlertKinds.StorageFull;

    public override bool HandlesWarnings => false;

    public override string Tool => "delete_backup";

    public override Kind TargetKind => Kind.Volume;

    public override AutonomyLevel RequiredAutonomy => AutonomyLevel.Propose;

    public override TimeSpan CoolDown => TimeSpan.FromHours(1);

    public override TimeSpan GetVerificationTimeout(int attempt) => TimeSpan.FromMinutes(2);

    public override bool AppliesTo(RunbookContext context) => context.Storage is not null;

    public override async ValueTask<RemediationPlan> PlanAsync(
        RunbookContext context,
        CancellationToken cancellationToken
    )
    {
        var storage = context.Storage!;
        var (volumes, reason) = await ListVolumesAsync(context, storage, cancellationToken);
        if (volumes is null)
        {
            return new RemediationPlan.Blocked($"Cannot list the content of {storage.Id}: {reason}");
        }

        var surplus = volumes
            .Where(v => v is { Kind: "backup", Vmid: not null })
            .GroupBy(v => v.Vmid)
            .SelectMany(guestBackups => guestBackups.OrderByDescending(v => v.At).Skip(BackupsToKeep))
            .Where(v => !v.Protected && v.At is not null)
            .OrderBy(v => v.At)
            .ToList();
        var orphans = volumes
            .Where(v => v is { Kind: "images" or "rootdir", Vmid: { } owner } && context.Snapshot.Guest(owner) is null)
            .ToList();
        var installMedia = volumes
            .Where(v => v is { Kind: "iso" or "vztmpl", Protected: false })
            .OrderByDescending(v => v.Bytes)
            .Take(MaxListed / 2)
            .ToList();
        var snapshots = await FindOldSnapshotsAsync(context, volumes, cancellationToken);
        Evidence[] evidence =
        [
            .. surplus
                .Take(MaxListed)
                .Select(v => new Evidence("old backup", $"{v.Name}, {Sizes.FormatGib(v.Bytes)}", null, v.At)),
            .. orphans
                .Take(MaxListed)
                .Select(v => new Evidence("orphaned disk", $"{v.Name}, {Sizes.FormatGib(v.Bytes)}", null, v.At)),
            .. snapshots.Select(s => s.Evidence),
            .. installMedia.Select(v => new Evidence(
                "ISO image or template",
                $"{v.Name}, {Sizes.FormatGib(v.Bytes)}",
                null,
                v.At
            )),
        ];
        ProposedCall[] alternatives =
        [
            .. snapshots.Select(s => s.Deletion),
            .. installMedia.Select(v => CreateMediaDeletion(v, storage)),
        ];
        if (surplus.Count == 0)
        {
            return new RemediationPlan.Blocked(
                $"No backup on {storage.Id} can be deleted, because the newest {BackupsToKeep} of each guest are "
                    + $"kept.{(evidence.Length > 0 ? $" Other uses of space: {string.Join("; ", evidence.Select(e => e.Value))}." : "")}"
            )
            {
                Evidence = evidence,
                Alternatives = alternatives,
            };
        }

        // The largest surplus backup frees the most space.
        var largest = surplus.MaxBy(v => v.Bytes)!;
        var arguments = new JsonObject { ["volume"] = largest.Name };
        if (storage.Node is { } node)
        {
            arguments["node"] = node;
        }

        return new RemediationPlan.Call(
            arguments,
            $"Delete the backup {largest.Name} ({Sizes.FormatGib(largest.Bytes)}, {largest.At:yyyy-MM-dd}) and keep the "
                + $"guest's newer backups"
        )
        {
            Evidence = evidence,
            Alternatives = alternatives,
        };
    }

    public override ValueTask<bool> IsFixedAsync(RunbookContext context, CancellationToken cancellationToken) =>
        new(context.Storage is { Used: { } used, Total: > 0 and var total } && used < total * TargetUsage);

    private static async Task<(IReadOnlyList<Volume>? Volumes, string? Error)> ListVolumesAsync(
        RunbookContext context,
        StorageView storage,
        CancellationToken cancellationToken
    )
    {
        var arguments = new JsonObject { ["storage"] = storage.Name };
        if (storage.Node is { } node)
        {
            arguments["node"] = node;
        }

        var result = await context.ReadAsync("get_storage_content", arguments, cancellationToken);
        return (
            result.GetProperty("items") is { } items ? [.. items.EnumerateArray().Select(Volume.FromJson)] : null,
            result.Error
        );
    }

    /// <summary>
    /// Finds old snapshots of the guests with the largest disks on this storage. Proxmox reports the size only of a
    /// snapshot's saved RAM.
    /// </summary>
    private static async Task<IReadOnlyList<(Evidence Evidence, ProposedCall Deletion)>> FindOldSnapshotsAsync(
        RunbookContext context,
        IReadOnlyList<Volume> volumes,
        CancellationToken cancellationToken
    )
    {
        var owners = volumes
            .Where(v => v is { Kind: "images" or "rootdir", Vmid: not null })
            .GroupBy(v => v.Vmid!.Value)
            .OrderByDescending(o => o.Sum(v => v.Bytes))
            .Select(o => context.Snapshot.Guest(o.Key))
            .OfType<GuestView>()
            .Where(g => context.Snapshot.Node(g.Node) is { Status: NodeStatus.Online })
            .Take(MaxSnapshotOwners);
        List<(Evidence, ProposedCall)> found = [];
        foreach (var guest in owners)
        {
            var result = await context.ReadAsync("get_snapshots", new() { ["guest"] = guest.Vmid }, cancellationToken);
            if (result.Value is not { ValueKind: JsonValueKind.Array } rows)
            {
                continue;
            }

            foreach (var row in rows.EnumerateArray())
            {
                if (
                    GetString(row, "name") is not { } name
                    || GetString(row, "at") is not { } text
                    || !DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, out var at)
                    || context.Snapshot.View.Header.ObservedAt - at < HealthScan.OldSnapshotAge
                )
                {
                    continue;
                }

                var memory = volumes.FirstOrDefault(v =>
                    v.Vmid == guest.Vmid && v.Name.Contains($"-state-{name}", StringComparison.Ordinal)
                );
                found.Add(
                    (
                        new(
                            "old snapshot",
                            $"{name} of {guest.DisplayName}, "
                                + $"{(memory is null ? "size unknown" : $"{Sizes.FormatGib(memory.Bytes)} of saved RAM plus later disk changes")}",
                            null,
                            at
                        ),
                        HealthScan.CreateSnapshotDeletion(guest, name)
                    )
                );
            }
        }

        return [.. found.OrderBy(f => f.Item1.At).Take(MaxListed)];
    }

    private static ProposedCall CreateMediaDeletion(Volume volume, StorageView storage)
    {
        var file = volume.Name[(volume.Name.LastIndexOf('/') + 1)..];
        var arguments = new JsonObject { ["storage"] = storage.Name, ["file"] = file };
        if (storage.Node is { } node)
        {
            arguments["node"] = node;
        }

        return new(
            "delete_install_media",
            arguments.ToJsonString(),
            $"Delete {file} ({Sizes.FormatGib(volume.Bytes)})"
        );
    }

    private static string? GetString(JsonElement row, string name) =>
        row.TryGetProperty(name, out var value) && value.ValueKind is JsonValueKind.String ? value.GetString() : null;

    private sealed record Volume(string Name, string? Kind, long Bytes, DateTimeOffset? At, int? Vmid, bool Protected)
    {
        public static Volume FromJson(JsonElement row) =>
            new(
                row.GetProperty("volume").GetString()!,
                GetString(row, "kind"),
                row.TryGetProperty("sizeBytes", out var size) && size.TryGetInt64(out var bytes) ? bytes : 0,
                row.TryGetProperty("at", out var at)
                && at.ValueKind is JsonValueKind.String
                && at.TryGetDateTimeOffset(out var when)
                    ? when
                    : null,
                row.TryGetProperty("vmid", out var vmid) && vmid.ValueKind is JsonValueKind.Number
                    ? vmid.GetInt32()
                    : null,
                row.TryGetProperty("protected", out var isProtected) && isProtected.ValueKind is JsonValueKind.True
            );
    }
}
