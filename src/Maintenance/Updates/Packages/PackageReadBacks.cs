using Jarvis.Platform.Core;
using Jarvis.Safety;

namespace Jarvis.Maintenance.Updates;

/// <summary>Judges a package change by a second simulation, in which apt reads what dpkg has installed.</summary>
internal static class PackageReadBacks
{
    private const int MaxNamedPackages = 5;

    /// <summary>Updates that were not planned, or that appeared in the meantime, do not count.</summary>
    public static Verification CheckUpgraded(string host, PendingUpgrade planned, PendingUpgrade remaining)
    {
        var missing = remaining
            .Steps.IntersectBy(planned.Steps.Select(s => (s.Package, s.After)), s => (s.Package, s.After))
            .ToList();
        return missing.Count == 0
            ? Verification.Verified($"apt on {host} lists none of the planned updates any more")
            : DescribeMissing(host, missing);
    }

    public static Verification CheckInstalled(string host, PendingUpgrade remaining) =>
        remaining.Steps.Count == 0
            ? Verification.Verified($"apt on {host} reports the packages as installed")
            : DescribeMissing(host, remaining.Steps);

    private static Verification DescribeMissing(string host, IReadOnlyList<PackageStep> steps) =>
        Verification.Contradicted(
            $"apt on {host} still lists {Plural.Format(steps.Count, "package")} as pending: "
                + string.Join(", ", steps.Take(MaxNamedPackages).Select(step => step.Package))
        );
}
