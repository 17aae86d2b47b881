using System.Globalization;
using System.Text.Json;
using Jarvis.Integrations.Clusters;
using Jarvis.Integrations.Hosts;
using Jarvis.Maintenance.Apps;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;

namespace Jarvis.Maintenance.Updates;

/// <summary>
/// Decides whether a guest is a safe target for an automatic rollback: nobody else can write to it, and a rollback
/// restores all of its data. The plan asks, and the run asks again before the snapshot and before the rollback.
/// </summary>
internal sealed class RollbackRisks(DependencyMapReader maps, GuestInspector inspector, GuestScriptRunner scripts)
{
    public const MapParts Parts = MapParts.Dependents | MapParts.SharedVolumes;
    private const int MaxNames = 5;
    private const int MaxTasks = 500;
    private const string Undetermined = "it could not be determined who uses its data";
    private const string UnknownLogins = "it accepts SSH logins, and has no journal that would rule out writes";
    private static readonly string LoginScript = AppText.ReadResource("ssh-logins.sh");
    private static readonly TimeSpan RunTimeout = TimeSpan.FromSeconds(30);

    /// <summary>Returns a clause that follows "because", or null if no risk is known. The null arguments were not read.</summary>
    public static string? Find(GuestHandle handle, DependencyMap map, GuestSystem? system, GuestReport? report)
    {
        if (map.ListServedStorages(handle.Guest) is { Count: > 0 } storages)
        {
            return $"it provides the storage {NameList.Format([.. storages.Select(storage => storage.Id)], MaxNames)}";
        }

        if (map.ListSharedVolumes(handle.Guest) is [var shared, ..])
        {
            return $"another guest also has its disk {shared.VolumeId}";
        }

        if (report is not null && FindExposure(report) is { } exposure)
        {
            return exposure;
        }

        var config = map.FindConfig(handle.Guest);
        List<string> uncovered = [.. config is null ? [] : ListUncovered(config), .. system?.ExternalData ?? []];
        if (uncovered.Count > 0)
        {
            return $"a rollback would not restore {NameList.Format(uncovered, MaxNames)}";
        }

        var isRead =
            config is not null && !map.Gaps.AreStoragesUnread && report is not null && WriteExposure.IsComplete(report);
        return isRead ? null : Undetermined;
    }

    public async Task<string?> FindAsync(
        GuestHandle handle,
        GuestSystem system,
        GuestReport? report,
        CancellationToken cancellationToken
    )
    {
        var request = new MapRequest([handle.Guest], Parts) { Timeout = RunTimeout };
        var map = await maps.ReadAsync(handle.Cluster, request, cancellationToken);
        // Unlike the plan, the run has had the time to read everything.
        var isIncomplete = map.Gaps.UnreadGuests.Any(guest => guest.Node == handle.Guest.Node && guest.MayBeRunning());
        return Find(handle, map, system, report) ?? (isIncomplete ? Undetermined : null);
    }

    /// <summary>Returns a clause if something can have accepted writes since the earlier report, which precedes the snapshot.</summary>
    public async Task<string?> FindWritesAsync(
        GuestHandle handle,
        GuestReport? earlier,
        DateTimeOffset since,
        CancellationToken cancellationToken
    )
    {
        var current = (await inspector.InspectAsync(handle, cancellationToken)).Report;
        if (earlier is null || current is null || !WriteExposure.IsComplete(current))
        {
            return "it could not be determined whether it has accepted writes";
        }

        return FindExposure(WriteExposure.AddFixedPorts(earlier, current))
            ?? await FindLoginAsync(handle, earlier, current, cancellationToken)
            ?? await FindConsoleAsync(handle, since, cancellationToken);
    }

    /// <summary>Proxmox lists the raw settings of a container as pairs. A device or a read-only folder holds no new data.</summary>
    internal static bool HasWritableMountEntry(string rawSettings)
    {
        try
        {
            return JsonSerializer
                .Deserialize<string[][]>(rawSettings)!
                .Any(setting =>
                    setting is ["lxc.mount.entry", var entry]
                    && entry.Split(' ', StringSplitOptions.RemoveEmptyEntries)
                        is [['/', ..] source, _, _, var options, ..]
                    && source.Split('/')[1] is not ("dev" or "proc" or "sys" or "run")
                    && !options.Split(',').Contains("ro")
                );
        }
        catch (JsonException)
        {
            return true;
        }
    }

    /// <summary>Without systemd, a guest has no journal that would show a login over SSH.</summary>
    private static string? FindExposure(GuestReport report) =>
        WriteExposure.Find(report)
        ?? (
            report.InitSystem is not AppKind.Systemd && WriteExposure.ListSshPorts(report).Any() ? UnknownLogins : null
        );

    /// <summary>The filter for a time compares the start of a task, and would miss a console that was already open.</summary>
    private static async Task<string?> FindConsoleAsync(
        GuestHandle handle,
        DateTimeOffset since,
        CancellationToken cancellationToken
    )
    {
        var filter = new TaskFilter { VmId = handle.Vmid, Limit = MaxTasks };
        var tasks = await handle.Client.GetNodeTasksNowAsync(handle.Guest.Node, filter, cancellationToken);
        var wasOpen = tasks.Any(task =>
            TaskNames.IsGuestConsole(task.Type) && (task.IsRunning || task.EndTime >= since.ToUnixTimeSeconds())
        );
        return wasOpen ? "its console has been open, and a user may have written data" : null;
    }

    private async Task<string?> FindLoginAsync(
        GuestHandle handle,
        GuestReport earlier,
        GuestReport current,
        CancellationToken cancellationToken
    )
    {
        var ports = WriteExposure.ListSshPorts(earlier).Union(WriteExposure.ListSshPorts(current)).ToList();
        if (ports.Count == 0)
        {
            return null;
        }

        if (earlier.GuestTime is not { } since)
        {
            return UnknownLogins;
        }

        string[] arguments =
        [
            since.ToUnixTimeSeconds().ToString(CultureInfo.InvariantCulture),
            .. ports.Select(port => port.ToString("X4", CultureInfo.InvariantCulture)),
        ];
        return (await scripts.QueryAsync(handle, new(LoginScript, arguments), cancellationToken)).Trim() switch
        {
            "none" => null,
            "some" => "a user or program has been connected over SSH and may have written data",
            _ => UnknownLogins,
        };
    }

    /// <summary>A guest with a folder or disk of its node cannot have a snapshot, so only its backup matters.</summary>
    private static IEnumerable<string> ListUncovered(GuestConfig config) =>
        GuestVolume
            .From(config)
            .Where(volume =>
                volume is { IsDataDisk: true, IsHostPath: true, IsBackedUp: false } && volume.GetFlag("ro") is not true
            )
            .Select(volume => $"{volume.Slot} ({volume.Source})")
            .Concat(
                config.Settings.TryGetValue("lxc", out var raw) && HasWritableMountEntry(raw)
                    ? ["an lxc.mount.entry"]
                    : []
            );
}
