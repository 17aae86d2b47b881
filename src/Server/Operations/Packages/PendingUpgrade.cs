namespace Jarvis.Server.Operations.Packages;

/// <summary>The changes that an apt upgrade would make.</summary>
internal sealed record PendingUpgrade(IReadOnlyList<PackageStep> Steps, IReadOnlyList<string> KeptBack)
{
    public IEnumerable<PackageStep> Removed => Steps.Where(s => s.After is null);

    /// <summary>
    /// The packages that would be added or removed. An approval covers only these, although versions may be newer by
    /// then.
    /// </summary>
    public IReadOnlyList<string> Binds =>
        [
            .. Steps
                .Where(s => s.Before is null || s.After is null)
                .Select(s => $"{s.Package} ({(s.After is null ? "removed" : "new")})")
                .Order(StringComparer.Ordinal),
        ];

    public int SecurityCount => Steps.Count(s => s.IsSecurity);

    /// <summary>Whether the upgrade installs a kernel, which takes effect at the next boot.</summary>
    public bool IncludesKernel =>
        Steps.Any(s =>
            s.After is not null && KernelPrefixes.Any(k => s.Package.StartsWith(k, StringComparison.Ordinal))
        );

    private static readonly string[] KernelPrefixes = ["proxmox-kernel-", "pve-kernel-", "linux-image-"];
}
