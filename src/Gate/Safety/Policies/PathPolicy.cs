using System.IO.Enumeration;

namespace Jarvis.Safety;

/// <summary>Thrown during binding or planning when the path policy does not allow a path.</summary>
public sealed class PathRefusedException(string message) : Exception(message);

/// <summary>
/// Decides which files on a host can be read and written. Paths are never decoded: anything that looks like an escape
/// sequence is part of the name.
/// </summary>
/// <param name="roots">Allowed directories, in addition to the defaults.</param>
/// <param name="closed">Blocked files and directories, in addition to the built-in list of secrets.</param>
public sealed class PathPolicy(IReadOnlyList<string> roots, IReadOnlyList<string> closed)
{
    private const string ClosedReason = "an administrator has blocked it (Files:Closed)";

    private static readonly string[] DefaultReadableRoots =
    [
        "/etc",
        "/root",
        "/opt",
        "/tmp",
        "/home",
        "/mnt",
        "/var/lib",
        "/var/log",
        "/srv",
    ];

    /// <summary>Apps keep files here. Viewers can read nodes, so these folders are readable only in guests.</summary>
    private static readonly string[] GuestRoots = ["/var/www", "/usr/lib", "/usr/local", "/usr/share"];

    /// <summary>
    /// Excludes configuration, logs and application state, which are changed with dedicated tools or manually.
    /// </summary>
    private static readonly string[] DefaultWritableRoots =
    [
        "/root",
        "/opt",
        "/tmp",
        "/home",
        "/mnt",
        "/var/lib/vz",
        "/srv",
    ];

    private static readonly string[] PseudoFileSystems = ["/proc", "/sys", "/dev", "/run"];

    private static readonly string[] BlockedPaths =
    [
        "/etc/pve/priv",
        // Proxmox stores the secrets of OpenID realms, and of SDN's DNS and IPAM plugins, outside priv.
        "/etc/pve/domains.cfg",
        "/etc/pve/sdn/dns.cfg",
        "/etc/pve/sdn/ipams.cfg",
        "/etc/sudoers.d",
        "/etc/ssl/private",
        "/etc/wireguard",
        "/etc/corosync/authkey",
        "/etc/jarvis",
        "/var/lib/pve-cluster",
        // Podman stores the environment of its containers here, and Docker in config.v2.json.
        "/var/lib/containers/storage/overlay-containers",
        "/boot",
        .. PseudoFileSystems,
    ];

    /// <summary>In a guest, these files are read with their secrets masked. A node's files can also be exported as they are.</summary>
    private static readonly string[] EnvironmentNames = [".env*", "*.env"];

    /// <summary>Name patterns of files and directories that contain secrets, in any location.</summary>
    private static readonly string[] SecretNames =
    [
        ".ssh",
        ".gnupg",
        ".aws",
        ".docker",
        ".kube",
        "config.v2.json",
        "*.pem",
        "*.key",
        "*_key",
        "id_*",
        "*.p12",
        "*.pfx",
        "*.kdbx",
        "*.jks",
        "*credentials*",
        "*secret*",
        "*password*",
        "*passphrase*",
        ".netrc",
        ".pgpass",
        ".my.cnf",
        ".vault-token",
        "*_history",
        "authkey",
        "shadow*",
        "gshadow*",
        "sudoers*",
        "opasswd",
        "safety.db*",
        "jarvis.db*",
        "token",
    ];

    /// <summary>A container's label names the folder of its project, and an image can set that label.</summary>
    private static readonly string[] SystemFolders =
    [
        "/bin",
        "/sbin",
        "/lib",
        "/lib32",
        "/lib64",
        "/usr",
        "/snap",
        "/var/backups",
        "/var/cache",
        "/var/crash",
        "/var/db",
        "/var/lock",
        "/var/mail",
        "/var/run",
        "/var/snap",
        "/var/spool",
        "/var/tmp",
    ];

