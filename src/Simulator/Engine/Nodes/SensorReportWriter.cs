using System.Globalization;
using System.Text;
using Jarvis.Simulator.Faults;

namespace Jarvis.Simulator.Engine;

/// <summary>
/// Writes what Jarvis's <c>read-sensors.sh</c> would print on a node. Temperatures and fans follow the CPU load. A node
/// with hard disks has IPMI, and the last of several hard disks sleeps.
/// </summary>
internal sealed class SensorReportWriter(VirtualCluster cluster, VirtualNode node)
{
    private readonly StringBuilder text = new();
    private readonly double load = cluster.Metrics.Sample(node).Cpu;
    private readonly List<VirtualDisk> hardDisks = node.Disks.FindAll(disk => disk.Type == "hdd");

    /// <param name="parts">The disks to query, such as <c>sda</c>, and <c>ipmi</c>.</param>
    public string Write(IReadOnlyList<string> parts)
    {
        WriteChip(0, "coretemp", "coretemp.0", ("temp1_label", "Package id 0"), ("temp1_crit", "100000"));
        WriteFile(0, "temp1_input", ToMillidegrees(FindForcedCelsius(null) ?? 38 + 30 * load));

        // Nothing is connected to the third header.
        var cpuFan = cluster.Faults.OfKind("fan-fail").Any(f => f.Target == node.Name) ? 0 : 800 + 1200 * load;
        WriteChip(1, "nct6798", "nct6775.656", ("fan1_label", "CPU fan"), ("fan2_label", "Case fan"));
        WriteFile(1, "fan1_input", Format(cpuFan));
        WriteFile(1, "fan2_input", Format(650 + 300 * load));
        WriteFile(1, "fan3_input", "0");

        foreach (var (index, disk) in node.Disks.Where(disk => !disk.IsMissing).Index())
        {
            WriteDisk(index + 2, disk, parts);
        }

        if (parts.Contains("ipmi") && hardDisks.Count > 0)
        {
            WriteLine($"ipmi-power     Instantaneous power reading: {Format(cluster.Ups.GetWatts(node)), 8} Watts");
            WriteLine("ipmi ok");
        }
        else if (parts.Contains("ipmi"))
        {
            WriteLine("ipmi absent");
        }

        return text.ToString();
    }

    private static string Format(double value) => value.ToString("0", CultureInfo.InvariantCulture);

    private static string ToMillidegrees(double celsius) => Format(Math.Round(celsius) * 1000);

    /// <summary>Returns the temperature that a fault sets for a disk or, with null, for the CPU.</summary>
    private double? FindForcedCelsius(string? device) =>
        cluster
            .Faults.OfKind("overheat")
            .LastOrDefault(fault => fault.Target == node.Name && fault.Parameters.GetValueOrDefault("disk") == device)
            is { } found
            ? FaultKind.GetNumber(found, "celsius", 100)
            : null;

    private void WriteDisk(int chip, VirtualDisk disk, IReadOnlyList<string> parts)
    {
        var forced = FindForcedCelsius(disk.Device);
        var celsius = ToMillidegrees(forced ?? disk.Temperature + 4 * load);
        var device = Path.GetFileName(disk.Device);
        if (disk.Type == "nvme")
        {
            WriteChip(chip, "nvme", device[..^"n1".Length], ("serial", disk.Serial), ("temp1_label", "Composite"));
            WriteFile(chip, "temp1_input", celsius);
            WriteFile(chip, "temp1_max", "81850");
            WriteFile(chip, "temp1_crit", "84850");
            return;
        }

        var isAsleep = forced is null && hardDisks.Count > 1 && disk == hardDisks[^1];
        var sectors = Format(isAsleep ? 0 : cluster.UnixTime);
        WriteLine($"disk {device} {(disk.Type == "hdd" ? "1" : "0")} {sectors}/{sectors} {disk.Serial}");
        if (parts.Contains(device))
        {
            WriteLine($"drivetemp {device} {celsius} 60000 70000");
        }
    }

    private void WriteChip(int chip, string name, string device, params (string File, string Value)[] files)
    {
        WriteFile(chip, "name", name);
        WriteFile(chip, "device", device);
        foreach (var (file, value) in files)
        {
            WriteFile(chip, file, value);
        }
    }

    private void WriteFile(int chip, string file, string value) =>
        WriteLine($"/sys/class/hwmon/hwmon{Format(chip)}/{file}:{value}");

    private void WriteLine(string line) => text.Append(line).Append('\n');
}
