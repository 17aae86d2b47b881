using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>Writes an owner-only file so that a crash or power loss leaves either the old or the new content.</summary>
internal static class DurableFile
{
    private const UnixFileMode OwnerReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;
    private const int ReadOnlyCloseOnExec = 0x80000;

    /// <exception cref="IOException">The file cannot be written, or it exists and must not be overwritten.</exception>
    /// <exception cref="UnauthorizedAccessException">The file cannot be written.</exception>
    public static void Write(string file, ReadOnlySpan<byte> content, bool overwrite)
    {
        var folder = Path.GetDirectoryName(Path.GetFullPath(file))!;
        var options = new FileStreamOptions { Mode = FileMode.CreateNew, Access = FileAccess.Write };
        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(folder);
        }
        else
        {
            Directory.CreateDirectory(folder, OwnerReadWrite | UnixFileMode.UserExecute);
            options.UnixCreateMode = OwnerReadWrite;
        }

        var temporary = $"{file}.{Guid.NewGuid():N}.new";
        try
        {
            using (var stream = new FileStream(temporary, options))
            {
                stream.Write(content);
                stream.Flush(flushToDisk: true);
            }

            File.Move(temporary, file, overwrite);
        }
        catch when (File.Exists(temporary))
        {
            File.Delete(temporary);
            throw;
        }

        FlushFolder(folder);
    }

    // The keyring's rename must reach the disk before that of any file that needs the new key. .NET cannot open a
    // folder. Errors are ignored, because some file systems do not support this.
    private static void FlushFolder(string folder)
    {
        if (!OperatingSystem.IsLinux())
        {
            return;
        }

        var descriptor = open(Encoding.UTF8.GetBytes(folder + "\0"), ReadOnlyCloseOnExec);
        if (descriptor >= 0)
        {
            _ = fsync(descriptor);
            _ = close(descriptor);
        }
    }

    [DllImport("libc.so.6")]
    private static extern int open(byte[] path, int flags);

    [DllImport("libc.so.6")]
    private static extern int fsync(int descriptor);

    [DllImport("libc.so.6")]
    private static extern int close(int descriptor);
}