    /// <summary>
    /// Name patterns that are never written: hidden files, which accounts read as configuration or execute, and guest
    /// disks.
    /// </summary>
    private static readonly string[] ReadOnlyNames =
    [
        ".*",
        "vm-*-disk-*",
        "base-*-disk-*",
        "subvol-*-disk-*",
        "vm-*-cloudinit*",
        "vm-*-state-*",
    ];

    private readonly string[] _readable = [.. DefaultReadableRoots, .. roots];
    private readonly string[] _writable = [.. DefaultWritableRoots, .. roots];

    /// <summary>The default policy.</summary>
    public static PathPolicy Usual { get; } = new([], []);

    /// <summary>
    /// Secret files that must also be blocked under other names, because a link or mount can point to them.
    /// </summary>
    public static IReadOnlyList<string> Secrets { get; } =
    [
        "/etc/shadow",
        "/etc/shadow-",
        "/etc/gshadow",
        "/etc/gshadow-",
        "/etc/sudoers",
        "/etc/pve/priv/authkey.key",
        "/etc/corosync/authkey",
        "/var/lib/pve-cluster/config.db",
    ];

    private string[] ProjectFolders { get; init; } = [];

    private string[] ReadableInGuest => [.. DefaultReadableRoots, .. GuestRoots, .. roots, .. ProjectFolders];

    /// <summary>
    /// Returns the policy of a guest with Compose projects in these folders. They open no blocked path, and no folder of
    /// the system.
    /// </summary>
    public PathPolicy WithProjectFolders(IEnumerable<string> folders) =>
        new(roots, closed)
        {
            ProjectFolders =
            [
                .. folders
                    .Where(folder => FindSyntaxError(folder) is null)
                    .Select(folder => Normalize(folder, "read"))
                    .Where(folder => folder is not "/" && !IsSecret(folder) && !CoversInGuest(folder))
                    .Where(folder => !SystemFolders.Any(system => IsWithin(folder, system) || IsWithin(system, folder)))
                    .Distinct(StringComparer.Ordinal),
            ],
        };

    /// <summary>Whether the normalized path is under a folder that is readable in the guest. It can still be blocked.</summary>
    public bool CoversInGuest(string plain) => ReadableInGuest.Any(root => IsWithin(plain, root));

    /// <summary>Validates a path for reading and returns it normalized.</summary>
    /// <exception cref="PathRefusedException">The path cannot be read. The message gives the reason.</exception>
    public string ToRead(string path) => NormalizeAndValidate(path, "read", _readable, IsSecret);

    /// <summary>Like <see cref="ToRead"/>, for a guest. It allows every path that a node allows.</summary>
    /// <exception cref="PathRefusedException">The path cannot be read. The message gives the reason.</exception>
    public string ToReadInGuest(string path) => NormalizeAndValidate(path, "read", ReadableInGuest, IsSecretInGuest);

    /// <summary>Validates the path of a new file and returns it normalized.</summary>
    /// <exception cref="PathRefusedException">The path cannot be written. The message gives the reason.</exception>
    public string ToWrite(string path)
    {
        var plain = NormalizeAndValidate(path, "written", _writable, IsSecret);
        if (_writable.Contains(plain))
        {
            throw CreateRefusal(path, "written", "it is a system directory");
        }

        return !MatchesName(plain, ReadOnlyNames)
            ? plain
            : throw CreateRefusal(path, "written", "it is a hidden file or a guest disk");
    }

    /// <summary>
    /// Validates the path of an existing file that is to be replaced or deleted, and returns it normalized.
    /// </summary>
    /// <exception cref="PathRefusedException">The path cannot be changed. The message gives the reason.</exception>
    public string ToChange(string path) =>
        ToWrite(path) is var plain && !MatchesName(plain, ["vzdump-*"])
            ? plain
            : throw CreateRefusal(path, "changed", "it is a backup; use “Delete backup” instead");

    /// <summary>
    /// Validates the path of a file that an approved change writes in a guest, and returns it normalized. An existing file
    /// must also pass <see cref="ToReadInGuest"/>, because the plan shows its diff.
    /// </summary>
    /// <exception cref="PathRefusedException">The path cannot be written. The message gives the reason.</exception>
    public string ToWriteInGuest(string path)
    {
        var plain = Normalize(path, "written");
        if (PseudoFileSystems.Any(root => IsWithin(plain, root)))
        {
            throw CreateRefusal(path, "written", "it is not on a disk");
        }

        return IsClosed(plain) ? throw CreateRefusal(path, "written", ClosedReason) : plain;
    }

