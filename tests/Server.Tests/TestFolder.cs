using Jarvis.Platform.Core;

namespace Jarvis.Server.Tests;

/// <summary>A temporary folder for one test, deleted on dispose.</summary>
internal sealed class TestFolder : IDisposable
{
    public TestFolder() => Path = Directory.CreateTempSubdirectory("jarvis-test-").FullName;

    private TestFolder(string path) => Path = path;

    public string Path { get; }

    /// <summary>Creates a folder for a node's files. <c>TMPDIR</c> may be below /dev, which the safety gate refuses.</summary>
    public static TestFolder CreateForNode() =>
        new(
            Directory
                .CreateDirectory(
                    // No random extension, because the gate refuses some, such as .jks.
                    $"/tmp/jarvis-node-{Guid.NewGuid().ToString("N")[..12]}",
                    UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute
                )
                .FullName
        );

    public string File(string name) => System.IO.Path.Combine(Path, name);

    /// <summary>
    /// Reads every file below the folder of a server that may be running. Skips lock files and files that disappear
    /// before they are read, such as a database journal.
    /// </summary>
    public static IEnumerable<(string File, byte[] Bytes)> Read(string folder)
    {
        foreach (
            var file in Directory
                .GetFiles(folder, "*", SearchOption.AllDirectories)
                .Where(f => !DataFolder.IsLockFile(System.IO.Path.GetFileName(f)))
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

    /// <summary>Copies the files of a running server as a crash would leave them.</summary>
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
        try
        {
            Directory.Delete(Path, recursive: true);
        }
        catch (IOException e) when (Directory.Exists(Path))
        {
            // Something is still writing here. The remaining file names show what it is.
            throw new IOException(
                $"{e.Message}: {string.Join(", ", Directory.EnumerateFileSystemEntries(Path, "*", SearchOption.AllDirectories))}",
                e
            );
        }
    }
}
