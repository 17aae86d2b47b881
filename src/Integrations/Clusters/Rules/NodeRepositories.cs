using System.Globalization;
using Jarvis.Proxmox;
using Jarvis.Proxmox.Wire;

namespace Jarvis.Integrations.Clusters;

/// <summary>Whether a repository has packages for a node.</summary>
internal enum RepositoryFit
{
    Fits,
    OtherRelease,
    LaterRelease,
    WrongHost,
}

/// <summary>A repository in a source file. <c>Index</c> is the position of its line or stanza.</summary>
internal sealed record RepositoryEntry(ProxmoxRepository Repository, RepositoryFit Fit, bool IsEnabled)
{
    public string Path { get; init; } = "";

    public int Index { get; init; }

    /// <summary>Whether the line or stanza lists other repositories too, which are enabled and disabled with it.</summary>
    public bool IsShared { get; init; }

    /// <summary>An entry that does not fit has a handle of its own, so that it is never taken for the right one.</summary>
    public string Handle =>
        Fit switch
        {
            RepositoryFit.Fits => BaseHandle,
            RepositoryFit.WrongHost => $"{BaseHandle}-wrong-host",
            _ => $"{BaseHandle}-{Repository.Release ?? "other-release"}",
        };

    /// <summary>Proxmox's own server needs a subscription, so it cannot replace an enterprise mirror.</summary>
    private string BaseHandle => Repository.IsEnterpriseMirror ? $"{Repository.Handle}-mirror" : Repository.Handle;
}

/// <summary>The Proxmox VE and Ceph repositories of a node, and whether the node gets updates from them.</summary>
internal sealed record NodeRepositories
{
    private const string ManagerPackage = "pve-manager";
    private const string CephPackage = "ceph";

    public NodeRepositories(AptRepositories response, IReadOnlyList<AptPackage> packages, string? subscriptionStatus)
    {
        Digest = response.Digest;
        InvalidFile = response.Errors is [var first, ..] ? first.Path ?? "a source file" : null;
        HasSubscription = subscriptionStatus is "active";
        Release = ProxmoxRepository.FindRelease(FindMajorVersion(packages, ManagerPackage));
        CephVersion = FindMajorVersion(packages, CephPackage);
        StandardHandles = [.. (response.StandardRepositories ?? []).Select(repository => repository.Handle)];
        Entries =
        [
            .. from file in response.Files ?? []
            from source in (file.Repositories ?? []).Index()
            from entry in CreateEntries(source.Item)
            select entry with
            {
                Path = file.Path,
                Index = source.Index,
            },
        ];
    }

    public string Digest { get; }

    public string? InvalidFile { get; }

    public bool HasSubscription { get; }

    /// <summary>The node's Debian release, or null if it is unknown.</summary>
    public string? Release { get; }

    /// <summary>The major version of Ceph, or null if it is not installed.</summary>
    public int? CephVersion { get; }

    /// <summary>The repositories that Proxmox can add.</summary>
    public IReadOnlyList<string> StandardHandles { get; }

    public IReadOnlyList<RepositoryEntry> Entries { get; private init; }

    public IEnumerable<RepositoryEntry> Enabled => Entries.Where(entry => entry.IsEnabled);

    public IEnumerable<string> EnabledHandles => Enabled.Select(entry => entry.Handle).Distinct();

    public IEnumerable<string> KnownHandles => StandardHandles.Union(Entries.Select(entry => entry.Handle));

    /// <summary>The enabled repositories of Proxmox VE.</summary>
    public IEnumerable<RepositoryEntry> ForPve =>
        Enabled.Where(entry => entry.Repository.Product is ProxmoxRepository.Pve);

    /// <summary>The enabled repositories that can be of the installed Ceph release, or of a later one.</summary>
    public IEnumerable<RepositoryEntry> ForCeph =>
        Enabled.Where(entry =>
            entry.Repository.Product is ProxmoxRepository.PossiblyCeph || entry.Repository.CephVersion >= CephVersion
        );

    public bool LacksPveUpdates => !ForPve.Any(IsUsable);

    public bool LacksCephUpdates => CephVersion is not null && !ForCeph.Any(IsUsable);

    /// <summary>Whether the classification depends on the version of a package.</summary>
    public static bool IsRelevantPackage(string name) => name is ManagerPackage or CephPackage;

