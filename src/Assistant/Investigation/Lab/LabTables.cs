using System.Globalization;
using Jarvis.Integrations.Clusters;
using Jarvis.Maintenance.Apps;
using Jarvis.Maintenance.Backups;
using Jarvis.Platform.Core;

namespace Jarvis.Assistant.Investigation;

/// <summary>A guest with what is known about it. The profile is null until its configuration has been read.</summary>
internal sealed record LabGuest(GuestView View, GuestProfile? Profile, IReadOnlyList<string> Addresses);

/// <summary>Builds the tables of the lab record from data that is already filtered by scope.</summary>
internal static class LabTables
{
    private const int MaxAddresses = 3;
    private const int MaxDependents = 30;

    [Limit("Changes in the lab record")]
    private const int MaxChanges = 30;

    private static readonly string[] LifecycleTasks =
    [
        "qmcreate",
        "qmclone",
        "qmrestore",
        "qmdestroy",
        "vzcreate",
        "vzclone",
        "vzrestore",
        "vzdestroy",
    ];

    public static LabTable CreateNodes(ClusterView view) =>
        new(
            "Nodes",
            ["Node", "Status", "Proxmox VE", "CPU", "Threads", "Memory", "Guests"],
            [.. view.Nodes.Where(node => !node.Missing).Select(node => CreateNodeRow(view, node))]
        );

    public static LabTable CreateGuests(IReadOnlyList<LabGuest> guests)
    {
        var unread = guests.Count(guest => guest.Profile is null);
        var unknownAddresses = guests.Count(guest => guest.View.MayBeRunning() && guest.Addresses.Count == 0);
        List<string> gaps = [];
        if (unread > 0)
        {
            gaps.Add($"The purpose, storages and start order of {Plural.Format(unread, "guest")} are not read yet.");
        }

        if (unknownAddresses > 0)
        {
            gaps.Add($"No address is known for {Plural.Format(unknownAddresses, "running guest")}.");
        }

        string[] columns =
        [
            "Guest",
            "Purpose",
            "Type",
            "Node",
            "Status",
            "Addresses",
            "CPUs",
            "Memory",
            "Storages",
            "Start at boot",
            "Tags",
            "Pool",
            "Managed by",
        ];
        // The LAN address comes first. A further one that other guests have too is that of a bridge, such as Docker's.
        var owners = guests.SelectMany(guest => guest.Addresses).CountBy(address => address).ToDictionary();
        var rows = guests
            .Select(guest =>
                guest with
                {
                    Addresses = [.. guest.Addresses.Where((address, index) => index == 0 || owners[address] == 1)],
                }
            )
            .Select(CreateGuestRow);
        return new("Guests", columns, [.. rows]) { Gaps = gaps };
    }

    public static LabTable CreateApps(AppList apps)
    {
        List<string> gaps = [];
        if (!apps.Enabled)
        {
            gaps.Add("App discovery is off, so the apps are unknown.");
        }

        if (apps.Unread.Count + apps.Pending is > 0 and var unread)
        {
            gaps.Add($"The apps of {Plural.Format(unread, "guest")} are not read, or only in part.");
        }

        return new(
            "Apps",
            ["Guest", "App", "Runs in", "State", "Version", "Ports", "URL"],
            [.. apps.Items.Select(CreateAppRow)]
        )
        {
            Gaps = gaps,
        };
    }

    public static LabTable CreateStorages(ClusterView view) =>
        new(
            "Storages",
            ["Storage", "Node", "Type", "Content", "Status", "Used"],
            [.. view.Storages.Where(storage => !storage.Missing).Select(CreateStorageRow)]
        );

    public static LabTable CreateBackups(IReadOnlyList<LabGuest> guests, IReadOnlyList<BackupVerdict> verdicts)
    {
        var byVmid = verdicts.ToLookup(verdict => verdict.Guest.Vmid);
        var rows =
            from guest in guests
            let verdict = byVmid[guest.View.Vmid].FirstOrDefault()
            where verdict is not null || !guest.View.Template
            select CreateBackupRow(guest.View, verdict);
        return new("Backups", ["Guest", "Protection", "Last backup", "Storage", "Copies"], [.. rows]);
    }

    /// <summary>The table of guests already says on which node and storages each one is.</summary>
    public static LabTable CreateDependencies(LiveCluster cluster, IReadOnlyList<LabGuest> guests, DependencyMap map)
    {
        List<string?[]> rows = [];
        foreach (var guest in guests.Select(guest => guest.View))
        {
            foreach (var storage in map.ListServedStorages(guest).Select(MapResource.Storage))
            {
                if (storage.IsVisible(cluster))
                {
                    var users = map.ListDependents(storage)
                        .Where(user => user.Type is MapResourceType.Guest && user.Vmid != guest.Vmid);
                    rows.Add([guest.DisplayName, $"the storage {storage.Name}", FormatVisible(cluster, users)]);
                }
            }

            if (map.ServesDns(guest))
            {
                rows.Add([guest.DisplayName, "DNS", FormatVisible(cluster, map.ListDnsClients(guest))]);
            }

            foreach (var shared in map.ListSharedVolumes(guest).Where(volume => volume.Other.IsVisible(cluster)))
            {
                rows.Add([guest.DisplayName, $"the shared volume {shared.VolumeId}", shared.Other.Name]);
            }
        }

        return new("Dependencies", ["Guest", "Provides", "Needed by"], rows) { Gaps = [.. map.Gaps.Describe(cluster)] };
    }

