using System.Runtime.InteropServices;
using System.Text;

namespace Jarvis.Platform.Core;

/// <summary>The user and group of a file on Linux. .NET has no API for them.</summary>
internal sealed record FileOwner(uint User, uint Group)
{
    private const int CurrentDirectory = -100;
    private const uint UserAndGroupMask = 0x8 | 0x10;

    // struct statx has the same layout on every architecture.
    private const int StatxLength = 256;
    private const int UserOffset = 20;
    private const int GroupOffset = 24;

    /// <summary>The owner of the path, or of its nearest parent that exists. Null if it cannot be determined.</summary>
    public static FileOwner? Find(string path)
    {
        if (!OperatingSystem.IsLinux())
        {
            return null;
        }

        var buffer = new byte[StatxLength];
        for (var current = path; current is not null; current = Path.GetDirectoryName(current))
        {
            if (statx(CurrentDirectory, ToNative(current), 0, UserAndGroupMask, buffer) == 0)
            {
                return new(BitConverter.ToUInt32(buffer, UserOffset), BitConverter.ToUInt32(buffer, GroupOffset));
            }
        }

        return null;
    }

    /// <summary>Assigns a new folder and its contents to this owner. Needs root.</summary>
    /// <exception cref="IOException">The owner cannot be changed.</exception>
    public void AssignTo(string folder)
    {
        // The folder is last: until then its new owner cannot enter it and swap an entry for a link.
        foreach (var path in Directory.GetFileSystemEntries(folder, "*", SearchOption.AllDirectories).Append(folder))
        {
            AssignToEntry(path);
        }
    }

    /// <summary>Assigns one file or folder to this owner, without following a link. Needs root.</summary>
    /// <exception cref="IOException">The owner cannot be changed.</exception>
    public void AssignToEntry(string path)
    {
        if (lchown(ToNative(path), User, Group) != 0)
        {
            var reason = Marshal.GetLastPInvokeErrorMessage();
            throw new IOException($"cannot change the owner of {path} to user {User}: {reason}");
        }
    }

    private static byte[] ToNative(string path) => Encoding.UTF8.GetBytes(path + "\0");

    [DllImport("libc.so.6")]
    private static extern int statx(int directory, byte[] path, int flags, uint mask, [Out] byte[] buffer);

    [DllImport("libc.so.6", SetLastError = true)]
    private static extern int lchown(byte[] path, uint user, uint group);
}
