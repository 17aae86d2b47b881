using System.Globalization;
using System.Net;
using System.Text.Json;
using Jarvis.Proxmox;
using Jarvis.Server.Apps.Catalog;
using Jarvis.Server.Apps.Discovery;
using Jarvis.Server.Clusters.Actions;
using Jarvis.Server.Clusters.Dependencies;
using Jarvis.Server.Clusters.Rules;
using Jarvis.Server.Platform.Formatting;

namespace Jarvis.Server.Automation.GuestUpdates.RestorePoints;

/// <summary>
/// Decides whether a guest is a safe target for an automatic rollback: nobody else uses its data, and a rollback restores
/// all of it. The plan asks, and the run asks again.
/// </summary>
internal sealed class RollbackRisks(DependencyMapReader maps)
{
    public const MapParts Parts = MapParts.Dependents | MapParts.SharedVolumes;
    private const int MaxNames = 5;
    private const string Undetermined = "it could not be determined who uses its data";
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

        if (ListDataPorts(report).FirstOrDefault() is { } dataPort)
        {
            return $"it serves data to other computers on port {dataPort}";
        }

        var config = map.FindConfig(handle.Guest);
        List<string> uncovered = [.. config is null ? [] : ListUncovered(config), .. system?.ExternalData ?? []];
        if (uncovered.Count > 0)
        {
            return $"a rollback would not restore {NameList.Format(uncovered, MaxNames)}";
        }

        return config is null || map.Gaps.AreStoragesUnread ? Undetermined : null;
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
        var isIncomplete =
            report is not { Ports.IsKnown: true }
            || map.Gaps.UnreadGuests.Any(guest => guest.Node == handle.Guest.Node && guest.MayBeRunning());
        return Find(handle, map, system, report) ?? (isIncomplete ? Undetermined : null);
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

    /// <summary>Lists the ports on which other computers can store data, such as those of a share or a database.</summary>
    private static IEnumerable<string> ListDataPorts(GuestReport? report)
    {
        var published = (
            from container in report?.Containers ?? []
            from port in container.Ports
            select (Port: port, Program: ImageReference.Parse(container.Image).Repository.Split('/')[^1])
        ).ToList();
        // The process behind a published port is only the engine's proxy.
        var sockets =
            from socket in report?.Ports.Items ?? []
            where
                (socket.Process is not null && !Infrastructure.Contains("process", socket.Process))
                || !published.Exists(p => p.Port.Port == socket.Port)
            select (
                Port: new AppPort(socket.Protocol, socket.Address.ToString(), socket.Port, socket.Port),
                Program: socket.Process ?? ""
            );
        return from open in published.Concat(sockets)
            where open.Port.Protocol is "tcp" && !IPAddress.IsLoopback(IPAddress.Parse(open.Port.Address))
            where StoresData(open.Port, open.Program)
            select FormatPort(open.Port.Port);
    }

    private static bool StoresData(AppPort port, string program)
    {
        // A container's port on the guest can be any free one.
        var hasDataPort = Infrastructure.Contains("share", FormatPort(port.InnerPort));
        return Infrastructure.Contains("store", program)
            || Infrastructure.Contains("database", program)
            || (hasDataPort && !Infrastructure.Contains("stateless", program));
    }

    private static string FormatPort(int port) => port.ToString(CultureInfo.InvariantCulture);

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
