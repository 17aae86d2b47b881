using System.IO.Enumeration;

namespace Jarvis.Safety;

/// <summary>Thrown by a plan, or when a call is bound: the path is none that this server touches.</summary>
public sealed class PathRefusedException(string message) : Exception(message);

/// <summary>Which files of a host may be read and written. A path is never decoded: what looks like an escape in it is part of a name.</summary>
/// <param name="roots">Folders below which files may be, beside the usual ones.</param>
/// <param name="closed">Files and folders of which nothing is touched, beside what is secret everywhere.</param>
public sealed class PathPolicy(IReadOnlyList<string> roots, IReadOnlyList<string> closed)
{
    private static readonly string[] Readable =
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

    /// <summary>Neither settings, nor logs, nor what programs keep: for those there are other tools, or a person.</summary>
    private static readonly string[] Writable = ["/root", "/opt", "/tmp", "/home", "/mnt", "/var/lib/vz", "/srv"];

    private static readonly string[] Closed =
    [
        "/etc/pve/priv",
        "/etc/sudoers.d",
        "/etc/ssl/private",
        "/etc/wireguard",
        "/etc/corosync/authkey",
        "/var/lib/pve-cluster",
        "/proc",
        "/sys",
        "/dev",
        "/boot",
        "/run",
    ];

    /// <summary>Names under which secrets lie, wherever that is.</summary>
    private static readonly string[] SecretNames =
    [
        ".ssh",
        ".gnupg",
        ".aws",
        ".docker",
        ".env*",
        "*.env",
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
        "token",
    ];

    /// <summary>Names that are never written: hidden files, which accounts obey or run, and the disks of guests.</summary>
    private static readonly string[] Kept =
    [
        ".*",
        "vm-*-disk-*",
        "base-*-disk-*",
        "subvol-*-disk-*",
        "vm-*-cloudinit*",
        "vm-*-state-*",
    ];

    private readonly string[] _readable = [.. Readable, .. roots];
    private readonly string[] _writable = [.. Writable, .. roots];

    /// <summary>Where nothing was set.</summary>
    public static PathPolicy Usual { get; } = new([], []);

    /// <summary>Files of which no other name may be used either: a link or a mount leads to them as well.</summary>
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

    /// <summary>The path without what means nothing in it.</summary>
    /// <exception cref="PathRefusedException">It may not be read; the message says why.</exception>
    public string ToRead(string path) => Plain(path, "read", _readable);

    /// <summary>The same for a new file.</summary>
    /// <exception cref="PathRefusedException">It may not be written; the message says why.</exception>
    public string ToWrite(string path)
    {
        var plain = Plain(path, "written", _writable);
        if (_writable.Contains(plain))
        {
            throw Refused(path, "written", "it is a folder of the system");
        }

        return !IsNamed(plain, Kept) ? plain : throw Refused(path, "written", "it is hidden, or a guest's disk");
    }

    /// <summary>The same for a file that is there, and is replaced or deleted.</summary>
    /// <exception cref="PathRefusedException">It may not be changed; the message says why.</exception>
    public string ToChange(string path) =>
        ToWrite(path) is var plain && !IsNamed(plain, ["vzdump-*"])
            ? plain
            : throw Refused(path, "changed", "it is a backup, for which there is delete_backup");

    /// <summary>Whether an administrator has closed it.</summary>
    public bool IsClosed(string plain) => closed.Any(folder => IsWithin(plain, folder));

    /// <summary>Whether secrets lie there, or what only looks like files.</summary>
    public static bool IsSecret(string plain) =>
        Closed.Any(root => IsWithin(plain, root)) || IsNamed(plain, SecretNames);

    private string Plain(string path, string done, string[] below)
    {
        if (path.Length is 0 or > 4096 || path[0] != '/')
        {
            throw Refused(path, done, "a path begins with / and has at most 4096 characters");
        }

        if (path.Any(char.IsControl))
        {
            throw Refused(path, done, "no path holds control characters here");
        }

        var parts = path.Split('/', StringSplitOptions.RemoveEmptyEntries).Where(p => p != ".").ToList();
        if (parts.Contains(".."))
        {
            throw Refused(path, done, "write it without ..");
        }

        var plain = "/" + string.Join('/', parts);
        if (IsSecret(plain))
        {
            throw Refused(path, done, "what lies there is secret, or no file");
        }

        if (IsClosed(plain))
        {
            throw Refused(path, done, "an administrator has closed it (Files:Closed)");
        }

        return below.Any(root => IsWithin(plain, root))
            ? plain
            : throw Refused(
                path,
                done,
                $"files are {done} below {string.Join(", ", below)}, and where an administrator adds it (Files:Roots)"
            );
    }

    private static bool IsNamed(string plain, string[] names) =>
        plain.Split('/').Any(part => names.Any(name => FileSystemName.MatchesSimpleExpression(name, part)));

    private static bool IsWithin(string path, string root) =>
        path.StartsWith(root, StringComparison.Ordinal) && (path.Length == root.Length || path[root.Length] == '/');

    private static PathRefusedException Refused(string path, string done, string why) =>
        new($"{PlainText.Shown(path, 200)} is not {done}: {why}.");
}
