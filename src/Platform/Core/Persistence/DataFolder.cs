using Microsoft.Extensions.Options;

namespace Jarvis.Platform.Core;

/// <summary>The folder that contains all of the server's data. Only its owner can read it.</summary>
public sealed class DataFolder(string path)
{
    public string Path { get; } = System.IO.Path.TrimEndingDirectorySeparator(System.IO.Path.GetFullPath(path));

    /// <summary>Whether the disk has too little space left for the databases to keep working. False if that is unknown.</summary>
    public bool IsDiskFull()
    {
        const long minFreeBytes = 4 << 20;
        try
        {
            return new DriveInfo(Path).AvailableFreeSpace < minFreeBytes;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }

    public string File(string name) => System.IO.Path.Combine(Path, name);

    /// <summary>Creates the folder with mode 700 if it does not exist.</summary>
    /// <exception cref="IOException">The folder cannot be created.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder cannot be created.</exception>
    public void EnsureExists()
    {
        if (Directory.Exists(Path))
        {
            return;
        }

        if (OperatingSystem.IsWindows())
        {
            Directory.CreateDirectory(Path);
        }
        else
        {
            Directory.CreateDirectory(Path, UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute);
        }
    }

    /// <summary>Locks the folder against other servers until the result is disposed or this process exits.</summary>
    /// <exception cref="OptionsValidationException">Another server is using the folder.</exception>
    /// <exception cref="IOException">The folder is not writable.</exception>
    /// <exception cref="UnauthorizedAccessException">The folder is not writable.</exception>
    public IDisposable AcquireLock()
    {
        EnsureExists();
        try
        {
            var lockFile = new FileStream(
                File(ServerLockFile),
                FileMode.OpenOrCreate,
                FileAccess.ReadWrite,
                FileShare.None
            );
            // The server creates this file, so that a backup run by another user does not create one that the server
            // cannot open.
            if (!System.IO.File.Exists(File(ChangeLockFile)))
            {
                System.IO.File.WriteAllBytes(File(ChangeLockFile), []);
            }

            return lockFile;
        }
        catch (IOException e) when (IsLockConflict(e))
        {
            throw new OptionsValidationException(
                "Data",
                typeof(DataOptions),
                [$"Data:Folder: another server is using {Path}; stop it, or use a different folder."]
            );
        }
    }

    /// <summary>
    /// Whether a server is using the folder. Opens the lock file only briefly, so that it does not block a starting
    /// server.
    /// </summary>
    public bool IsInUse()
    {
        try
        {
            using var shared = new FileStream(File(ServerLockFile), FileMode.Open, FileAccess.Read, FileShare.Read);
            return false;
        }
        catch (Exception e)
            when (e is FileNotFoundException or DirectoryNotFoundException or UnauthorizedAccessException)
        {
            return false;
        }
        catch (IOException e)
        {
            return IsLockConflict(e);
        }
    }

    /// <summary>
    /// Takes the change lock, for changing <c>jarvis.db</c> together with a related file. Only one such change or
    /// backup runs at a time across all processes, so a backup never contains half of a change.
    /// </summary>
    /// <exception cref="IOException">The lock timed out or cannot be opened.</exception>
    /// <exception cref="UnauthorizedAccessException">The lock cannot be opened.</exception>
    public Task<IDisposable?> LockForChangeAsync(CancellationToken cancellationToken) =>
        AcquireChangeLockAsync(
            FileMode.OpenOrCreate,
            FileAccess.ReadWrite,
            TimeSpan.FromSeconds(10),
            cancellationToken
        );

    /// <summary>
    /// Takes the change lock without write access. Returns null if no server has ever used the folder.
    /// </summary>
    /// <exception cref="IOException">The lock timed out or cannot be opened.</exception>
    /// <exception cref="UnauthorizedAccessException">The lock cannot be opened.</exception>
    internal Task<IDisposable?> LockForBackupAsync(CancellationToken cancellationToken) =>
        AcquireChangeLockAsync(FileMode.Open, FileAccess.Read, TimeSpan.FromSeconds(30), cancellationToken);

    private async Task<IDisposable?> AcquireChangeLockAsync(
        FileMode mode,
        FileAccess access,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        var startedAt = System.Diagnostics.Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                return new FileStream(File(ChangeLockFile), mode, access, FileShare.None);
            }
            catch (FileNotFoundException)
            {
                return null;
            }
            catch (IOException e)
                when (IsLockConflict(e) && System.Diagnostics.Stopwatch.GetElapsedTime(startedAt) < timeout)
            {
                await Task.Delay(TimeSpan.FromMilliseconds(20), TimeProvider.System, cancellationToken);
            }
        }
    }

    /// <summary>Whether a file is a lock file, which is not backed up.</summary>
    internal static bool IsLockFile(string name) => name is ServerLockFile or ChangeLockFile;

    private static bool IsLockConflict(IOException e) => e.HResult is WouldBlock or SharingViolation;

    private const string ServerLockFile = "in-use";
    private const string ChangeLockFile = "changing";
    private const int WouldBlock = 11;
    private const int SharingViolation = unchecked((int)0x80070020);
}
