using Jarvis.Server.Persistence;
using Microsoft.Data.Sqlite;

namespace Jarvis.Server.Tests;

/// <summary>A folder of one test's own, gone with it.</summary>
internal sealed class TestFolder : IDisposable
{
    public string Path { get; } = Directory.CreateTempSubdirectory("jarvis-test-").FullName;

    public string File(string name) => System.IO.Path.Combine(Path, name);

    /// <summary>What stands in each file below a folder of a server that may be running: but for its locks, and for what is gone once it is to be read, as a database's journal is when its change is written.</summary>
    public static IEnumerable<(string File, byte[] Bytes)> Read(string folder)
    {
        foreach (
            var file in Directory
                .GetFiles(folder, "*", SearchOption.AllDirectories)
                .Where(f => !DataFolder.IsLock(System.IO.Path.GetFileName(f)))
        )
        {
            using var bytes = new MemoryStream();
            try
            {
                using var stream = new FileStream(
                    file,
                    FileMode.Open,
                    FileAccess.Read,
                    FileShare.ReadWrite | FileShare.Delete
                );
                stream.CopyTo(bytes);
            }
            catch (FileNotFoundException)
            {
                continue;
            }

            yield return (file, bytes.ToArray());
        }
    }

    /// <summary>Copies what a running server has written, as a crash of it would leave it.</summary>
    public static void Copy(string from, string to)
    {
        foreach (var (file, bytes) in Read(from).Where(f => !f.File.EndsWith("-journal", StringComparison.Ordinal)))
        {
            var target = System.IO.Path.Combine(to, System.IO.Path.GetRelativePath(from, file));
            Directory.CreateDirectory(System.IO.Path.GetDirectoryName(target)!);
            System.IO.File.WriteAllBytes(target, bytes);
        }
    }

    public void Dispose()
    {
        SqliteConnection.ClearAllPools();
        try
        {
            Directory.Delete(Path, recursive: true);
        }
        catch (IOException left) when (Directory.Exists(Path))
        {
            // Somebody still writes here: the name of the file tells who.
            throw new IOException(
                $"{left.Message}: {string.Join(", ", Directory.EnumerateFileSystemEntries(Path, "*", SearchOption.AllDirectories))}",
                left
            );
        }
    }
}
