namespace Jarvis.Maintenance.Updates;

/// <summary>The changes that an apt upgrade would make.</summary>
internal sealed record PendingUpgrade(IReadOnlyList<PackageStep> Steps, IReadOnlyList<string> KeptBack)
{
    /// <summary>The arguments of apt-get that make these changes.</summary>
    public IReadOnlyList<string> Arguments { get; init; } = [];

    /// <summary>Sentences about the repositories and updates that are left out.</summary>
    public IReadOnlyList<string> Notes { get; init; } = [];

    /// <summary>Warnings about repositories of another major release.</summary>
    public IReadOnlyList<string> ReleaseWarnings { get; init; } = [];

    /// <summary>Whether a package would come from another major release.</summary>
    public bool ChangesRelease { get; init; }

    /// <summary>Why a node may lack updates of Proxmox VE, even if apt lists none. Null if it has its repository.</summary>
    public string? RepositoryProblem { get; init; }

    /// <summary>The sentences that the result repeats, because nobody sees the plan of a scheduled run.</summary>
    public IEnumerable<string> Remarks =>
        [.. RepositoryProblem is null ? [] : (string[])[RepositoryProblem], .. ReleaseWarnings, .. Notes];

    public IEnumerable<PackageStep> Removed => Steps.Where(s => s.After is null);

    /// <summary>
    /// The packages that would be added or removed, and a change of release. An approval covers only these, although
    /// versions may be newer by then.
    /// </summary>
    public IReadOnlyList<string> Binds =>
        [
            .. Steps
                .Where(s => s.Before is null || s.After is null)
                .Select(s => $"{s.Package} ({(s.After is null ? "removed" : "new")})")
                .Order(StringComparer.Ordinal),
            .. ReleaseWarnings,
        ];

    public int SecurityCount => Steps.Count(s => s.IsSecurity);

    /// <summary>Whether the upgrade installs a kernel, which takes effect at the next boot.</summary>
    public bool IncludesKernel =>
        Steps.Any(s =>
            s.After is not null && KernelPrefixes.Any(k => s.Package.StartsWith(k, StringComparison.Ordinal))
        );

    private static readonly string[] KernelPrefixes = ["proxmox-kernel-", "pve-kernel-", "linux-image-"];
}
