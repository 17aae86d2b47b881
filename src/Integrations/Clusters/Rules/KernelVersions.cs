using System.Globalization;
using System.Text.RegularExpressions;

namespace Jarvis.Integrations.Clusters;

/// <summary>The running kernel of a node, and the newest one that is installed.</summary>
internal sealed partial record KernelVersions(Version Running, Version Installed)
{
    public bool NeedsReboot => Installed > Running;

    /// <summary>Returns null if the packages do not show both kernels.</summary>
    public static KernelVersions? Parse(IEnumerable<(string Name, string? State, string? RunningKernel)> packages)
    {
        var list = packages.ToList();
        var running = list.Max(package => ParseVersion(package.RunningKernel));
        var installed = list.Where(package => package.State is "Installed").Max(package => ParseVersion(package.Name));
        return running is null || installed is null ? null : new(running, installed);
    }

    public static string Format(Version kernel) =>
        string.Create(CultureInfo.InvariantCulture, $"{kernel.ToString(3)}-{kernel.Revision}");

    private static Version? ParseVersion(string? text) =>
        Version.TryParse(KernelVersion().Match(text ?? "").Value.Replace('-', '.'), out var version) ? version : null;

    [GeneratedRegex(@"\d+\.\d+\.\d+-\d+(?=-pve)")]
    private static partial Regex KernelVersion();
}