    /// <summary>Reads the source files without the cache.</summary>
    public static async Task<NodeRepositories> ReadAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        var response = client.GetRepositoriesNowAsync(node, cancellationToken);
        var packages = client.GetPackageVersionsAsync(node, cancellationToken);
        var subscription = client.GetSubscriptionAsync(node, cancellationToken);
        await Task.WhenAll(response, packages, subscription);
        return new(await response, await packages, (await subscription).Status);
    }

    /// <summary>Reads the repositories, and returns <see cref="FindProblem"/>. A failed read is a problem too.</summary>
    public static async Task<string?> FindProblemAsync(
        ProxmoxClient client,
        string node,
        CancellationToken cancellationToken
    )
    {
        try
        {
            return (await ReadAsync(client, node, cancellationToken)).FindProblem();
        }
        catch (ProxmoxException)
        {
            return "The node's repositories cannot be read. Check that the token has Sys.Audit, or try again later.";
        }
    }

    /// <summary>Returns why the node can lack updates that apt does not list, or null. Quotes nothing from the node.</summary>
    public string? FindProblem()
    {
        if (InvalidFile is not null)
        {
            return "A repository file is invalid. Run apt update on the node, and correct the line that it names.";
        }

        if (LacksPveUpdates)
        {
            return DescribeLack("Proxmox VE", ForPve);
        }

        return LacksCephUpdates ? DescribeLack($"Ceph {CephVersion}", ForCeph) : null;
    }

    /// <summary>Completes "The repository is …" for an entry that does not fit.</summary>
    public string DescribeMisfit(RepositoryEntry entry) =>
        entry.Fit is RepositoryFit.WrongHost
            ? $"not available on {entry.Repository.Host}"
            : $"for {entry.Repository.Release ?? "another release"}, but the node runs {Release}";

    /// <summary>Returns the handle of a channel of the installed Ceph release, or null if Proxmox cannot add one.</summary>
    public string? FindCephHandle(string channel) =>
        StandardHandles.FirstOrDefault(handle =>
            ProxmoxRepository.FromHandle(handle, Release) is { CephVersion: { } version } repository
            && version == CephVersion
            && repository.Channel == channel
        );

    /// <summary>Returns the repositories as they would be after a change.</summary>
    public NodeRepositories Apply(IEnumerable<string> enable, IEnumerable<string> disable)
    {
        var added = enable.Select(handle => FindEntryToEnable(handle) ?? CreateStandardEntry(handle));
        return this with
        {
            Entries =
            [
                .. Enabled.Where(entry => !disable.Contains(entry.Handle)),
                .. added.OfType<RepositoryEntry>().Select(entry => entry with { IsEnabled = true }),
            ],
        };
    }

    /// <summary>Returns null if the repository has to be added. Prefers Proxmox's own server to a mirror.</summary>
    public RepositoryEntry? FindEntryToEnable(string handle) =>
        Entries.Where(entry => entry.Handle == handle && !entry.IsShared).MinBy(entry => entry.Repository.IsMirror);

    private static int? FindMajorVersion(IReadOnlyList<AptPackage> packages, string name)
    {
        // OldVersion is the installed version, and Version the newest available one.
        var package = packages.FirstOrDefault(each => each.Package == name && each.CurrentState is not "ConfigFiles");
        var major = package?.OldVersion?.Split('.')[0];
        return int.TryParse(major, CultureInfo.InvariantCulture, out var number) ? number : null;
    }

    private bool IsUsable(RepositoryEntry entry) =>
        entry.Fit is RepositoryFit.Fits && (HasSubscription || !entry.Repository.NeedsSubscription);

    private string DescribeLack(string product, IEnumerable<RepositoryEntry> enabled) =>
        enabled.MinBy(entry => entry.Fit) switch
        {
            null => $"No {product} repository is enabled. Enable one, and refresh the package lists.",
            { Fit: RepositoryFit.Fits } =>
                $"The {product} repository needs a subscription, and the node has no active one. "
                    + "Add a subscription, or switch to the no-subscription repository.",
            var entry =>
                $"The {product} repository is {DescribeMisfit(entry)}. Correct it, and refresh the package lists.",
        };

    private RepositoryEntry? CreateStandardEntry(string handle) =>
        ProxmoxRepository.FromHandle(handle, Release) is { } repository
            ? new(repository, RepositoryFit.Fits, IsEnabled: true)
            : null;

    /// <summary>A line can list several components, and a stanza also several addresses and suites.</summary>
    private IEnumerable<RepositoryEntry> CreateEntries(AptSourceEntry source)
    {
        List<RepositoryEntry?> entries =
        [
            .. from url in source.Uris ?? []
            from suite in source.Suites ?? []
            from component in source.Components ?? []
            where source.Types?.Contains("deb") is true
            select CreateEntry(ProxmoxRepository.Classify(url, suite, component), source.Enabled is true),
        ];
        var isShared = entries.DistinctBy(entry => entry?.Handle).Count() > 1;
        return entries.OfType<RepositoryEntry>().Select(entry => entry with { IsShared = isShared });
    }

    private RepositoryEntry? CreateEntry(ProxmoxRepository? repository, bool isEnabled)
    {
        if (repository is null)
        {
            return null;
        }

        // An unidentified mirror can belong to another product, so it is never reported or disabled as a misfit.
        var fit = GetFit(repository);
        return repository.Product is ProxmoxRepository.PossiblyCeph && fit is not RepositoryFit.Fits
            ? null
            : new(repository, fit, isEnabled);
    }

    private RepositoryFit GetFit(ProxmoxRepository repository)
    {
        // The operator of a mirror can give its suites any name.
        var isComparable = Release is not null && (repository.Release is not null || !repository.IsMirror);
        if (isComparable && repository.Release != Release)
        {
            return ProxmoxRepository.FindMajorVersion(repository.Release) > ProxmoxRepository.FindMajorVersion(Release)
                ? RepositoryFit.LaterRelease
                : RepositoryFit.OtherRelease;
        }

        return repository.IsOnWrongHost ? RepositoryFit.WrongHost : RepositoryFit.Fits;
    }
}