    /// <summary>Routine tasks, such as the nightly backups, would displace the changes.</summary>
    public static LabTable CreateChanges(ChangeTimelineResponse timeline, int days)
    {
        var changes = timeline
            .Entries.Where(entry => entry.Kind is not ChangeEntryKind.Task || AddsOrRemovesGuest(entry))
            .ToList();
        var gaps = timeline.ReadErrors.ToList();
        if (timeline.Truncated || changes.Count > MaxChanges)
        {
            gaps.Add("Only the newest changes are listed.");
        }

        return new(
            $"Changes of the last {Plural.Format(days, "day")}",
            ["Time", "Change", "Node", "User"],
            [.. changes.Take(MaxChanges).Select(CreateChangeRow)]
        )
        {
            Gaps = gaps,
        };
    }

    private static bool AddsOrRemovesGuest(ChangeEntry entry) =>
        entry.Error is null && LifecycleTasks.Contains(entry.TaskType ?? "");

    private static string?[] CreateChangeRow(ChangeEntry entry) =>
        [Timestamps.Format(entry.At), entry.Summary, entry.Node, entry.User];

    private static string?[] CreateNodeRow(ClusterView view, NodeView node) =>
        [
            node.Name,
            FormatState(node.Status),
            node.Version,
            node.CpuModel,
            FormatNumber(node.MaxCpu),
            FormatSize(node.MaxMemory),
            FormatNumber(view.Guests.Count(guest => !guest.Missing && guest.Node == node.Name)),
        ];

    private static string?[] CreateGuestRow(LabGuest guest)
    {
        var (view, profile, addresses) = guest;
        return
        [
            view.DisplayName,
            profile?.Purpose,
            view.Type is GuestType.Vm ? "VM" : "CT",
            view.Node,
            view.Template ? "template" : FormatState(view.Status),
            NameList.Format(addresses, MaxAddresses),
            FormatNumber(view.MaxCpu),
            FormatSize(view.MaxMemory),
            string.Join(", ", profile?.Storages ?? []),
            DescribeStart(view, profile),
            string.Join(", ", view.Tags),
            view.Pool,
            ManagedBy.Find(view),
        ];
    }

    /// <summary>HA ignores a guest's own start settings.</summary>
    private static string DescribeStart(GuestView guest, GuestProfile? profile) =>
        profile switch
        {
            _ when guest.HaState is not (null or "ignored") => "by HA",
            null => "unknown",
            { StartsAtBoot: false } => "no",
            { StartOrder: { } order } => $"order {FormatNumber(order)}",
            _ => "yes",
        };

    private static string?[] CreateAppRow(AppItem app) =>
        [
            ResourceRef.FormatGuest(app.GuestName, app.Vmid),
            app.Title,
            FormatState(app.Kind),
            app.Health is AppHealth.Unhealthy ? "unhealthy" : FormatState(app.State),
            app.Version,
            string.Join(", ", app.Ports),
            app.Url,
        ];

    private static string?[] CreateStorageRow(StorageView storage) =>
        [
            storage.Name,
            storage.Node ?? "shared",
            storage.Type,
            string.Join(", ", storage.Content),
            FormatState(storage.Status),
            storage.Status is StorageStatus.Available ? DisplayFormat.Usage(storage.Used, storage.Total) : null,
        ];

    private static string?[] CreateBackupRow(GuestView guest, BackupVerdict? verdict) =>
        [
            guest.DisplayName,
            verdict is null ? "unknown" : FormatState(verdict.Coverage.Protection),
            verdict?.Coverage.LastBackupAt is { } at ? Timestamps.Format(at) : null,
            verdict?.Coverage.Storage,
            FormatNumber(verdict?.Coverage.Copies),
        ];

    private static string FormatVisible(LiveCluster cluster, IEnumerable<MapResource> resources) =>
        NameList.Format(
            resources.Where(resource => resource.IsVisible(cluster)).Select(resource => resource.Name).ToList(),
            MaxDependents
        );

    private static string FormatState(Enum state) => state.ToString().ToLowerInvariant();

    private static string? FormatNumber(double? number) => number?.ToString("0.##", CultureInfo.InvariantCulture);

    private static string? FormatSize(long? bytes) => bytes is null ? null : Sizes.Format(bytes);
}
