using System.Collections.Frozen;

namespace Jarvis.Monitoring.Problems;

/// <summary>A quantity that is compared with thresholds.</summary>
/// <param name="Name">The name used in settings.</param>
/// <param name="Kind">The kind of its alerts.</param>
/// <param name="Unit">The display unit.</param>
/// <param name="MaxThreshold">The highest valid threshold.</param>
/// <param name="DefaultThreshold">The default thresholds.</param>
public sealed record Measure(
    string Name,
    string Kind,
    string Unit,
    double MaxThreshold,
    AlertThreshold DefaultThreshold
)
{
    /// <summary>Whether lower values are worse.</summary>
    public bool LowIsBad { get; init; }

    /// <summary>Whether a running task, such as a backup or a migration, explains a high value.</summary>
    public bool RisesWithTasks { get; init; }

    /// <summary>Whether the measure applies to this type of target.</summary>
    public bool AppliesTo(string target) => target.StartsWith(Name.Split('-')[0] + "/", StringComparison.Ordinal);

    public static Measure NodeCpu { get; } =
        new(
            "node-processor",
            AlertKinds.Cpu,
            "%",
            100,
            new()
            {
                Warning = 80,
                Critical = 95,
                WarningEnds = 75,
                CriticalEnds = 90,
            }
        )
        {
            RisesWithTasks = true,
        };
    public static Measure NodeLoad { get; } =
        new(
            "node-load",
            AlertKinds.Load,
            "per core",
            100,
            new()
            {
                Warning = 2,
                Critical = 4,
                WarningEnds = 1.8,
                CriticalEnds = 3.6,
            }
        )
        {
            RisesWithTasks = true,
        };
    public static Measure NodeMemory { get; } =
        new(
            "node-memory",
            AlertKinds.Memory,
            "%",
            100,
            new()
            {
                Warning = 85,
                Critical = 95,
                WarningEnds = 80,
                CriticalEnds = 90,
            }
        )
        {
            RisesWithTasks = true,
        };
    public static Measure GuestMemory { get; } =
        new(
            "guest-memory",
            AlertKinds.Memory,
            "%",
            100,
            new()
            {
                Warning = 85,
                Critical = 95,
                WarningEnds = 80,
                CriticalEnds = 90,
            }
        )
        {
            RisesWithTasks = true,
        };
    public static Measure NodeDisk { get; } =
        new(
            "node-disk",
            AlertKinds.Disk,
            "%",
            100,
            new()
            {
                Warning = 90,
                Critical = 95,
                WarningEnds = 87,
                CriticalEnds = 92,
            }
        );
    public static Measure GuestDisk { get; } =
        new(
            "guest-disk",
            AlertKinds.Disk,
            "%",
            100,
            new()
            {
                Warning = 90,
                Critical = 95,
                WarningEnds = 87,
                CriticalEnds = 92,
            }
        );

    /// <summary>Warns earlier than for disks, because full thin pools and ZFS pools are hard to recover.</summary>
    public static Measure Storage { get; } =
        new(
            "storage",
            AlertKinds.StorageFull,
            "%",
            100,
            new()
            {
                Warning = 85,
                Critical = 95,
                WarningEnds = 82,
                CriticalEnds = 92,
            }
        );
    public static Measure Temperature { get; } =
        new(
            "temperature",
            AlertKinds.Temperature,
            "°C",
            150,
            new()
            {
                Warning = 75,
                Critical = 85,
                WarningEnds = 70,
                CriticalEnds = 80,
            }
        );
    public static Measure BackupAge { get; } =
        new(
            "backup-age",
            AlertKinds.BackupOverdue,
            "days",
            3650,
            new()
            {
                Warning = 2,
                Critical = 7,
                ForMinutes = 0,
            }
        );
    public static Measure Certificate { get; } =
        new(
            "certificate",
            AlertKinds.Certificate,
            "days left",
            3650,
            new()
            {
                Warning = 30,
                Critical = 7,
                ForMinutes = 0,
            }
        )
        {
            LowIsBad = true,
        };

    /// <summary>Days until a storage is full at the growth rate of the last two weeks.</summary>
    public static Measure StorageDaysLeft { get; } =
        new(
            "storage-days-left",
            AlertKinds.StorageForecast,
            "days left",
            365,
            new()
            {
                Warning = 14,
                Critical = 3,
                WarningEnds = 18,
                CriticalEnds = 5,
                ForMinutes = 0,
            }
        )
        {
            LowIsBad = true,
        };

    /// <summary>Days until a container's root file system or a file system of a VM is full.</summary>
    public static Measure GuestDiskDaysLeft { get; } =
        StorageDaysLeft with
        {
            Name = "guest-disk-days-left",
            Kind = AlertKinds.DiskForecast,
        };
    public static Measure TaskHours { get; } =
        new(
            "task-hours",
            AlertKinds.StuckTask,
            "hours",
            720,
            new()
            {
                Warning = 12,
                Critical = 48,
                ForMinutes = 0,
            }
        );

    public static FrozenDictionary<string, Measure> All { get; } =
        new[]
        {
            NodeCpu,
            NodeLoad,
            NodeMemory,
            GuestMemory,
            NodeDisk,
            GuestDisk,
            Storage,
            Temperature,
            BackupAge,
            Certificate,
            StorageDaysLeft,
            GuestDiskDaysLeft,
            TaskHours,
        }.ToFrozenDictionary(m => m.Name, StringComparer.Ordinal);
}
