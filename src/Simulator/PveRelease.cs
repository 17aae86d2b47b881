using System.Text.RegularExpressions;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator;

/// <summary>The Proxmox VE releases that can be simulated.</summary>
internal static partial class PveRelease
{
    public static IReadOnlyList<string> Majors { get; } = ["7", "8", "9"];

    /// <summary>Sets a scenario's version and kernel from a major version such as 8, or a full one such as 8.1.4.</summary>
    /// <exception cref="ArgumentException">The version is not simulated.</exception>
    public static Scenario Apply(Scenario scenario, string version)
    {
        if (!VersionFormat().IsMatch(version))
        {
            throw new ArgumentException(
                $"The Proxmox VE version must be 7, 8 or 9, or a release of these such as 8.1.4, not '{version}'"
            );
        }

        var (newest, kernel) = version[0] switch
        {
            '7' => ("7.4-20", "5.15.158-2-pve"),
            '8' => ("8.4.21", "6.8.12-17-pve"),
            _ => (scenario.Version, scenario.Kernel),
        };
        return scenario with { Version = version.Length == 1 ? newest : version, Kernel = kernel };
    }

    /// <summary>The version of pve-qemu-kvm that a release is simulated with.</summary>
    public static string GetQemuVersion(string version) =>
        Parse(version).Major switch
        {
            7 => "7.2.10-1",
            8 => "9.2.0-7",
            _ => "10.1.2-1",
        };

    /// <summary>The first two numbers of a version: 7.4 for 7.4-20.</summary>
    public static Version Parse(string version) => Version.Parse(string.Join('.', version.Split('.', '-').Take(2)));

    [GeneratedRegex(@"\A[789](\.[0-9]{1,2}[.-][0-9]{1,3})?\z")]
    private static partial Regex VersionFormat();
}
