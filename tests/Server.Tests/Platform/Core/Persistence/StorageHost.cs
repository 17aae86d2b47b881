using Jarvis.Platform.Core;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;

namespace Jarvis.Server.Tests.Platform.Core;

/// <summary>Opens the databases of a data folder through the guard, in the server's order, without a server.</summary>
internal sealed class StorageHost(string path)
{
    public static IReadOnlyList<string> StartOrder { get; } = ["safety.db", "jarvis.db", "events.db", "history.db"];

    public DataFolder Folder { get; } = new(path);

    public FakeTimeProvider Time { get; } = new();

    public DataOptions Settings { get; } = new();

    /// <summary>The schema version that the simulated release writes to every database.</summary>
    public int Version { get; set; } = 1;

    /// <summary>Returns the guard of a newly started process.</summary>
    public StorageGuard CreateGuard()
    {
        var backup = new UpgradeBackup(
            Folder,
            StartOrder.Select(name => new SchemaTarget(name, GetSchemaOwner(name), Version)),
            Options.Create(Settings),
            Time,
            NullLogger<UpgradeBackup>.Instance
        );
        return new(Folder, backup, NullLogger<StorageGuard>.Instance);
    }

    /// <summary>Opens the first <paramref name="count"/> databases, like a start that is killed after them.</summary>
    public void Start(int count = 4)
    {
        var guard = CreateGuard();
        foreach (var name in StartOrder.Take(count))
        {
            Open(guard, name);
        }
    }

    public void Open(StorageGuard guard, string name)
    {
        var steps = Enumerable.Range(1, Version).Select(step => $"CREATE TABLE t{step} (id INTEGER)").ToList();
        var file = new SqliteFile(Folder.File(name), Time, new Schema(GetSchemaOwner(name), steps)) { Guard = guard };
        file.OpenWriter().Dispose();
        if (DataFiles.GetKeyFile(name) is { } key && !File.Exists(Folder.File(key)))
        {
            File.WriteAllBytes(Folder.File(key), new byte[32]);
        }

        guard.AfterOpen(name);
    }

    public long ReadVersion(string name) => DatabaseInspector.ReadVersions(Folder.File(name))[GetSchemaOwner(name)];

    private static string GetSchemaOwner(string name) => Path.GetFileNameWithoutExtension(name);
}
