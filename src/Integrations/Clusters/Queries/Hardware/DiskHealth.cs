using System.Globalization;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Evaluates a disk's SMART data.</summary>
internal static class DiskHealth
{
    [Limit("Remaining life of an SSD below which it raises an alert")]
    private const double MinLifeLeftPercent = 10;

    /// <summary>smartmontools' names of ATA attributes whose normalized value is the remaining life in percent.</summary>
    private static readonly string[] WearAttributes =
    [
        "Media_Wearout_Indicator",
        "SSD_Life_Left",
        "Wear_Leveling_Count",
        "Perc_Write/Erase_Ct_BC",
        "Perc_Rated_Life_Remain",
        "Remaining_Lifetime_Perc",
        "Percent_Lifetime_Remain",
        "Lifetime_Left",
        "PCT_Life_Remaining",
        "Lifetime_Remaining",
        "Percent_Life_Remaining",
        "Percent_Lifetime_Used",
        "Perc_Rated_Life_Used",
    ];

    /// <summary>Whether the disk gave no verdict, which is neither a failure nor a pass.</summary>
    public static bool IsUnknown(string? health) => health is null or "" or "UNKNOWN" or "SMART Disabled";

    /// <summary>Proxmox reports <c>wearout</c> for NVMe and SAS disks only. SATA disks have it among their attributes.</summary>
    public static double? GetLifeLeft(SmartHealth smart) =>
        smart.Wearout
        ?? WearAttributes
            .SelectMany(name => (smart.Attributes ?? []).Where(a => a.Name.Contains(name, StringComparison.Ordinal)))
            .Select(a => a.Normalized ?? a.Value)
            .FirstOrDefault();

    public static ComponentHealth Evaluate(DiskRow disk, string? health, double? lifeLeft) =>
        EvaluateState(DiskNames.Describe(disk), health, lifeLeft) with
        {
            Devices = DiskNames.ListAliases(disk),
            FailedIds = [DiskNames.GetSerial(disk) ?? disk.DevPath],
        };

    /// <summary>Adds what is at risk with an unhealthy disk, and how to replace it.</summary>
    public static ComponentHealth Explain(ComponentHealth health, DiskRow disk, StorageLayout layout)
    {
        var backUp = layout.ListPoolsLostWith(disk.DevPath).Count > 0 ? "Back up or move the guests on it now." : null;
        var steps = layout.ListReplacementSteps(disk) is [_, ..] replacement ? replacement : [new("Replace the disk.")];
        return health with
        {
            Cause = $"The disk {health.Name} reports: {health.State.TrimEnd('!')}. {layout.DescribeLoss(disk)}",
            Steps = backUp is null ? steps : [new(backUp), .. steps],
        };
    }

    private static ComponentHealth EvaluateState(string name, string? health, double? lifeLeft)
    {
        if (!IsUnknown(health) && health is not ("PASSED" or "OK"))
        {
            return new(name, health!, true);
        }

        if (lifeLeft < MinLifeLeftPercent)
        {
            return new(
                name,
                string.Create(CultureInfo.InvariantCulture, $"{Math.Max(0, lifeLeft.Value):0}% of its life left"),
                true
            );
        }

        return IsUnknown(health) ? ComponentHealth.Unknown(name) : new(name, health!, false);
    }
}
