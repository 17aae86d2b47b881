using Jarvis.Integrations.Clusters;
using Jarvis.Platform.Core;
using Jarvis.Proxmox;
using static Jarvis.Assistant.Investigation.Measurement;

namespace Jarvis.Assistant.Investigation;

/// <summary>Measures the states and settings of a guest, its node and its storages, apart from their network.</summary>
internal static class StateMeter
{
    /// <summary>A busy CPU that stays at its idle frequency is throttled.</summary>
    private const double IdleMhz = 900;

    public static IEnumerable<Measurement?> Measure(FaultCase fault, NodeFacts node)
    {
        var name = node.Name;
        foreach (var measurement in fault.Guest is { } guest ? MeasureGuest(fault, guest) : [])
        {
            yield return measurement;
        }

        foreach (var storage in fault.RelatedStorages.Where(storage => storage.Available is not null))
        {
            var inactive = storage.Available is false ? $"Storage {storage.Name} is not active on {name}." : null;
            yield return ForState("storage.state", $"storage {storage.Name}", inactive);
        }

        if (node.Disks.Count + node.ZfsPools.Count > 0)
        {
            var unhealthy = node
                .ZfsPools.Where(pool => pool.Health is not (null or "ONLINE"))
                .Select(pool => $"ZFS pool {pool.Name} is {pool.Health}.")
                .Concat(
                    node.Disks.Where(disk =>
                            !DiskHealth.IsUnknown(disk.Health) && disk.Health is not ("PASSED" or "OK")
                        )
                        .Select(disk => $"SMART health of {disk.Device}: {disk.Health}")
                );
            yield return ForState("node.disks", name, null, unhealthy.FirstOrDefault());
        }

        if (ListHeavyTasks(fault).FirstOrDefault() is { } task)
        {
            var title = TaskNames.Describe(task.Type, "");
            var notice =
                $"{task.User} started the task “{title}” on {name} {Timestamps.FormatAgo(task.StartedAt, fault.At)}.";
            yield return ForState("node.task", name, null, notice) with
            {
                Name = task.Type is "vzdump" ? "a backup" : $"the task “{title}”",
            };
        }

        if (node.CpuMhz > 0 && node.CpuPercent >= MeasurementKind.All["node.cpu"].High)
        {
            var throttled = FormattableString.Invariant(
                $"The CPU of {name} runs at only {node.CpuMhz:0} MHz under load."
            );
            yield return ForState("node.cpu-clock", name, node.CpuMhz <= IdleMhz ? throttled : null);
        }

        if (node.StoppedServices is { } stopped)
        {
            var essential = stopped.FirstOrDefault(SurroundingsQuery.IsEssential);
            var text = stopped.Count == 0 ? null : $"The service {essential ?? stopped[0]} is not running on {name}.";
            yield return ForState("node.services", name, essential is null ? null : text, text);
        }

        if (node.CertificateExpiresAt is { } expiry)
        {
            var expired = $"The certificate of {name} expired {Timestamps.FormatAgo(expiry, fault.At)}.";
            yield return ForState("node.certificate", name, expiry < fault.At ? expired : null);
        }
    }

    public static IEnumerable<TaskFacts> ListHeavyTasks(FaultCase fault) =>
        fault.Facts.Tasks.Where(task =>
            task.Node == fault.Node?.Name
            && task != fault.Failure?.Task
            && task.Type is "vzdump" or "qmrestore" or "vzrestore" or "qmclone" or "vzclone" or "qmmove" or "qmigrate"
            && task.StartedAt <= fault.At
            && (task.IsRunning || task.EndedAt >= fault.At - FaultFactsQuery.AveragingPeriod)
        );

    /// <summary>Returns the parts of the guest's settings that the kind's pattern captures.</summary>
    private static List<string> FindSettings(GuestFacts guest, MeasurementKind kind) =>
        [
            .. from setting in guest.Config
            let match = kind.Setting!.Match($"{setting.Key}: {setting.Value}")
            where match.Success
            orderby setting.Key
            select match.Groups.Values.Last(part => part.Success).Value,
        ];

    private static IEnumerable<Measurement> MeasureGuest(FaultCase fault, GuestFacts guest)
    {
        var name = guest.ToString();
        foreach (var kind in MeasurementKind.All.Values.Where(kind => kind is { Setting: not null, Errors.Count: 0 }))
        {
            var found = FindSettings(guest, kind);
            var text = found.Count == 0 ? "none" : string.Join(", ", found);
            if (guest.Config.Count > 0)
            {
                yield return ForFigure(kind.Id, name, found.Count, text)! with
                {
                    Name = text,
                };
            }
        }

        if (guest.Type is not "vm" || guest.Status is "unknown")
        {
            yield break;
        }

        // A hibernated VM has a lock, and a sleeping one has none.
        var isAsleep = guest is { Status: "suspended", Lock: null };
        yield return ForState(
            "guest.asleep",
            name,
            isAsleep ? $"The operating system of {name} has put it to sleep." : null
        );
        var halt = guest.Status switch
        {
            "paused" when guest.Lock is null => $"{name} is paused.",
            "guest-panicked" => $"The kernel of {name} has panicked.",
            "watchdog" => $"The watchdog of {name} has paused it.",
            _ => null,
        };
        yield return ForState("guest.halted", name, halt);

        if (guest.Config.GetValueOrDefault("ostype") is "win10" or "win11")
        {
            var isHost =
                PropertyString.Parse(guest.Config.GetValueOrDefault("cpu", ""), "cputype")["cputype"] is "host";
            var notice = $"{name} has the CPU type host, with which Windows can enable slow security features.";
            yield return ForState("guest.cpu-type", name, null, isHost ? notice : null);
        }

        if (guest.AgentResponds is { } responds)
        {
            yield return ForState(
                "guest.agent",
                name,
                null,
                responds ? null : $"The guest agent of {name} does not respond."
            );
        }

        if (guest.Lock is "backup" && ListHeavyTasks(fault).Any(task => task is { Type: "vzdump", IsRunning: true }))
        {
            yield return ForState("guest.backup", name, null, $"{name} is being backed up.");
        }

        if (PropertyString.Parse(guest.Config.GetValueOrDefault("boot", ""), "")["order"]?.Split(';') is { } order)
        {
            var disks = GuestVolume.From(guest.Config).Where(volume => volume.IsDataDisk).ToList();
            var canBoot =
                disks.Count == 0
                || disks.Exists(disk => order.Contains(disk.Slot))
                || order.Any(device => GuestDevice.GetKind(device) is "hostpci" or "usb");
            yield return ForState(
                "guest.boot",
                name,
                canBoot ? null : $"The boot order of {name} includes none of its disks."
            );
        }
    }
}
