using System.Collections.Immutable;
using System.Text;
using Jarvis.Simulator.Scenarios;

namespace Jarvis.Simulator.Engine;

/// <summary>A regular file in a guest. The mode is in octal.</summary>
internal sealed record VirtualFile(
    byte[] Bytes,
    DateTimeOffset ChangedAt,
    string Mode = "644",
    string Owner = "root:root"
)
{
    public string Text => Encoding.UTF8.GetString(Bytes);
}

/// <summary>The files that were written since a guest was created, by path. A deleted file is null.</summary>
internal sealed record FileChanges(ImmutableDictionary<string, VirtualFile?> Files)
{
    public static FileChanges None { get; } = new(ImmutableDictionary<string, VirtualFile?>.Empty);
}

/// <summary>
/// A guest's files: those of its system and apps, and the changes to them. There are no links, and a folder exists if it
/// has a file or is a standard one.
/// </summary>
internal sealed class GuestFiles(VirtualGuest guest)
{
    private static readonly string[] StandardFolders =
    [
        "/",
        "/etc",
        "/home",
        "/mnt",
        "/opt",
        "/root",
        "/srv",
        "/tmp",
        "/var/lib",
        "/var/log",
    ];

    public IReadOnlyDictionary<string, VirtualFile> GetAll()
    {
        var files = new SortedDictionary<string, VirtualFile>(StringComparer.Ordinal);
        foreach (var (path, text) in GetInstalledFiles())
        {
            files[path] = new(Encoding.UTF8.GetBytes(text), guest.Created);
        }

        foreach (var (path, file) in guest.FileChanges.Files)
        {
            if (file is null)
            {
                files.Remove(path);
            }
            else
            {
                files[path] = file;
            }
        }

        return files;
    }

    public VirtualFile? Find(string path) => GetAll().GetValueOrDefault(path);

    /// <summary>Creates or replaces a file, or deletes it if <paramref name="file"/> is null.</summary>
    public void Write(string path, VirtualFile? file) =>
        guest.FileChanges = new(guest.FileChanges.Files.SetItem(path, file));

    public IReadOnlySet<string> GetFolders()
    {
        HashSet<string> folders = [.. StandardFolders];
        foreach (var path in GetAll().Keys)
        {
            for (var end = path.LastIndexOf('/'); end > 0; end = path.LastIndexOf('/', end - 1))
            {
                folders.Add(path[..end]);
            }
        }

        return folders;
    }

    private IEnumerable<(string Path, string Text)> GetInstalledFiles()
    {
        var os = GuestAgentService.GetGuestOs(guest);
        yield return ("/etc/hostname", $"{guest.Name}\n");
        yield return ("/etc/hosts", $"127.0.0.1 localhost\n{guest.Ip ?? "127.0.1.1"} {guest.Name}\n");
        yield return ("/etc/os-release", $"PRETTY_NAME=\"{os.PrettyName}\"\nID={os.Id}\n");
        yield return ("/etc/shadow", "root:*:20000:0:99999:7:::\n");
        foreach (
            var project in guest
                .Apps.Where(app => app.Project is not null)
                .GroupBy(app => $"{app.ProjectRoot}/{app.Project}")
        )
        {
            yield return ($"{project.Key}/compose.yaml", $"services:\n{string.Concat(project.Select(FormatService))}");
            yield return ($"{project.Key}/.env", "DB_PASSWORD=simulated-database-password\n");
        }

        foreach (var file in guest.Apps.SelectMany(app => app.Files))
        {
            yield return (file.Key, string.Concat(file.Value.Select(line => $"{line}\n")));
        }
    }

    private static string FormatService(AppSpec app)
    {
        var ports = app.Ports.Select(port =>
            $"      - \"{(port.Contains(':', StringComparison.Ordinal) ? port : $"{port}:{port}")}\"\n"
        );
        return $"  {app.Service ?? app.Name}:\n    image: {app.Image}\n    container_name: {app.Name}\n    env_file: .env\n"
            + (app.Job ? "" : "    restart: unless-stopped\n")
            + (app.Ports.Count == 0 ? "" : $"    ports:\n{string.Concat(ports)}");
    }
}