    /// <summary>Whether an administrator has blocked the normalized path.</summary>
    public bool IsClosed(string plain) => closed.Any(folder => IsWithin(plain, folder));

    /// <summary>Whether the normalized path contains secrets or belongs to a pseudo file system.</summary>
    public static bool IsSecret(string plain) => IsSecretInGuest(plain) || MatchesName(plain, EnvironmentNames);

    /// <summary>Like <see cref="IsSecret"/>, but false for a file such as <c>.env</c>.</summary>
    public static bool IsSecretInGuest(string plain) =>
        BlockedPaths.Any(root => IsWithin(plain, root))
        || MatchesName(plain, SecretNames)
        || MatchesName(plain[..(plain.LastIndexOf('/') + 1)], EnvironmentNames);

    /// <summary>Validates what holds for every guest, whatever projects it has, and returns the path normalized.</summary>
    internal string ToReadInAnyGuest(string path) => NormalizeAndValidate(path, "read", null, IsSecretInGuest);

    private static string? FindSyntaxError(string path)
    {
        if (path.Length is 0 or > 4096 || path[0] != '/')
        {
            return "the path must start with / and be at most 4096 characters long";
        }

        if (path.Any(char.IsControl))
        {
            return "the path must not contain control characters";
        }

        return path.Split('/').Contains("..") ? "the path must not contain '..'" : null;
    }

    private static string Normalize(string path, string operation) =>
        FindSyntaxError(path) is { } error
            ? throw CreateRefusal(path, operation, error)
            : "/" + string.Join('/', path.Split('/', StringSplitOptions.RemoveEmptyEntries).Where(p => p != "."));

    private string NormalizeAndValidate(
        string path,
        string operation,
        string[]? allowedRoots,
        Predicate<string> isSecret
    )
    {
        var plain = Normalize(path, operation);
        if (isSecret(plain))
        {
            throw CreateRefusal(path, operation, DescribeSecret(plain));
        }

        if (IsClosed(plain))
        {
            throw CreateRefusal(path, operation, ClosedReason);
        }

        return allowedRoots is null || allowedRoots.Any(root => IsWithin(plain, root))
            ? plain
            : throw CreateRefusal(
                path,
                operation,
                $"files can be {operation} only under {string.Join(", ", allowedRoots)}, and in directories that an "
                    + $"administrator has added (Files:Roots)"
            );
    }

    /// <summary>Only the path is known here, so the reason must hold whether or not the file exists.</summary>
    private static string DescribeSecret(string plain)
    {
        if (Array.Find(PseudoFileSystems, root => IsWithin(plain, root)) is { } pseudo)
        {
            return $"a path under {pseudo} often contains secrets or is not a regular file, so Jarvis blocks all of them";
        }

        var rule = Array.Find([.. SecretNames, .. EnvironmentNames], name => MatchesName(plain, [name])) is { } pattern
            ? $"named {pattern}"
            : $"at or under {Array.Find(BlockedPaths, root => IsWithin(plain, root))}";
        var hint = IsSecretInGuest(plain) ? "" : ". In a guest, the file tools show it with its secrets masked";
        return $"a path {rule} often contains secrets, so Jarvis blocks it without checking whether it exists{hint}";
    }

    private static bool MatchesName(string plain, string[] patterns) =>
        plain.Split('/').Any(part => patterns.Any(name => FileSystemName.MatchesSimpleExpression(name, part)));

    private static bool IsWithin(string path, string root) =>
        path.StartsWith(root, StringComparison.Ordinal) && (path.Length == root.Length || path[root.Length] == '/');

    private static PathRefusedException CreateRefusal(string path, string operation, string reason) =>
        new($"{PlainText.Shown(path, 200)} cannot be {operation}: {reason}.");
}
