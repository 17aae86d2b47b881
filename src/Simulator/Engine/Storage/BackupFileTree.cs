using System.Globalization;
using System.IO.Compression;
using System.Text;

namespace Jarvis.Simulator.Engine;

/// <summary>An entry of a backup. <c>Path</c> has no leading slash; <c>Type</c> is Proxmox's one-letter code.</summary>
internal sealed record BackupTreeEntry(string Path, string Type, byte[]? Content = null);

/// <summary>The files in a simulated Proxmox Backup Server backup, derived from the guest's saved configuration.</summary>
internal sealed class BackupFileTree
{
    private readonly SortedDictionary<string, BackupTreeEntry> entries = new(StringComparer.Ordinal);

    public BackupFileTree(VirtualStorageVolume backup)
    {
        var root = "root.pxar.didx";
        if (backup.Format == "pbs-vm")
        {
            var image = $"drive-{backup.SavedConfig?.Disks().FirstOrDefault()?.Slot ?? "scsi0"}.img.fidx";
            root = $"{image}/part/1";
            Add(new(image, "v"));
            Add(new($"{image}/part", "v"));
            Add(new(root, "v"));
        }

        var name = backup.SavedConfig?["hostname"] ?? backup.SavedConfig?["name"] ?? "guest";
        var time = backup.Created.UtcDateTime.ToString("u", CultureInfo.InvariantCulture);
        (string Path, string Text)[] files =
        [
            ("etc/hostname", $"{name}\n"),
            ("etc/hosts", $"127.0.0.1 localhost\n127.0.1.1 {name}\n"),
            ("etc/network/interfaces", "auto eth0\niface eth0 inet dhcp\n"),
            ("home/admin/Résumé 2025.txt", "This file is simulated.\n"),
            ("root/.hushlogin", ""),
            ("var/log/syslog", $"{time} {name} backup started\n"),
        ];
        foreach (var (path, text) in files)
        {
            Add(new($"{root}/{path}", "f", Encoding.UTF8.GetBytes(text)));
        }

        Add(new($"{root}/etc/localtime", "l"));
    }

    public BackupTreeEntry? Find(string path) => entries.GetValueOrDefault(path);

    /// <summary>Lists a directory. The empty path lists the archives.</summary>
    public IEnumerable<BackupTreeEntry> List(string path) => entries.Values.Where(e => GetParent(e.Path) == path);

    /// <summary>Returns a file's content, or a directory as a ZIP archive.</summary>
    public byte[] Extract(BackupTreeEntry entry)
    {
        if (entry.Content is { } content)
        {
            return content;
        }

        using var output = new MemoryStream();
        using (var archive = new ZipArchive(output, ZipArchiveMode.Create, leaveOpen: true))
        {
            foreach (var file in entries.Values)
            {
                if (file.Content is not null && file.Path.StartsWith(entry.Path + "/", StringComparison.Ordinal))
                {
                    var name = file.Path[GetParent(entry.Path).Length..].TrimStart('/');
                    using var stream = archive.CreateEntry(name).Open();
                    stream.Write(file.Content);
                }
            }
        }

        return output.ToArray();
    }

    private static string GetParent(string path) => path[..Math.Max(0, path.LastIndexOf('/'))];

    private void Add(BackupTreeEntry entry)
    {
        entries[entry.Path] = entry;
        for (var parent = GetParent(entry.Path); parent.Length > 0; parent = GetParent(parent))
        {
            entries.TryAdd(parent, new(parent, "d"));
        }
    }
}
