using System.Formats.Tar;
using System.IO.Compression;

namespace Jarvis.Integrations.Hosts;

/// <summary>A configuration file or symbolic link. <c>Path</c> is absolute; a link has no content.</summary>
internal sealed record HostConfigFile(string Path, ReadOnlyMemory<byte> Content)
{
    public string? LinkTarget { get; init; }
    public UnixFileMode Mode { get; init; }
    public int Uid { get; init; }
    public int Gid { get; init; }
    public DateTimeOffset ModifiedAt { get; init; } = DateTimeOffset.UnixEpoch;
}

/// <summary>Converts between configuration files and a gzip-compressed tar archive.</summary>
internal static class HostConfigArchive
{
    [Limit("Files in a host configuration backup")]
    private const int MaxEntries = 10_000;

    [Limit("Uncompressed size of a host configuration backup")]
    private const int MaxContentMib = 32;

    /// <summary>Returns the files and symbolic links, ordered by path.</summary>
    /// <exception cref="InvalidDataException">The archive is malformed or exceeds a limit.</exception>
    public static List<HostConfigFile> Read(byte[] archive)
    {
        // Decompressing first also bounds the metadata entries, which the tar reader loads whole.
        using var tar = Decompress(archive);
        using var reader = new TarReader(tar);
        var files = new SortedDictionary<string, HostConfigFile>(StringComparer.Ordinal);
        try
        {
            while (reader.GetNextEntry() is { } entry)
            {
                if (
                    entry.EntryType
                    is TarEntryType.RegularFile
                        or TarEntryType.V7RegularFile
                        or TarEntryType.SymbolicLink
                )
                {
                    var file = ToFile(entry);
                    files[file.Path] = file;
                }

                if (files.Count > MaxEntries)
                {
                    throw new InvalidDataException($"The configuration has more than {MaxEntries} files.");
                }
            }
        }
        catch (Exception e) when (e is IOException or FormatException or OverflowException or NotSupportedException)
        {
            throw new InvalidDataException("The archive is incomplete or malformed.", e);
        }

        return [.. files.Values];
    }

    public static byte[] Write(IEnumerable<HostConfigFile> files)
    {
        using var output = new MemoryStream();
        using (var gzip = new GZipStream(output, CompressionLevel.Optimal, leaveOpen: true))
        using (var writer = new TarWriter(gzip))
        {
            foreach (var file in files)
            {
                using var content = new MemoryStream(file.Content.ToArray());
                var type = file.LinkTarget is null ? TarEntryType.RegularFile : TarEntryType.SymbolicLink;
                var entry = new GnuTarEntry(type, file.Path[1..])
                {
                    Mode = file.Mode,
                    Uid = file.Uid,
                    Gid = file.Gid,
                    ModificationTime = file.ModifiedAt,
                };
                if (file.LinkTarget is { } target)
                {
                    entry.LinkName = target;
                }
                else
                {
                    entry.DataStream = content;
                }

                writer.WriteEntry(entry);
            }
        }

        return output.ToArray();
    }

    private static MemoryStream Decompress(byte[] archive)
    {
        using var gzip = new GZipStream(new MemoryStream(archive), CompressionMode.Decompress);
        var output = new MemoryStream();
        var buffer = new byte[64 * 1024];
        while (gzip.Read(buffer) is var count and > 0)
        {
            output.Write(buffer, 0, count);
            if (output.Length > MaxContentMib << 20)
            {
                throw new InvalidDataException($"The configuration is larger than {MaxContentMib} MiB.");
            }
        }

        output.Position = 0;
        return output;
    }

    private static HostConfigFile ToFile(TarEntry entry)
    {
        // Users extract the archive, so no entry may point outside the target directory.
        if (entry.Name.Split('/').Any(segment => segment is "" or "." or ".."))
        {
            throw new InvalidDataException("The archive contains an invalid path.");
        }

        using var content = new MemoryStream();
        entry.DataStream?.CopyTo(content);
        return new("/" + entry.Name, content.ToArray())
        {
            LinkTarget = entry.EntryType is TarEntryType.SymbolicLink ? entry.LinkName : null,
            Mode = entry.Mode,
            Uid = entry.Uid,
            Gid = entry.Gid,
            ModifiedAt = entry.ModificationTime.Year < 1970 ? DateTimeOffset.UnixEpoch : entry.ModificationTime,
        };
    }
}
