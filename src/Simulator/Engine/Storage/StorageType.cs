namespace Jarvis.Simulator.Engine;

/// <summary>The options and content types of a storage type. Fixed options are required, and cannot be changed.</summary>
internal sealed class StorageType(string name, string fixedOptions, string options, string content, string defaults)
{
    private const string Disks = "images,rootdir";
    private const string Files = Disks + ",iso,vztmpl,backup,snippets,import";
    private const string Backups = "prune-backups max-protected-backups";
    private const string Folder = Backups + " create-base-path create-subdirs format preallocation";

    private static readonly StorageType[] All =
    [
        new("dir", "path", Folder + " bwlimit is_mountpoint shared", Files + ",none", Disks),
        new("btrfs", "path", Folder + " is_mountpoint shared", Files + ",none", Disks),
        new("nfs", "server export path", Folder + " bwlimit options", Files, "images"),
        new(
            "cifs",
            "server share path",
            Folder + " bwlimit domain options password smbversion subdir username",
            Files,
            "images"
        ),
        new(
            "pbs",
            "server datastore",
            Backups + " encryption-key fingerprint namespace password port username",
            "backup,none",
            "backup"
        ),
        new("lvm", "vgname", "bwlimit saferemove shared", Disks, "images"),
        new("lvmthin", "vgname thinpool", "bwlimit", Disks, Disks),
        new("zfspool", "pool", "blocksize bwlimit mountpoint sparse", Disks, Disks),
        new("iscsi", "portal target", "bwlimit", "images,none", "images"),
    ];

    public string Name => name;
    public string[] Fixed { get; } = fixedOptions.Split(' ');
    public string[] Optional { get; } = ["content", "disable", "nodes", .. options.Split(' ')];
    public string[] Content { get; } = content.Split(',');
    public string DefaultContent => defaults;
    public bool IsShared => name is "nfs" or "cifs" or "pbs" or "iscsi";

    public static StorageType Get(string name) =>
        Array.Find(All, type => type.Name == name)
        ?? throw PveException.Failed($"configuring a storage of type '{name}' is not simulated");
}
