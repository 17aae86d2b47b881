using Jarvis.Integrations.Clusters;
using Jarvis.Monitoring.Problems;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;
using static Jarvis.Assistant.Investigation.FaultFactsQuery;

namespace Jarvis.Assistant.Investigation;

/// <summary>Reads the load, addresses, file systems and firewall of a running guest. It runs no command in the guest.</summary>
internal sealed class GuestInsideQuery(
    FactReader reader,
    GuestFileSystems fileSystems,
    GuestFacts guest,
    DateTimeOffset now
)
{
    /// <summary>A guest needs this long to start its agent and to get an address.</summary>
    private static readonly TimeSpan BootDuration = TimeSpan.FromMinutes(3);

    private readonly ApiGuestType _type = reader.Snapshot.Guest(guest.Vmid)!.GetApiType();

    public async Task<GuestFacts> ReadAsync(CancellationToken cancellationToken)
    {
        var hour = ReadLoadAsync(RrdSpan.Hour, cancellationToken);
        var week = ReadLoadAsync(RrdSpan.Week, cancellationToken);
        var firewall = ReadFirewallAsync(cancellationToken);
        var inside = await ReadInsideAsync(cancellationToken);
        var from = (now - AveragingPeriod).ToUnixTimeSeconds();
        var latest = (await hour)?.LastOrDefault(point => point.Cpu is not null && point.Time >= from);
        return inside with
        {
            Rates = latest is null ? null : ToFacts(latest).Rates,
            Past = [.. (await week ?? []).Select(ToFacts)],
            Firewall = await firewall,
        };
    }

    private GuestFacts ToFacts(RrdPoint point) =>
        new()
        {
            Vmid = guest.Vmid,
            Name = guest.Name,
            Node = guest.Node,
            CpuPercent = point.Cpu * 100,
            MemoryPercent = ToPercent(point.Mem, point.MaxMem),
            DiskPercent = _type is ApiGuestType.Lxc ? ToPercent(point.Disk, point.MaxDisk) : null,
            DiskMbps = (point.DiskRead + point.DiskWrite) / 1e6,
            Rates = new(point.DiskRead / 1e6, point.DiskWrite / 1e6, point.NetIn / 1e6, point.NetOut / 1e6),
            Pressure = new(point.PressureCpuSome, point.PressureIoSome, point.PressureMemorySome),
        };

    private Task<IReadOnlyList<RrdPoint>?> ReadLoadAsync(RrdSpan span, CancellationToken cancellationToken) =>
        reader.QueryAsync(
            $"load history of {guest}",
            client => client.GetGuestRrdAsync(guest.Node, _type, guest.Vmid, span, RrdFold.Average, cancellationToken),
            cancellationToken
        );

    /// <summary>A silent agent blocks a worker of the node for seconds, so it is asked only once.</summary>
    private async Task<GuestFacts> ReadInsideAsync(CancellationToken cancellationToken)
    {
        var isVm = _type is ApiGuestType.Qemu;
        var source = $"addresses{(isVm ? " and file systems" : "")} of {guest}";
        var hasAgent = PropertyString.Parse(guest.Config.GetValueOrDefault("agent", ""), "enabled")["enabled"] is "1";
        var obstacle = guest switch
        {
            _ when now - guest.StartedAt < BootDuration => "The guest has just started.",
            _ when isVm && !hasAgent => "The VM has no guest agent.",
            { Lock: not null } when isVm => "The VM is locked.",
            _ => null,
        };
        var usage = isVm ? null : fileSystems.GetUsage(reader.Cluster, guest.Vmid);
        var mounts = usage is { IsStale: false } ? usage.Mounts : [];
        if (obstacle is not null)
        {
            reader.AddSource(new(source, obstacle));
            return WithMounts(guest, mounts);
        }

        var (answer, error) = await reader.TryQueryAsync(QueryInterfacesAsync, cancellationToken);
        if (answer?.Interfaces is not { } interfaces)
        {
            reader.AddSource(new(source, error ?? "The guest agent does not respond."));
            return WithMounts(guest, mounts) with { AgentResponds = answer is null ? null : false };
        }

        reader.AddSource(new(source));
        if (isVm)
        {
            var listed = await reader.QueryAsync(
                source,
                client => client.GetGuestFileSystemsAsync(guest.Node, guest.Vmid, cancellationToken),
                cancellationToken
            );
            mounts =
            [
                .. (listed ?? [])
                    .Where(GuestFileSystems.CanFillUp)
                    .Select(item => new MountUsage(item.MountPoint, item.UsedBytes!.Value, item.TotalBytes!.Value)),
            ];
        }

        var addresses = GuestAddressParser.ParseReachable(interfaces).Where(row => !GuestAddressParser.IsInternal(row));
        return WithMounts(guest, mounts) with
        {
            AgentResponds = isVm ? true : null,
            Addresses = interfaces.Count == 0 ? null : [.. addresses.Select(row => row.Address.ToString())],
        };
    }

    private async Task<AgentAnswer> QueryInterfacesAsync(ProxmoxClient client)
    {
        try
        {
            return new(await client.GetGuestInterfacesAsync(guest.Node, _type, guest.Vmid, CancellationToken.None));
        }
        catch (ProxmoxException e)
            when (e.Reason?.Contains("agent is not running", StringComparison.OrdinalIgnoreCase) is true)
        {
            return new(null);
        }
    }

    /// <summary>A full boot partition breaks only the next update.</summary>
    private static GuestFacts WithMounts(GuestFacts facts, IReadOnlyList<MountUsage> mounts)
    {
        var usages = mounts
            .Where(mount => !mount.MountPoint.StartsWith("/boot", StringComparison.Ordinal))
            .ToLookup(
                mount => mount.MountPoint is "/" or @"C:\",
                mount => new MountFacts(MountUsage.Show(mount.MountPoint), ToPercent(mount.UsedBytes, mount.TotalBytes))
            );
        return facts with
        {
            DiskPercent = facts.DiskPercent ?? usages[true].FirstOrDefault()?.Percent,
            FullestDataDisk = usages[false].MaxBy(mount => mount.Percent),
        };
    }

    /// <summary>A guest is filtered only if its device, the guest and the datacenter all have the firewall enabled.</summary>
    private async Task<FirewallFacts?> ReadFirewallAsync(CancellationToken cancellationToken)
    {
        var device = guest
            .Config.Where(setting => GuestDevice.GetKind(setting.Key) is "net")
            .OrderBy(setting => setting.Key, StringComparer.Ordinal)
            .Select(setting => PropertyString.Parse(setting.Value, "model"))
            .FirstOrDefault();
        if (device?["firewall"] is not "1")
        {
            return device is null ? null : new(IsEnabled: false);
        }

        var source = $"firewall of {guest}";
        var path = $"/nodes/{{node}}/{(_type is ApiGuestType.Qemu ? "qemu" : "lxc")}/{{vmid}}/firewall";
        string[] segments = [guest.Node, $"{guest.Vmid}"];
        if (await reader.QueryJsonAsync(source, $"{path}/options", segments, cancellationToken) is not { } options)
        {
            return null;
        }

        var datacenter = options["enable"].IsOn
            ? await reader.QueryJsonAsync(source, AuditSource.Firewall.Template, [], cancellationToken)
            : options;
        if (datacenter?["enable"].Number is not > 0)
        {
            return datacenter is null ? null : new(IsEnabled: false);
        }

        var rules = await reader.QueryJsonAsync(source, $"{path}/rules", segments, cancellationToken);
        var blocks = options switch
        {
            _ when BlocksAll("in", "DROP") => "drops all incoming connections: no rule accepts any",
            _ when BlocksAll("out", "ACCEPT") => "drops all outgoing connections: no rule accepts any",
            _ when device["ip"] is "dhcp" && options["dhcp"].IsOff => "does not allow DHCP, which the guest needs",
            _ => null,
        };
        return new(IsEnabled: true, blocks);

        bool BlocksAll(string direction, string defaultPolicy) =>
            (options[$"policy_{direction}"] is { Exists: true } policy ? policy.Text : defaultPolicy) is not "ACCEPT"
            && rules?.Items.Any(rule =>
                rule["enable"].IsOn
                && (rule["type"].Text is "group" || (rule["type"].Text == direction && rule["action"].Text is "ACCEPT"))
            )
                is false;
    }

    /// <summary><c>Interfaces</c> is null if the guest agent does not respond.</summary>
    private sealed record AgentAnswer(IReadOnlyList<GuestInterface>? Interfaces);
}
